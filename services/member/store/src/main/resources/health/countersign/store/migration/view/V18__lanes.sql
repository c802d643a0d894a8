-- Whoever checks a card reads its whole lane, page by page.
CREATE INDEX transactions_of_lane ON transactions (lane, seq);

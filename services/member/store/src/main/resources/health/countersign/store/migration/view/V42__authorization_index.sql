-- The cards that have prior authorizations on each list, by deadline in epoch milliseconds. 'filters' is the author,
-- the payer and the year, separated by spaces; each is empty in the rows for queries without that filter.
-- The rows of the cards in stale_receivable_cards may be outdated.
CREATE TABLE authorization_index (
    list    ${text} NOT NULL,
    filters ${text} NOT NULL,
    due     BIGINT  NOT NULL,
    card    ${text} NOT NULL,
    PRIMARY KEY (list, filters, due, card)
) ${clustered};
CREATE INDEX authorization_index_of_card ON authorization_index (card);

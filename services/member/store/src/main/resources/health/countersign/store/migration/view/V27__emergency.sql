-- Finds the cards that this organization reads by consent or in an emergency, whose copies may be locked.
CREATE INDEX partial_cards_by_cause ON partial_cards (why, card);

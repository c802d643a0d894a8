-- The list of receivables examines only the cards that have a claim.
CREATE INDEX cards_with_claims ON resources (type, card) WHERE type = 'Claim';

-- Rows of edition 2 have their lookup keys in resource_keys. Every lookup reads the rows of earlier releases, until the
-- service has indexed them at its next start.
CREATE INDEX resources_without_lookup_keys ON resources (type, card, edition)
    WHERE edition < 2 AND type IN ('Account', 'ChargeItem', 'Claim', 'ClaimResponse', 'Encounter',
        'ExplanationOfBenefit', 'Invoice', 'PaymentNotice', 'PaymentReconciliation');

-- If 'partial_token' equals 'token', only the accounts of the changes in stale_receivable_changes are outdated.
ALTER TABLE stale_receivable_cards ADD COLUMN partial_token BIGINT;
CREATE TABLE stale_receivable_changes (
    card ${text}   NOT NULL,
    ord  ${number} NOT NULL,
    PRIMARY KEY (card, ord)
) ${clustered};

-- The hashes of the keys that relate the entries from which the accounts of 'card' are computed. 'ord' and 'place'
-- identify any version of such an entry, which can be on a linked card.
CREATE TABLE account_keys (
    card  ${text}   NOT NULL,
    hash  BIGINT    NOT NULL,
    ord   ${number} NOT NULL,
    place INTEGER   NOT NULL,
    PRIMARY KEY (card, hash, ord, place)
) ${clustered};

-- The claims behind the rows of receivable_cards. 'listing' is the list, the author and the payer, separated by spaces.
-- For the overdue list, 'since' is the claim's date in days since 1970.
CREATE TABLE receivable_claims (
    card    ${text} NOT NULL,
    claim   ${text} NOT NULL,
    listing ${text} NOT NULL,
    since   BIGINT,
    PRIMARY KEY (card, claim, listing)
) ${clustered};
CREATE INDEX receivable_claims_by_date ON receivable_claims (card, listing, since);

-- The cards that have claims on each list of receivables. 'members' is the claims' author and payer, separated by a
-- space; either is empty in the rows for queries without that filter. For the overdue list, 'since' is the date of the
-- oldest claim, in days since 1970.
CREATE TABLE receivable_cards (
    list    ${text} NOT NULL,
    members ${text} NOT NULL,
    card    ${text} NOT NULL,
    since   BIGINT,
    PRIMARY KEY (list, members, card)
) ${clustered};
CREATE INDEX receivable_cards_of_card ON receivable_cards (card);
CREATE INDEX receivable_cards_by_date ON receivable_cards (list, members, since) WHERE since IS NOT NULL;

-- The cards whose rows above may be outdated. The service marks all cards with claims when it first starts.
CREATE TABLE stale_receivable_cards (
    card  ${text} PRIMARY KEY,
    token BIGINT  NOT NULL
) ${clustered};

-- 'tracked' is 0 in the rows that a replica of an earlier release writes, which does not mark the cards.
ALTER TABLE resources ADD COLUMN tracked INTEGER NOT NULL DEFAULT 0;
UPDATE resources SET tracked = 1 WHERE type IN ('Claim', 'ClaimResponse', 'Consent', 'Coverage',
    'ExplanationOfBenefit', 'Patient', 'PaymentNotice', 'PaymentReconciliation');
CREATE INDEX resources_not_tracked ON resources (type, ord, place, card)
    WHERE tracked = 0 AND type IN ('Claim', 'ClaimResponse', 'Consent', 'Coverage', 'ExplanationOfBenefit', 'Patient',
        'PaymentNotice', 'PaymentReconciliation');

-- The cards on which this organization's claims and related entries may have to become confidential, and the time at
-- which that is checked. 'labeled' is 1 if a medical entry has been restricted since the last check.
CREATE TABLE claim_checks (
    card    ${text} PRIMARY KEY,
    due     BIGINT  NOT NULL,
    labeled INTEGER NOT NULL
) ${clustered};
CREATE INDEX claim_checks_due ON claim_checks (due);

-- Earlier releases shared claims whatever they stated.
INSERT INTO claim_checks (card, due, labeled) SELECT DISTINCT card, 0, 1 FROM restricted_entries WHERE section = 'medical';

-- The cards at other members that may belong to the patient of one of this organization's cards. The ledger does not
-- record them, so they are stored beside the audit log and survive a rebuild of the read model. 'evidence' lists the
-- kinds of agreement and difference, without any values.
CREATE TABLE remote_matches (
    card     ${text} NOT NULL,
    other    ${text} NOT NULL,
    state    ${text} NOT NULL,
    certain  INTEGER NOT NULL,
    percent  INTEGER NOT NULL,
    evidence ${text} NOT NULL,
    PRIMARY KEY (card, other)
);
CREATE INDEX remote_matches_of_other ON remote_matches (other);

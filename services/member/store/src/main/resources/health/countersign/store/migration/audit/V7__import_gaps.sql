-- The clinical entries that this organization tried to import to a card, and that were not stored. The ledger does not
-- record them, so they are stored beside the audit log and survive a rebuild of the read model. 'seq' is the position, in
-- the card's lane, of the card's last change at that time. 'dismissed_by' is NULL until a user dismisses the notice.
CREATE TABLE import_gaps (
    card         ${text} NOT NULL,
    id           ${text} NOT NULL,
    origin       ${text} NOT NULL,
    type         ${text} NOT NULL,
    title        ${text} NOT NULL,
    confidential INTEGER NOT NULL,
    seq          BIGINT  NOT NULL,
    recorded     BIGINT  NOT NULL DEFAULT ${now},
    dismissed_by ${text},
    PRIMARY KEY (card, id)
);
CREATE INDEX import_gaps_of_origin ON import_gaps (origin);

-- Keyed hashes of erased patients and entries, by which a later import of them is recognized. They are stored beside the
-- audit log because a rebuilt read model may no longer be able to decrypt what was erased.
CREATE TABLE tombstones (
    hash ${text} NOT NULL,
    card ${text} NOT NULL,
    PRIMARY KEY (hash, card)
) ${clustered};

-- One row: the random HMAC key of the tombstones. The first erasure creates it.
CREATE TABLE tombstone_key (
    id     INTEGER PRIMARY KEY CHECK (id = 1),
    secret ${bytes} NOT NULL
);

-- An erasure may redact the query and the stated purpose of an audit log entry, and nothing else.
${redact_only}

-- The epochs that each lane has entered. Only lane 0 keeps the amendment: all others enter the same.
CREATE TABLE epochs (
    lane      INTEGER NOT NULL,
    version   BIGINT  NOT NULL,
    seq       BIGINT  NOT NULL,
    applied   BIGINT  NOT NULL DEFAULT ${now},
    amendment ${bytes},
    PRIMARY KEY (lane, version)
);

-- Cards of which this organization was a party: it keeps what it has of them.
CREATE TABLE former_cards (
    card ${text} PRIMARY KEY
) ${clustered};

-- Index keys that came with a handover, for sections of which this organization may read nothing earlier.
CREATE TABLE index_keys (
    card      ${text}  NOT NULL,
    section   ${text}  NOT NULL,
    change_id ${text}  NOT NULL,
    index_key ${bytes} NOT NULL,
    PRIMARY KEY (card, section, change_id)
) ${clustered};

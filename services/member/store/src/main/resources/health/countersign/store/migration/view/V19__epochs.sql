-- The epochs that each lane has entered. Only lane 0 keeps the amendment: all others enter the same.
CREATE TABLE epochs (
    lane      INTEGER NOT NULL,
    version   BIGINT  NOT NULL,
    seq       BIGINT  NOT NULL,
    applied   BIGINT  NOT NULL DEFAULT ${now},
    amendment ${bytes},
    PRIMARY KEY (lane, version)
);

-- Cards of which this organization has a part only, since they were handed to it or away from it.
CREATE TABLE partial_cards (
    card ${text} NOT NULL,
    why  ${text} NOT NULL,
    PRIMARY KEY (card, why)
) ${clustered};

-- Index keys that came with a handover, for sections of which this organization may read nothing earlier.
CREATE TABLE index_keys (
    card      ${text}  NOT NULL,
    section   ${text}  NOT NULL,
    change_id ${text}  NOT NULL,
    index_key ${bytes} NOT NULL,
    PRIMARY KEY (card, section, change_id)
) ${clustered};

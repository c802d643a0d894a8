-- The blocking keys of each current Patient version. Only Patients that share a key are compared with each other.
-- A key is a digest, so that it has a fixed length. It can still be guessed, so it is erased with its Patient.
CREATE TABLE match_keys (
    digest ${text}   NOT NULL,
    ord    ${number} NOT NULL,
    place  INTEGER   NOT NULL,
    PRIMARY KEY (digest, ord, place)
) ${clustered};
CREATE INDEX match_keys_by_entry ON match_keys (ord, place);

-- Current Patient versions on different cards that may describe the same person. "card" sorts before "other".
CREATE TABLE duplicate_candidates (
    card        ${text}   NOT NULL,
    other       ${text}   NOT NULL,
    ord         ${number} NOT NULL,
    place       INTEGER   NOT NULL,
    other_ord   ${number} NOT NULL,
    other_place INTEGER   NOT NULL,
    percent     INTEGER   NOT NULL,
    PRIMARY KEY (ord, place, other_ord, other_place)
) ${clustered};
CREATE INDEX duplicate_candidates_by_other_entry ON duplicate_candidates (other_ord, other_place);
CREATE INDEX duplicate_candidates_by_card ON duplicate_candidates (card, other);
CREATE INDEX duplicate_candidates_by_other ON duplicate_candidates (other);

-- 0 for a Patient that an earlier release stored. The service indexes these when it starts.
ALTER TABLE resources ADD COLUMN match_indexed INTEGER NOT NULL DEFAULT 0;
CREATE INDEX resources_not_match_indexed ON resources (ord, place) WHERE type = 'Patient' AND match_indexed = 0;

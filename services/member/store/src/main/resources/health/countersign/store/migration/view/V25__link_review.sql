-- The position of each lane when this read model was upgraded to a version that reviews links between cards. Links that
-- were committed up to there stay in effect without a confirmation. The table is empty in a new read model.
CREATE TABLE link_review_start (
    lane INTEGER PRIMARY KEY,
    seq  BIGINT NOT NULL
);
INSERT INTO link_review_start (lane, seq) SELECT lane, MAX(seq) FROM changes GROUP BY lane;

-- Consents that have not been checked for copies on linked cards yet.
CREATE INDEX consents_not_compared ON resources (ord, place) WHERE type = 'Consent' AND compared = 0;

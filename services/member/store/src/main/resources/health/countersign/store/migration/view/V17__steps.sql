-- When the log took an answer, in epoch milliseconds; 0 for those that an earlier version of this program kept.
ALTER TABLE answers ADD COLUMN appended BIGINT NOT NULL DEFAULT 0;

-- When this organization applied a transaction of the ledger.
CREATE TABLE transaction_times (
    transaction_id ${text} PRIMARY KEY,
    applied        BIGINT  NOT NULL DEFAULT ${now}
) ${clustered};

-- Whoever has the id of a transaction finds its changes by its place in the lane.
CREATE INDEX changes_by_place ON changes (seq);

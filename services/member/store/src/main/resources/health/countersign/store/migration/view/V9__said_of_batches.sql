-- What this organization said last of a batch of each lane, a seal or an objection, to be said again until the lane goes on.
CREATE TABLE said_of_batches (
    lane    INTEGER  PRIMARY KEY,
    seq     BIGINT   NOT NULL,
    message ${text}  NOT NULL,
    event   ${bytes} NOT NULL
);

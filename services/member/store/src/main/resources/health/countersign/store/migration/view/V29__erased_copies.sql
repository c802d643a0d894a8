-- The latest row of 'erased_copies' that this read model has applied to each card. 'in_force' becomes 0 when the card is
-- given to this organization again. 'scrubbed' becomes 1 when the database files no longer contain the erased bytes.
CREATE TABLE erased_copy_states (
    card     ${text} PRIMARY KEY,
    seq      BIGINT  NOT NULL,
    in_force INTEGER NOT NULL,
    scrubbed INTEGER NOT NULL
) ${clustered};
CREATE INDEX erased_copy_states_unscrubbed ON erased_copy_states (card) WHERE scrubbed = 0;

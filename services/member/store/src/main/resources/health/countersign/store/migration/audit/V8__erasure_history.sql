-- The erasures that this organization has carried out, with one row for each erased section. Gateways erase the messages
-- that arrived up to 'at'. The rows are stored beside the audit log, like the tombstones that they explain.
CREATE TABLE erasure_history (
    card    ${text} NOT NULL,
    erasure ${text} NOT NULL,
    section ${text} NOT NULL,
    at      BIGINT  NOT NULL,
    PRIMARY KEY (card, erasure, section)
) ${clustered};

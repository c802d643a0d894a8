-- The cards of which this organization has erased its own copy. The ledger does not record such an erasure, so it is
-- stored beside the audit log and survives a rebuild of the read model. 'seq' is the position, in the card's lane, of the
-- card's last change before the erasure.
CREATE TABLE erased_copies (
    card ${text} NOT NULL,
    seq  BIGINT  NOT NULL,
    PRIMARY KEY (card, seq)
) ${clustered};

-- The changes whose content those erasures deleted.
CREATE TABLE erased_copy_changes (
    card      ${text} NOT NULL,
    change_id ${text} NOT NULL,
    PRIMARY KEY (card, change_id)
) ${clustered};

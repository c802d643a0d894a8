-- Up to which change a handover or a consent has opened the past of a card to an organization: all sections (whole = 1), or
-- only who the patient is and what she has consented to.
CREATE TABLE card_readers (
    card ${text} NOT NULL,
    organization ${text} NOT NULL,
    whole INTEGER NOT NULL,
    seq BIGINT NOT NULL,
    place INTEGER NOT NULL,
    PRIMARY KEY (card, organization, whole)
) ${clustered};

-- The latest erasure of each section that has one; whole = 1 if it is that of the card.
CREATE TABLE erased_sections (
    card ${text} NOT NULL,
    section ${text} NOT NULL,
    change_id ${text} NOT NULL,
    whole INTEGER NOT NULL,
    PRIMARY KEY (card, section)
) ${clustered};

-- Erasures for which this organization owes a receipt; scrubbed = 1 once the store's files have nothing left of them.
CREATE TABLE erasures (
    change_id ${text} PRIMARY KEY,
    card ${text} NOT NULL,
    scrubbed INTEGER NOT NULL DEFAULT 0
) ${clustered};

-- Verified receipts, as the log has them.
CREATE TABLE erasure_receipts (
    change_id ${text} NOT NULL,
    organization ${text} NOT NULL,
    signature ${text} NOT NULL,
    PRIMARY KEY (change_id, organization)
) ${clustered};

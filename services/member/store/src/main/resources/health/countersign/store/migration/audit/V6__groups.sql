-- The organization's own lists of patients. The ledger does not record them, so they are stored beside the audit log and
-- survive a rebuild of the read model. 'body' is the FHIR Group without its members.
CREATE TABLE patient_groups (
    id      ${text} NOT NULL PRIMARY KEY,
    version BIGINT  NOT NULL,
    changed BIGINT  NOT NULL DEFAULT ${now},
    body    ${text} NOT NULL
);

-- Each member has its own row, so that an erasure can delete it. 'body' is one element of Group.member.
CREATE TABLE patient_group_members (
    group_id ${text} NOT NULL,
    place    INTEGER NOT NULL,
    card     ${text} NOT NULL,
    added    BIGINT  NOT NULL,
    body     ${text} NOT NULL,
    PRIMARY KEY (group_id, place)
);
CREATE INDEX patient_group_members_of_card ON patient_group_members (card);

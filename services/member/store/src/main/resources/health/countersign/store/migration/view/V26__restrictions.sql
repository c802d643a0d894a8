-- The restrictions on sharing that the headers of pending and committed changes publish. A restriction is in force while
-- its change is the current version of its touch. 'excluded' is a space-separated list, and is empty for an opt-out.
CREATE TABLE restrictions (
    card      ${text} NOT NULL,
    touch     ${text} NOT NULL,
    change_id ${text} NOT NULL,
    author    ${text} NOT NULL,
    excluded  ${text} NOT NULL,
    starts    BIGINT  NOT NULL,
    ends      BIGINT  NOT NULL,
    PRIMARY KEY (card, touch, change_id)
) ${clustered};

-- The cards whose parties must be compared with their restrictions, and the time at which that is due. 'deferred' is 1
-- once this organization has left the first attempt to other parties.
CREATE TABLE restriction_checks (
    card     ${text} PRIMARY KEY,
    due      BIGINT  NOT NULL,
    deferred INTEGER NOT NULL
) ${clustered};
CREATE INDEX restriction_checks_due ON restriction_checks (due);

-- The entries that committed restricted changes wrote, whether or not this organization can read them.
CREATE TABLE restricted_entries (
    card      ${text} NOT NULL,
    touch     ${text} NOT NULL,
    change_id ${text} NOT NULL,
    PRIMARY KEY (card, touch, change_id)
) ${clustered};

-- The keys of the restricted changes that this organization may read.
CREATE TABLE restricted_keys (
    change_id ${text}  PRIMARY KEY,
    secret    ${bytes} NOT NULL
) ${clustered};

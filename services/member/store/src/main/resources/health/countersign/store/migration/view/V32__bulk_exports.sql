-- Bulk Data exports. A job refers to the arrival times in this read model, so a rebuild ends it. 'started' comes from the
-- same clock as resources.changed. 'plan' is NULL until the job's cards have been listed.
CREATE TABLE export_jobs (
    id       ${text} NOT NULL PRIMARY KEY,
    subject  ${text} NOT NULL,
    request  ${text} NOT NULL,
    types    ${text} NOT NULL,
    purpose  ${text},
    warnings ${text},
    started  BIGINT  NOT NULL DEFAULT ${now},
    plan     ${text}
);

-- The cards of which a job has resources or warnings to deliver.
CREATE TABLE export_cards (
    job      ${text} NOT NULL,
    card     ${text} NOT NULL,
    since    BIGINT  NOT NULL,
    warnings ${text},
    audited  INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (job, card)
);

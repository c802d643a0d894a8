-- The committed checks whose lines this organization has read. 'received' comes from the same clock as
-- resources.changed. 'issued' is the time of the payer's proposal, which a rebuild of the read model does not change.
CREATE TABLE checks (
    card     ${text} NOT NULL PRIMARY KEY,
    id       ${text} NOT NULL,
    payer    ${text} NOT NULL,
    npi      ${text} NOT NULL,
    issued   BIGINT  NOT NULL,
    -- 1 if this organization is the payee or its billing office.
    incoming INTEGER NOT NULL,
    received BIGINT  NOT NULL DEFAULT ${now}
) ${clustered};
CREATE INDEX checks_by_id ON checks (id, received);
CREATE INDEX checks_by_time ON checks (received, card);
CREATE INDEX checks_by_payee ON checks (payer, npi, received);

-- 'detail', 'matched_card' and 'assignment' are patient data, and are NULL in an erased line.
CREATE TABLE check_lines (
    card         ${text} NOT NULL,
    line         INTEGER NOT NULL,
    received     BIGINT  NOT NULL,
    kind         ${text} NOT NULL,
    amount       ${text} NOT NULL,
    reason       ${text} NOT NULL,
    hash         ${text} NOT NULL,
    detail       ${text},
    matched_card ${text},
    assignment   ${text},
    erasure      ${text} NOT NULL,
    -- 1 if the line is on the work list.
    listed       INTEGER NOT NULL,
    PRIMARY KEY (card, line)
);
CREATE INDEX check_lines_listed ON check_lines (received, card, line) WHERE listed = 1;

-- The values by which searches and erasures find a line. Line 0 stands for the check itself.
CREATE TABLE check_keys (
    key      ${text} NOT NULL,
    received BIGINT  NOT NULL,
    card     ${text} NOT NULL,
    line     INTEGER NOT NULL,
    PRIMARY KEY (key, received, card, line)
) ${clustered};
CREATE INDEX check_keys_of_line ON check_keys (card, line);

-- The remaining work on checks. 'change_id' is the last change that a task has proposed.
CREATE TABLE check_tasks (
    card      ${text} NOT NULL,
    line      INTEGER NOT NULL,
    kind      ${text} NOT NULL,
    due       BIGINT  NOT NULL,
    tries     INTEGER NOT NULL,
    change_id ${text},
    PRIMARY KEY (card, line, kind)
) ${clustered};
CREATE INDEX check_tasks_due ON check_tasks (due);

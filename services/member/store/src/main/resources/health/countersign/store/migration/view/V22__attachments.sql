-- The files that entries name. "attachment" has the key; state is one of Attachments.State.
CREATE TABLE attachments (
    ord ${number} NOT NULL,
    place INTEGER NOT NULL,
    attachment ${text} NOT NULL,
    file ${text} NOT NULL,
    state ${text} NOT NULL,
    tries INTEGER NOT NULL DEFAULT 0,
    next_try BIGINT NOT NULL DEFAULT 0,
    -- The deadline of its change, until that is known to be committed.
    open_until BIGINT,
    PRIMARY KEY (ord, place, attachment)
) ${clustered};
CREATE INDEX attachments_by_file ON attachments (file);
CREATE INDEX attachments_wanted ON attachments (next_try) WHERE state IN ('wanted', 'unkept');
CREATE INDEX attachments_open ON attachments (open_until) WHERE open_until IS NOT NULL;

-- Files that are deleted after keep_until, unless an entry names them then. One that came as a Binary has the rest, too.
CREATE TABLE loose_files (
    file ${text} PRIMARY KEY,
    keep_until BIGINT NOT NULL,
    attachment ${text},
    content_type ${text},
    sender ${text}
) ${clustered};

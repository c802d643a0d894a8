-- One row: the random key that encrypts paging cursors. It is stored here so that all replicas share it, and so that
-- cursors survive a rebuild of the read model.
CREATE TABLE cursor_key (
    id     INTEGER PRIMARY KEY CHECK (id = 1),
    secret ${bytes} NOT NULL
);

-- One row while the bulk export is turned on: the time since which removals are recorded, and the key of their rows.
CREATE TABLE removal_log_state (
    id      INTEGER PRIMARY KEY CHECK (id = 1),
    secret  ${bytes} NOT NULL,
    started BIGINT   NOT NULL DEFAULT ${now}
);

-- The resources that an erasure or a label has removed from the read model, for the 'deleted' list of bulk exports. A
-- rebuild could not recover the ids of erased resources. 'resource' is encrypted, because an id can identify a person.
CREATE TABLE removed_resources (
    card     ${text}  NOT NULL,
    removed  BIGINT   NOT NULL DEFAULT ${now},
    resource ${bytes} NOT NULL
);
CREATE INDEX removed_resources_of_card ON removed_resources (card, removed);
CREATE INDEX removed_resources_by_time ON removed_resources (removed);

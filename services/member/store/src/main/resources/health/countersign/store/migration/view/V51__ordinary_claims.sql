-- Every claim of a relationship has its own key. Reads and writes look only for the few changes that are confidential.
ALTER TABLE restricted_entries ADD COLUMN ordinary INTEGER NOT NULL DEFAULT 0;
CREATE INDEX restricted_entries_not_ordinary ON restricted_entries (card, change_id) WHERE ordinary = 0;

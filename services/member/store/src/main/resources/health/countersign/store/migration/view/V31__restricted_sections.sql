-- Claims can be restricted too, and each section is erased separately.
ALTER TABLE restricted_entries ADD COLUMN section ${text} NOT NULL DEFAULT 'medical';

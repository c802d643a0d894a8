-- How often a proposal was made again already: each time it waits longer.
ALTER TABLE repeats ADD COLUMN times INTEGER NOT NULL DEFAULT 0;

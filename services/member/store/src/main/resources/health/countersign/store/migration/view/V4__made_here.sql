-- Whether this view saw a proposal signed, 1, or knows it from the log only, 0: a view that is made anew cannot know which
-- proposals of its organization were made again already.
ALTER TABLE proposals ADD COLUMN made_here INTEGER NOT NULL DEFAULT 1;

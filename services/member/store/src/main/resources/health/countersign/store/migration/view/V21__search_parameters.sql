-- Which edition of the table of search parameters found the values in "search": 0 for what an earlier version of this
-- program listed. A service that starts lists these anew.
ALTER TABLE resources ADD COLUMN edition INTEGER NOT NULL DEFAULT 0;
CREATE INDEX resources_of_edition_0 ON resources (ord, place) WHERE edition = 0;

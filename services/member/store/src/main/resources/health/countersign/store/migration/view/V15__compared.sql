-- Whether somebody looked if a Patient has another card, too: 0 for every new version.
ALTER TABLE resources ADD COLUMN compared INTEGER NOT NULL DEFAULT 0;
CREATE INDEX resources_not_compared ON resources (ord, place) WHERE type = 'Patient' AND compared = 0;

-- The name of a resource that every organization's server answers, whatever shorter one it has here: entries of other cards
-- refer to it by this one. An earlier version of this program leaves it out.
ALTER TABLE resources ADD COLUMN everywhere ${text};
CREATE INDEX resources_by_name_everywhere ON resources (everywhere, type);
CREATE INDEX resources_without_name_everywhere ON resources (ord, place) WHERE everywhere IS NULL;

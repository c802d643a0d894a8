-- Pages of what one card holds of a type are read by these alone.
CREATE INDEX resources_on_card ON resources (card, type, ord, place);

-- Whether a resource stands in resource_keys also under its card: 0 for what an earlier version of this program listed.
ALTER TABLE resources ADD COLUMN on_card INTEGER NOT NULL DEFAULT 0;
CREATE INDEX resources_not_on_card ON resources (card, type) WHERE on_card = 0;

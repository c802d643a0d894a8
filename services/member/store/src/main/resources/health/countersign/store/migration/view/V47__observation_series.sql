-- The ObservationSeriesKey of an Observation, by which the latest results are found. It is empty for other resources,
-- and for an Observation that release 0.5.0 or earlier stored. The service indexes those when it starts.
ALTER TABLE resources ADD COLUMN series ${text} NOT NULL DEFAULT '';
CREATE INDEX resources_by_series ON resources (card, series, ord, place) WHERE series > '';
CREATE INDEX resources_without_series ON resources (type, card) WHERE type = 'Observation' AND series = '';
${postgres_only} ALTER TABLE resources ALTER series SET STATISTICS 10;

-- A generic plan expects the rows of an average card. If a few monitored patients hold most rows, PostgreSQL would
-- therefore scan the whole table for each type of every card. These settings have it expect 100 rows for a card.
${postgres_only} ALTER TABLE resources ALTER card SET (n_distinct = -0.01);
${postgres_only} ALTER TABLE current_entries ALTER card SET (n_distinct = -0.01);

-- The ObservationSeriesKey of an Observation, by which the latest results are found. It is empty for other resources,
-- and for an Observation that release 0.5.0 or earlier stored. The service indexes those when it starts.
ALTER TABLE resources ADD COLUMN series ${text} NOT NULL DEFAULT '';
CREATE INDEX resources_by_series ON resources (card, series, ord, place) WHERE series > '';
CREATE INDEX resources_without_series ON resources (type, card) WHERE type = 'Observation' AND series = '';
${postgres_only} ALTER TABLE resources ALTER series SET STATISTICS 10;

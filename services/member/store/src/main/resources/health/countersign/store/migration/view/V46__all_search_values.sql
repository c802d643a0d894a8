-- Releases up to 0.5.0 indexed only the first 1,000 search values of a resource, one on each line. This has the service
-- index those resources again at startup. The comparison of the lengths skips the costly count for almost all rows.
UPDATE resources SET edition = 0 WHERE length(search) >= 3000 AND length(search) - length(replace(search, '
', '')) >= 1000;

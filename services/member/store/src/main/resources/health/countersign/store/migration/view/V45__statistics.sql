-- PostgreSQL analyzes these tables once a minute during an import, and pending_touches whenever changes arrive. Their
-- rows are found by ids and hashes, for which a tenth of the default sample is enough. No query filters by body.

${postgres_only} ALTER TABLE pending_touches
${postgres_only}     ALTER card SET STATISTICS 10,
${postgres_only}     ALTER touch SET STATISTICS 10,
${postgres_only}     ALTER change_id SET STATISTICS 10,
${postgres_only}     ALTER base SET STATISTICS 10,
${postgres_only}     ALTER ord SET STATISTICS 10;

${postgres_only} ALTER TABLE current_touches
${postgres_only}     ALTER card SET STATISTICS 10,
${postgres_only}     ALTER touch SET STATISTICS 10,
${postgres_only}     ALTER change_id SET STATISTICS 10;

${postgres_only} ALTER TABLE entries
${postgres_only}     ALTER ord SET STATISTICS 10,
${postgres_only}     ALTER place SET STATISTICS 10,
${postgres_only}     ALTER card SET STATISTICS 10,
${postgres_only}     ALTER section SET STATISTICS 10,
${postgres_only}     ALTER type SET STATISTICS 10,
${postgres_only}     ALTER id SET STATISTICS 10,
${postgres_only}     ALTER body SET STATISTICS 0,
${postgres_only}     ALTER listed SET STATISTICS 10;

${postgres_only} ALTER TABLE current_entries
${postgres_only}     ALTER card SET STATISTICS 10,
${postgres_only}     ALTER type SET STATISTICS 10,
${postgres_only}     ALTER id SET STATISTICS 10,
${postgres_only}     ALTER section SET STATISTICS 10,
${postgres_only}     ALTER ord SET STATISTICS 10,
${postgres_only}     ALTER place SET STATISTICS 10,
${postgres_only}     ALTER listed SET STATISTICS 10;

${postgres_only} ALTER TABLE resource_keys
${postgres_only}     ALTER key SET STATISTICS 10,
${postgres_only}     ALTER ord SET STATISTICS 10,
${postgres_only}     ALTER place SET STATISTICS 10;

${postgres_only} ALTER TABLE resources
${postgres_only}     ALTER ord SET STATISTICS 10,
${postgres_only}     ALTER place SET STATISTICS 10,
${postgres_only}     ALTER type SET STATISTICS 10,
${postgres_only}     ALTER name SET STATISTICS 10,
${postgres_only}     ALTER card SET STATISTICS 10,
${postgres_only}     ALTER id SET STATISTICS 10,
${postgres_only}     ALTER height SET STATISTICS 10,
${postgres_only}     ALTER changed SET STATISTICS 10,
${postgres_only}     ALTER search SET STATISTICS 10,
${postgres_only}     ALTER on_card SET STATISTICS 10,
${postgres_only}     ALTER everywhere SET STATISTICS 10,
${postgres_only}     ALTER compared SET STATISTICS 10,
${postgres_only}     ALTER edition SET STATISTICS 10,
${postgres_only}     ALTER match_indexed SET STATISTICS 10,
${postgres_only}     ALTER tracked SET STATISTICS 10;

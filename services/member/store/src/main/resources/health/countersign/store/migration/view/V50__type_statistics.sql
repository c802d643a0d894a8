-- If nearly all resources are Observations, PostgreSQL's sample can contain no other type. The type then seems to select
-- nothing, and an index that reads the whole card for each type looks as cheap as resources_on_card.
${postgres_only} ALTER TABLE resources ALTER type SET (n_distinct = 20);

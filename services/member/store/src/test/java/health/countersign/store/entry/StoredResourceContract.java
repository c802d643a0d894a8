package health.countersign.store.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.search.CardIndexKeyBuilder;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchParameterRegistry;
import health.countersign.fhir.value.Identifier;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Test;

/** Contract tests of the index through which FHIR clients find resources. They run against every supported database. */
public abstract class StoredResourceContract extends MatchIndexContract {
    static final OrganizationId SELF = new OrganizationId("clinic");
    private static final OrganizationId OTHER = new OrganizationId("hospital-a");
    static final CardId SECOND = new CardId("ffffffff-0000-4000-8000-000000000000");

    /** A committed entry, by default a Condition. */
    record CommittedEntry(int number, CardId card, String id, OrganizationId author, long height, String code) {
        private EntryTable.EntryVersion store(SqlSession session) {
            String template = """
                    {"resourceType": "Condition", "id": "%s", "identifier": [{"value": "%s\\ud800\\u0000"}],
                    "code": {"coding": [{"code": "%s"}]}, "recordedDate": "%d"}""";
            return store(session, "Condition", template.formatted(id, code, code, 1_000 + number));
        }

        EntryTable.EntryVersion store(SqlSession session, String type, String body) {
            session.update(
                    "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended, made_here)"
                            + " VALUES (?, ?, ?, 'medical', ?, 'committed', 'open', ?, 1)",
                    number,
                    change(number).hex(),
                    card.value(),
                    author.value(),
                    1_000 * number);
            session.update(
                    "INSERT INTO changes (change_id, card, lane, seq, place, transaction_id, height, evidence)"
                            + " VALUES (?, ?, 0, ?, 0, 't', ?, ?)",
                    change(number).hex(),
                    card.value(),
                    number,
                    height,
                    new byte[0]);
            Content.Entry entry = new Content.Entry(type, id, Bytes.of(body.getBytes(UTF_8)));
            new EntryTable(session).add(change(number), card, Section.MEDICAL, List.of(entry), List.of(entry.body()));
            EntryTable.EntryVersion entryVersion =
                    new EntryTable(session).of(change(number)).get(0);
            new EntryTable(session).commit(card, entryVersion.change(), List.of(entryVersion.key()));
            return entryVersion;
        }

        private void put(SqlSession session) {
            new FhirIdAndSearchIndex(session, SELF).put(card, store(session));
        }
    }

    @Test
    void localIdResolvesToEarliestOwnEntry() throws Exception {
        String uuid = "7d3e1c9a-0b1c-4a4e-9d53-0123456789ab";
        run(session -> {
            new CommittedEntry(1, SECOND, "1", OTHER, 5, "others").put(session);
            new CommittedEntry(2, SECOND, "2", SELF, 9, "later").put(session);
            new CommittedEntry(3, CARD, "2", SELF, 8, "first").put(session);
            new CommittedEntry(4, SECOND, "3", SELF, 9, "first").put(session);
            new CommittedEntry(5, CARD, "3", SELF, 10, "later").put(session);
            new CommittedEntry(6, CARD, uuid, OTHER, 10, "uuid").put(session);
        });

        assertThat(find("1")).isEmpty();
        assertThat(find("2")).map(CurrentResourceVersion::card).contains(CARD);
        assertThat(find("3")).map(CurrentResourceVersion::card).contains(SECOND);
        assertThat(find(uuid)).map(CurrentResourceVersion::card).contains(CARD);
        List<CurrentResourceVersion> second = database.read(
                session -> new CardResourceStreams(session).all(SECOND).toList());
        assertThat(second)
                .hasSize(3)
                .extracting(CurrentResourceVersion::name)
                .doesNotHaveDuplicates()
                .contains("3");
        assertThat(second)
                .allSatisfy(resource -> assertThat(find(resource.name()))
                        .map(CurrentResourceVersion::id)
                        .contains(resource.id()));
    }

    @Test
    void readsOneCardInBatchesAndAtAnEarlierPosition() {
        run(session -> {
            new CommittedEntry(1, CARD, "b", SELF, 1, "cough").put(session);
            new CommittedEntry(2, CARD, "a", SELF, 2, "fever").put(session);
            new CommittedEntry(3, SECOND, "c", SELF, 3, "cough").put(session);
            new CommittedEntry(4, CARD, "b", OTHER, 4, "cough").put(session);
        });
        Criterion code = Criterion.of("Condition", "code", "cough,cough").orElseThrow();
        List<GlobalIndexKeyBuilder.Range> ranges =
                CardIndexKeyBuilder.of(CARD.value(), "Condition", code).orElseThrow();

        run(session -> {
            CardResourceStreams streams = new CardResourceStreams(session);
            assertThat(streams.ofType(CARD, "Condition").map(CurrentResourceVersion::id))
                    .containsExactly("a", "b");
            assertThat(streams.inRanges(CARD, "Condition", ranges).map(CurrentResourceVersion::id))
                    .containsExactly("b");
            assertThat(streams.withBodies(CARD, Long.MIN_VALUE)
                            .map(each -> new String(each.body().array(), UTF_8)))
                    .satisfiesExactly(
                            a -> assertThat(a).contains("fever"),
                            b -> assertThat(b).contains("cough"));
            CurrentEntryPager pager = new CurrentEntryPager(session, CARD);
            List<EntryTable.EntryKey> keys = pager.keys().toList();
            assertThat(pager.page(Section.MEDICAL, Optional.of(keys.getFirst()), 5))
                    .extracting(EntryTable.EntryVersion::change)
                    .containsExactly(change(4));
            assertThat(pager.versionAt(keys.getLast(), 3).map(EntryTable.EntryVersion::change))
                    .contains(change(1));
            assertThat(pager.versionAt(keys.getFirst(), 1)).isEmpty();
            assertThat(List.of(pager.hasMoreThan(1), pager.hasMoreThan(2))).containsExactly(true, false);
            assertThat(new RevisedEntryFinder(session).bodies(CARD, List.of("a", "b")))
                    .hasSize(2);
        });
    }

    @Test
    void listsEachCardWithClaimsOnceAndSkipsOtherCards() {
        CardId withoutClaim = new CardId("eeeeeeee-0000-4000-8000-000000000000");
        run(session -> {
            new CommittedEntry(1, withoutClaim, "1", SELF, 1, "cough").put(session);
            int number = 2;
            for (CardId card : List.of(SECOND, CARD, SECOND)) {
                String id = "claim-" + number;
                EntryTable.EntryVersion claim = new CommittedEntry(number, card, id, SELF, number, "")
                        .store(session, "Claim", "{\"resourceType\": \"Claim\"}");
                new FhirIdAndSearchIndex(session, SELF).put(card, claim);
                number++;
            }
        });

        run(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            assertThat(resources.cardsWithClaims(Optional.empty(), 10)).containsExactly(CARD, SECOND);
            assertThat(resources.cardsWithClaims(Optional.empty(), 1)).containsExactly(CARD);
            assertThat(resources.cardsWithClaims(Optional.of(CARD), 10)).containsExactly(SECOND);
            assertThat(resources.cardsWithClaims(Optional.of(SECOND), 10)).isEmpty();
        });
    }

    @Test
    void findsDirectoryEntryByIdentifierAndItsReferrersByType() {
        CardId directory = CardId.directoryOf(SELF);
        String body = """
                {"resourceType": "Organization", "identifier": [{"system": "urn:npi", "value": "17"}]}""";
        String organization = FhirIdAndSearchIndex.globalId(directory, "Organization", "o");
        String location = """
                {"resourceType": "Location", "managingOrganization": {"reference": "Organization/%s"}}
                """.formatted(organization);
        run(session -> {
            FhirIdAndSearchIndex index = new FhirIdAndSearchIndex(session, SELF);
            index.put(CARD, new CommittedEntry(1, CARD, "o", SELF, 1, "").store(session, "Organization", body));
            index.put(
                    directory, new CommittedEntry(2, directory, "o", SELF, 2, "").store(session, "Organization", body));
            index.put(CARD, new CommittedEntry(3, CARD, "l", SELF, 3, "").store(session, "Location", location));
        });

        run(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            List<CurrentResourceVersion> listed =
                    new DirectoryRepository(resources).withIdentifier("Organization", new Identifier("urn:npi", "17"));
            assertThat(listed).extracting(CurrentResourceVersion::card).containsExactly(directory);
            assertThat(resources.findReferrers(listed.get(0), "Location", 10)).hasSize(1);
            assertThat(resources.findReferrers(listed.get(0), "Encounter", 10)).isEmpty();
        });
    }

    @Test
    void correctionKeepsIdAndIsFoundByNewValues() throws Exception {
        run(session -> new CommittedEntry(1, CARD, "1", SELF, 5, "wrong").put(session));
        CurrentResourceVersion before = find("1").orElseThrow();
        run(session -> new CommittedEntry(2, CARD, "1", OTHER, 6, "right").put(session));

        assertThat(findByIdentifier("wrong")).isEmpty();
        assertThat(findByIdentifier("right"))
                .hasSize(1)
                .first()
                .isEqualTo(find("1").orElseThrow());
        List<ResourceRepository.Content> versions = database.read(
                session -> new ResourceRepository(session).versions(find("1").orElseThrow()));
        assertThat(versions).extracting(ResourceRepository.Content::change).containsExactly(change(2), change(1));
        assertThat(find("1").orElseThrow().changed()).isGreaterThanOrEqualTo(before.changed());
    }

    @Test
    void indexesLegacyEntriesInTimeOrder() throws Exception {
        int entries = 1_100;
        write(session -> {
            for (int n = 1; n <= entries; n++) {
                new CommittedEntry(n, n % 2 == 0 ? CARD : SECOND, "c" + n, SELF, n, "n" + n).store(session);
            }
            return session.update("UPDATE current_entries SET listed = 0");
        });

        int rounds = 0;
        boolean more = true;
        while (more) {
            rounds++;
            more = database.write(session -> new FhirIdAndSearchIndex(session, SELF).catchUp())
                    .get();
        }

        List<CurrentResourceVersion> changed = database.read(session ->
                new ResourceRepository(session).changedAfter("Condition", 0, new Version(0, 0), entries + 1));
        assertThat(changed)
                .hasSize(entries)
                .extracting(CurrentResourceVersion::id)
                .startsWith("c1", "c2", "c3");
        assertThat(findByIdentifier("n700"))
                .extracting(CurrentResourceVersion::id)
                .containsExactly("c700");
        assertThat(rounds).isEqualTo(3);
    }

    @Test
    void addsCardKeysToLegacyIndexRows() throws Exception {
        run(session -> {
            new CommittedEntry(1, CARD, "1", SELF, 5, "same").put(session);
            new CommittedEntry(2, SECOND, "2", SELF, 5, "same").put(session);
            session.update("DELETE FROM resource_keys");
            session.update("UPDATE resources SET on_card = 0, edition = 0, everywhere = NULL");
        });
        boolean before = database.read(session -> new ResourceRepository(session).hasKeys(CARD, "Condition"));

        boolean more = database.write(session -> new FhirIdAndSearchIndex(session, SELF).upgradeRows())
                .get();

        Criterion code = Criterion.of("Condition", "code", "same").orElseThrow();
        List<GlobalIndexKeyBuilder.Range> ranges =
                CardIndexKeyBuilder.of(CARD.value(), "Condition", code).orElseThrow();
        assertThat(before || more).isFalse();
        boolean after = database.read(session -> new ResourceRepository(session).hasKeys(CARD, "Condition"));
        List<CurrentResourceVersion> found =
                database.read(session -> new ResourceRepository(session).findInRanges(ranges, 10));
        assertThat(after).isTrue();
        assertThat(found).extracting(CurrentResourceVersion::id).containsExactly("1");
        assertThat(find(FhirIdAndSearchIndex.globalId(CARD, "Condition", "1"))).isEqualTo(find("1"));
    }

    @Test
    void addsNewSearchParametersToLegacyIndexRows() throws Exception {
        run(session -> new CommittedEntry(1, CARD, "1", SELF, 5, "same").put(session));
        CurrentResourceVersion listed = find("1").orElseThrow();
        write(session -> session.update("UPDATE resources SET search = '', edition = 0")
                + session.update("DELETE FROM resource_keys"));

        database.write(session -> new FhirIdAndSearchIndex(session, SELF).upgradeRows())
                .get();

        assertThat(findByIdentifier("same")).containsExactly(listed);
        assertThat(sorted(true, Optional.empty())).containsExactly("1");
        assertThat(database.<Boolean>read(
                        session -> new ResourceRepository(session).hasMoreThan("Condition", 0, Long.MAX_VALUE, 0)))
                .isTrue();
        assertThat(database.<Boolean>read(
                        session -> new ResourceRepository(session).hasMoreThan("Condition", 0, Long.MAX_VALUE, 1)))
                .isFalse();
    }

    @Test
    void migrationIndexesAllValuesOfAResourceThatHasMoreThanAThousand() throws Exception {
        String migration =
                IOUtils.resourceToString("/health/countersign/store/migration/view/V46__all_search_values.sql", UTF_8);
        String results = IntStream.range(0, 1_500)
                .mapToObj("{\"reference\": \"Observation/%d\"}"::formatted)
                .collect(Collectors.joining(","));
        String body = "{\"resourceType\": \"DiagnosticReport\", \"status\": \"final\", \"result\": [" + results + "]}";
        run(session -> {
            FhirIdAndSearchIndex index = new FhirIdAndSearchIndex(session, SELF);
            index.put(CARD, new CommittedEntry(1, CARD, "r", SELF, 1, "").store(session, "DiagnosticReport", body));
            session.update("UPDATE resources SET search = ?", "\nresult=Observation/0".repeat(1_000));
            new CommittedEntry(2, CARD, "small", SELF, 2, "same").put(session);

            assertThat(session.update(migration)).isOne();
            index.upgradeRows();

            assertThat(session.list("SELECT search FROM resources WHERE id = 'r'", row -> row.getString(1)))
                    .singleElement()
                    .asString()
                    .contains("result=Observation/1499", "status=final");
        });
    }

    @Test
    void migrationIndexesTheSubscriberIdOfAStoredCoverage() throws Exception {
        String migration = IOUtils.resourceToString(
                "/health/countersign/store/migration/view/V30__claim_search_parameters.sql", UTF_8);
        String body = "{\"resourceType\": \"Coverage\", \"subscriberId\": \"W17\"}";
        run(session -> {
            FhirIdAndSearchIndex index = new FhirIdAndSearchIndex(session, SELF);
            index.put(CARD, new CommittedEntry(1, CARD, "c", SELF, 1, "").store(session, "Coverage", body));
            session.update("DELETE FROM resource_keys");

            session.update(migration);
            index.upgradeRows();

            assertThat(session.list("SELECT key FROM resource_keys", row -> row.getString(1)))
                    .anyMatch(key -> key.startsWith("Coverage subscriberid=W17"));
        });
    }

    @Test
    void migrationIndexesEachWordOfAStoredName() throws Exception {
        String migration =
                IOUtils.resourceToString("/health/countersign/store/migration/view/V33__name_words.sql", UTF_8);
        String body = "{\"resourceType\": \"Patient\", \"name\": [{\"family\": \"de la Peña-Jones\"}]}";
        run(session -> {
            FhirIdAndSearchIndex index = new FhirIdAndSearchIndex(session, SELF);
            index.put(CARD, new CommittedEntry(1, CARD, "p", SELF, 1, "").store(session, "Patient", body));
            session.update("DELETE FROM resource_keys WHERE key LIKE '%:text=%'");
            List<CurrentResourceVersion> stored = patientsInIndex(session, "name", "de la");
            assertThat(patientsInIndex(session, "name:text", "Jones")).isEmpty();

            session.update(migration);
            index.upgradeRows();

            for (String text : List.of("de", "la Pena", "Peña-J", "Jones")) {
                assertThat(patientsInIndex(session, "name:text", text))
                        .hasSize(1)
                        .isEqualTo(stored);
            }
            assertThat(patientsInIndex(session, "name", "Jones")).isEmpty();
        });
    }

    @Test
    void migrationIndexesAStoredNameWithoutItsSeparators() throws Exception {
        String migration =
                IOUtils.resourceToString("/health/countersign/store/migration/view/V41__joined_names.sql", UTF_8);
        String body = "{\"resourceType\": \"Patient\", \"name\": [{\"family\": \"De la Cruz\"}]}";
        Criterion joined =
                Criterion.of("Patient", "family", "DELACRUZ").orElseThrow().ignoringNameSeparators("Patient");
        List<GlobalIndexKeyBuilder.Range> ranges =
                GlobalIndexKeyBuilder.of("Patient", joined).orElseThrow();
        run(session -> {
            FhirIdAndSearchIndex index = new FhirIdAndSearchIndex(session, SELF);
            ResourceRepository resources = new ResourceRepository(session);
            index.put(CARD, new CommittedEntry(1, CARD, "p", SELF, 1, "").store(session, "Patient", body));
            session.update("DELETE FROM resource_keys WHERE key LIKE 'joined %'");
            session.update("UPDATE resources SET changed = 7");
            List<CurrentResourceVersion> stored = patientsInIndex(session, "family", "de la");
            assertThat(resources.findInRanges(ranges, 10)).isEmpty();

            session.update(migration);
            index.upgradeRows();

            assertThat(resources.findInRanges(ranges, 10)).hasSize(1).isEqualTo(stored);
        });
    }

    private static List<CurrentResourceVersion> patientsInIndex(SqlSession session, String parameter, String value) {
        Criterion criterion = Criterion.of("Patient", parameter, value).orElseThrow();
        return new ResourceRepository(session)
                .findInRanges(GlobalIndexKeyBuilder.of("Patient", criterion).orElseThrow(), 10);
    }

    @Test
    void findsEveryEntryByGlobalId() throws Exception {
        String uuid = "7d3e1c9a-0b1c-4a4e-9d53-0123456789ab";
        run(session -> {
            new CommittedEntry(1, CARD, "own", SELF, 5, "a").put(session);
            new CommittedEntry(2, CARD, "theirs", OTHER, 5, "b").put(session);
            new CommittedEntry(3, CARD, uuid, OTHER, 5, "c").put(session);
            new CommittedEntry(4, CARD, "own", SELF, 6, "corrected").put(session);
        });

        for (String id : List.of("own", "theirs", uuid)) {
            assertThat(find(FhirIdAndSearchIndex.globalId(CARD, "Condition", id)))
                    .map(CurrentResourceVersion::id)
                    .contains(id);
        }
    }

    @Test
    void pagesCardEntriesInDateOrder() throws Exception {
        run(session -> {
            for (int n = 1; n <= 5; n++) {
                new CommittedEntry(n, CARD, "c" + n, SELF, n, "n" + n).put(session);
            }
            new CommittedEntry(6, SECOND, "other", SELF, 6, "n6").put(session);
            new CommittedEntry(7, CARD, "c2", SELF, 7, "corrected").put(session);
        });

        assertThat(sorted(true, Optional.empty())).containsExactly("c2", "c5", "c4");
        assertThat(sorted(true, find("c4"))).containsExactly("c3", "c1");
        assertThat(sorted(false, Optional.empty())).containsExactly("c1", "c3", "c4");
        assertThat(sorted(false, find("c4"))).containsExactly("c5", "c2");
        long count = database.read(session -> new ResourceRepository(session).count(CARD, "Condition"));
        List<CurrentResourceVersion> page = database.read(
                session -> new ResourceRepository(session).ofCard(CARD, "Condition", new Version(3, 0), 2));
        assertThat(count).isEqualTo(5);
        assertThat(page).extracting(CurrentResourceVersion::id).containsExactly("c4", "c5");
    }

    /** Returns the ids of the next three Conditions after the given one, in date order. */
    private List<String> sorted(boolean descending, Optional<CurrentResourceVersion> after) {
        SearchParameter date =
                SearchParameterRegistry.r4().find("Condition", "recorded-date").orElseThrow();
        GlobalIndexKeyBuilder.Range range =
                CardIndexKeyBuilder.sortRange(CARD.value(), "Condition", date).orElseThrow();
        String startKey = after.map(resource -> range.start() + resource.sortKey(date))
                .orElse(descending ? range.end() : range.start());
        Version version = after.map(CurrentResourceVersion::version).orElse(new Version(-1, 0));
        return database
                .read(session -> new ResourceRepository(session).sorted(range, descending, startKey, version, 3))
                .stream()
                .map(CurrentResourceVersion::id)
                .toList();
    }

    @Test
    void findsNameWithControlCharacters() throws Exception {
        String body = """
                {"resourceType": "Practitioner", "id": "p", "name": [{"family": "a\\u0000b\\nc"}]}""";
        run(session -> new FhirIdAndSearchIndex(session, SELF)
                .put(CARD, new CommittedEntry(1, CARD, "p", SELF, 1, "").store(session, "Practitioner", body)));

        for (String parameter : List.of("family", "family:exact", "name:text")) {
            Criterion name = Criterion.of("Practitioner", parameter, "a\0b\nc").orElseThrow();
            List<CurrentResourceVersion> found = database.read(session -> new ResourceRepository(session)
                    .findInRanges(GlobalIndexKeyBuilder.of("Practitioner", name).orElseThrow(), 10));
            assertThat(found).as(parameter).singleElement().matches(resource -> resource.matches(name));
        }
    }

    private Optional<CurrentResourceVersion> find(String name) {
        return database.read(session -> new ResourceRepository(session).find("Condition", name));
    }

    private List<CurrentResourceVersion> findByIdentifier(String identifier) {
        // Each stored identifier ends with these two characters, which a database cannot store as text.
        Criterion wanted =
                Criterion.of("Condition", "identifier", identifier + "\ud800\0").orElseThrow();
        return database.read(session -> new ResourceRepository(session)
                .findInRanges(GlobalIndexKeyBuilder.of("Condition", wanted).orElseThrow(), 10));
    }
}

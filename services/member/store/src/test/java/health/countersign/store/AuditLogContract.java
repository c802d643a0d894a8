package health.countersign.store;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.HashChainVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogQuery;
import health.countersign.store.audit.AuditLogRedactor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogVerifier;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.GroupTable;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceScanner;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.entry.ImportGapTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Contract tests of the access audit log, for every database. */
public abstract class AuditLogContract {
    public static final CardId CARD = CardId.random();

    @AutoClose
    public Database database;

    /** Returns the store's settings. All calls within one test must return the same store. */
    protected abstract ReadModelDatabaseSettings settings();

    @BeforeEach
    public final void open() throws Exception {
        database = Database.open(settings());
    }

    @Test
    void concurrentWritersAppendToOneChain() throws Exception {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        try (Database other = Database.open(settings())) {
            for (int i = 0; i < 200; i++) {
                AccessEvent event = accessEvent(i, "reader " + i);
                writes.add((i % 2 == 0 ? other : database).write(session -> {
                    new AuditLogTable(session).add(List.of(event, event));
                    return null;
                }));
            }
            CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)).get();
        }

        HashChainVerifier.AuditVerdict verdict = AuditLogVerifier.of(settings(), Optional.empty());

        assertThat(verdict.isIntact()).isTrue();
        assertThat(verdict.end().length()).isEqualTo(400);
        assertThat(AuditLogVerifier.of(settings(), Optional.of(verdict.end().head()))
                        .hasCheckpoint())
                .isTrue();
        assertThat(AuditLogVerifier.of(settings(), Optional.of("of another record"))
                        .hasCheckpoint())
                .isFalse();
    }

    @Test
    void redactionKeepsEveryHashAndTheChainStillVerifies() {
        AccessEvent query = new AccessEvent(1, new OrganizationId("clinic"), "nurse", CARD, "search identifier=4711");
        AccessEvent redacted = new AccessEvent(1, query.organization(), "nurse", CARD, "search identifier=[erased]");
        TestStoreFactory.run(
                database,
                session -> new AuditLogTable(session)
                        .add(List.of(accessEvent(0, "first"), query, accessEvent(2, "last"))));
        String headHash =
                AuditLogVerifier.of(settings(), Optional.empty()).end().head();

        TestStoreFactory.run(
                database,
                session -> new AuditLogRedactor(session)
                        .redactAll(new ChangeId("ab".repeat(32)), entry -> entry.equals(query) ? redacted : entry));

        List<AccessEvent> stored = database.read(session -> new AuditLogTable(session).of(CARD));
        assertThat(stored).contains(redacted).doesNotContain(query);
        HashChainVerifier.AuditVerdict verdict = AuditLogVerifier.of(settings(), Optional.of(headHash));
        assertThat(verdict.isIntact()).isTrue();
        assertThat(verdict.hasCheckpoint()).isTrue();
        assertThat(verdict.redacted()).isEqualTo(1);
    }

    @Test
    void entriesWithAndWithoutActorFormOneChainThatSurvivesRedaction() {
        AccessEvent write = new AccessEvent(
                2,
                new OrganizationId("clinic"),
                "anna",
                CARD,
                "consent 0a",
                Optional.of("for Anna"),
                Optional.of(AuditActor.PATIENT));
        AccessEvent redacted = write.withText(write.what(), Optional.of(AuditLogRedactor.MARK));
        run(session ->
                new AuditLogTable(session).add(List.of(accessEvent(1, "old"), write, accessEvent(3, "old replica"))));

        run(session -> new AuditLogRedactor(session)
                .redactCard(CARD, new ChangeId("ab".repeat(32)), entry -> entry.equals(write) ? redacted : entry));

        List<AccessEvent> stored = database.read(session -> new AuditLogTable(session).of(CARD));
        assertThat(stored).containsExactly(accessEvent(1, "old"), redacted, accessEvent(3, "old replica"));
        assertThat(AuditLogVerifier.of(settings(), Optional.empty()).isIntact()).isTrue();
    }

    @Test
    void queryPagesThroughEntriesOfTheSameMillisecondWithinItsBounds() {
        run(session -> new AuditLogTable(session)
                .add(List.of(
                        accessEvent(4, "a"),
                        accessEvent(5, "a"),
                        accessEvent(5, "b"),
                        accessEvent(5, "a"),
                        accessEvent(6, "a"))));
        AuditLogQuery query = new AuditLogQuery(Optional.of(Set.of(CARD)), Optional.of("a"), 5, 6);

        assertThat(numbers(query, AuditLogQuery.Position.NEWEST)).containsExactly(4L, 2L);
        assertThat(numbers(query, new AuditLogQuery.Position(5, 4))).containsExactly(2L);
        assertThat(numbers(
                        new AuditLogQuery(Optional.empty(), Optional.empty(), Long.MIN_VALUE, Long.MAX_VALUE),
                        AuditLogQuery.Position.NEWEST))
                .containsExactly(5L, 4L, 3L, 2L, 1L);
    }

    private List<Long> numbers(AuditLogQuery query, AuditLogQuery.Position before) {
        return database.read(session -> query.page(session, before, 10)).stream()
                .map(entry -> entry.position().length())
                .toList();
    }

    @Test
    void entryThatOnlyLooksRedactedBreaksTheChain() {
        TestStoreFactory.run(
                database,
                session -> new AuditLogTable(session).add(List.of(accessEvent(0, "first"), accessEvent(1, "second"))));

        TestStoreFactory.run(
                database, session -> session.update("UPDATE read_records SET what = '[erased]' WHERE number = ?", 2));

        HashChainVerifier.AuditVerdict verdict = AuditLogVerifier.of(settings(), Optional.empty());
        assertThat(verdict.isIntact()).isFalse();
        assertThat(verdict.end().length()).isEqualTo(1);
    }

    /**
     * Checks that old audit entries are migrated to the separate audit log exactly once. The first release stored audit
     * entries in the read model.
     */
    @Test
    void legacyEntriesAreMigratedOnceAndOutliveReadModel() throws Exception {
        List<AccessEvent> earlier =
                List.of(accessEvent(1, "a"), accessEvent(2, "b"), accessEvent(2, "b"), accessEvent(3, "c"));
        run(session -> {
            new AuditLogTable(session).add(accessEvent(9, "after the change of versions"));
            earlier.forEach(event -> insertLegacyEntry(session, event));
        });

        for (int start = 0; start < 3; start++) {
            database.close();
            open();
        }
        assertThat(recorded()).hasSize(5).containsAll(earlier);

        database.close();
        deleteReadModel();
        open();
        assertThat(recorded()).hasSize(5);
    }

    @Test
    void importGapsAndTheirDismissalsSurviveARebuild() throws Exception {
        ImportGap flag = new ImportGap(Digest.of(new byte[] {1}), Digest.of(), "Flag", "DNR\0", false);
        ImportGap other = new ImportGap(Digest.of(new byte[] {2}), Digest.of(), "", "", true);
        TestStoreFactory.run(database, session -> {
            new ImportGapTable(session).add(CARD, List.of(flag, other));
            new ImportGapTable(session).dismiss(CARD, List.of(flag.id()), "nurse");
        });

        database.close();
        deleteReadModel();
        open();

        TestStoreFactory.run(database, session -> {
            ImportGapTable gaps = new ImportGapTable(session);
            gaps.add(CARD, List.of(flag));
            assertThat(gaps.open(CARD)).containsExactly(other);
            gaps.add(CARD, List.of(flag.withTitle("Fall risk")));
            gaps.remove(CARD, List.of(other));
            assertThat(gaps.open(CARD)).containsExactly(flag.withTitle("Fall risk"));
            gaps.removeOrigin(flag.origin());
            assertThat(gaps.isEmpty()).isTrue();
        });
    }

    @Test
    void groupsSurviveARebuildAndExportJobsDoNot() throws Exception {
        List<GroupTable.Member> members =
                List.of(new GroupTable.Member(CardId.random(), "{}"), new GroupTable.Member(CARD, "{}"));
        database.write(session -> new GroupTable(session).put("g", "{}", members))
                .get();
        assertThat(database.write(AuditLogContract::runExportJob).get()).containsExactly(CARD);

        database.close();
        deleteReadModel();
        open();

        assertThat(database.<Boolean>read(session -> new ExportJobTable(session).exists("j")))
                .isFalse();
        TestStoreFactory.run(database, session -> {
            GroupTable groups = new GroupTable(session);
            groups.removeCard(CARD);
            assertThat(groups.find("g")).map(GroupTable.Group::version).hasValue(2L);
            assertThat(groups.members("g")).map(GroupTable.Membership::member).containsExactly(members.get(0));
            groups.delete("g");
            assertThat(groups.all()).isEmpty();
        });
    }

    /** Runs the statements of a job, and returns the cards that it audits. */
    private static List<CardId> runExportJob(SqlSession session) {
        ExportJobTable jobs = new ExportJobTable(session);
        ExportJob.KickOff kickOff =
                new ExportJob.KickOff("warehouse", "$export", List.of("Patient"), Optional.empty(), Optional.empty());
        jobs.add("j", kickOff);
        jobs.deleteBefore(0);
        jobs.addCards("j", List.of(new ExportJobTable.ExportedCard(CARD, Long.MIN_VALUE, Optional.empty(), false)));
        jobs.complete("j", "{}");
        jobs.removeCard(CardId.random());
        assertThat(jobs.find("j")).map(ExportJob::kickOff).hasValue(kickOff);
        assertThat(jobs.cards("j", "", 2)).hasSize(1);
        CardResourceScanner scanner = new CardResourceScanner(session);
        assertThat(scanner.cards("", 1)).isEmpty();
        assertThat(scanner.changedSince(CARD, Long.MIN_VALUE, "Patient", "", 1)).isEmpty();
        assertThat(scanner.withMissingFiles(CARD)).isEmpty();
        List<CardId> audited = jobs.markAudited("j", List.of(CARD));
        assertThat(jobs.markAudited("j", List.of(CARD))).isEmpty();
        return audited;
    }

    /** Deletes the read model, as operators do to have it rebuilt. */
    protected abstract void deleteReadModel() throws Exception;

    private List<AccessEvent> recorded() {
        return database.read(session -> new AuditLogTable(session).of(CARD));
    }

    private static AccessEvent accessEvent(long at, String subject) {
        return new AccessEvent(at, new OrganizationId("clinic"), subject, CARD, "card");
    }

    private static int insertLegacyEntry(SqlSession session, AccessEvent event) {
        return session.update(
                "INSERT INTO reads (at, organization, subject, card, what) VALUES (?, ?, ?, ?, ?)",
                event.at(),
                event.organization().value(),
                event.subject(),
                event.card().value(),
                event.what());
    }

    public final <T> T write(Function<SqlSession, T> work) throws Exception {
        return database.write(work).get();
    }

    public final void run(Consumer<SqlSession> work) {
        TestStoreFactory.run(database, work);
    }
}

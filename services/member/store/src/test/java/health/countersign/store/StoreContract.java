package health.countersign.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.FileDeletionCandidateTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.proposal.IdempotencyKeyTable;
import health.countersign.store.proposal.IdempotencyKeyTable.DuplicateRequestException;
import health.countersign.store.proposal.IdempotencyKeyTable.StoredResult;
import health.countersign.store.proposal.OrganizationLastActivityTable;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.UncommittedSignedMessageRepository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contract tests for every database that can hold a store. */
public abstract class StoreContract extends RoundTripContract {
    private static final ChangeId CHANGE = change(1);

    @Test
    void oneFailureInAGroupUndoesOnlyItself() throws Exception {
        List<CompletableFuture<Integer>> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            int n = i;
            writes.add(database.write(session -> {
                put(session, "n" + n);
                if (n == 25) {
                    throw new IllegalStateException("no");
                }
                return n;
            }));
        }

        for (int i = 0; i < 50; i++) {
            CompletableFuture<Integer> work = writes.get(i);
            if (i == 25) {
                assertThatThrownBy(work::get).isInstanceOf(ExecutionException.class);
            } else {
                assertThat(work.get()).isEqualTo(i);
            }
        }
        assertThat(names()).hasSize(49).doesNotContain("n25");
    }

    @Test
    void rejectedStatementRollsBackOnlyItsOwnWrite() throws Exception {
        write(session -> put(session, "n1"));
        CompletableFuture<Integer> before = database.write(session -> put(session, "n2"));
        CompletableFuture<Integer> twice = database.write(session -> put(session, "n3") + put(session, "n1"));
        CompletableFuture<Integer> after = database.write(session -> put(session, "n4"));

        assertThatThrownBy(twice::get).hasCauseInstanceOf(StoreException.class);
        assertThat(before.get() + after.get()).isEqualTo(2);
        assertThat(names()).containsExactly("n1", "n2", "n4");
    }

    @Test
    void listInReturnsEachRowOnceForListsOfAnyLength() throws Exception {
        List<String> all = IntStream.range(0, 131).mapToObj(i -> "n" + i).toList();
        write(session -> all.stream().mapToInt(name -> put(session, name)).sum());

        for (int length : List.of(0, 1, 3, 64, 65, 131)) {
            List<String> wanted = all.subList(0, length);
            List<String> found = database.read(session -> session.listIn(
                    "SELECT name FROM meta WHERE name <> ? AND name IN (%s)", row -> row.getString(1), wanted, "x"));

            assertThat(found).containsExactlyInAnyOrderElementsOf(wanted);
        }
    }

    @Test
    void singleFailedWriteLeavesNoData() throws Exception {
        CompletableFuture<Integer> broken = database.write(session -> {
            put(session, "n1");
            throw new IllegalStateException("no");
        });

        assertThatThrownBy(broken::get).hasCauseInstanceOf(IllegalStateException.class);
        write(session -> put(session, "n2"));
        assertThat(names()).containsExactly("n2");
    }

    @Test
    void backgroundWritesRunInOrder() throws Exception {
        CompletableFuture<Integer> alone = database.writeInBackground(session -> put(session, "n1"));
        assertThat(alone.get()).isEqualTo(1);

        CompletableFuture<Integer> first = database.writeInBackground(session -> put(session, "n2"));
        CompletableFuture<List<String>> second = database.write(StoreContract::names);

        assertThat(second.get()).containsExactly("n1", "n2");
        assertThat(first).isCompletedWithValue(1);
    }

    @Test
    void dataSurvivesReopen() throws Exception {
        write(session -> put(session, "n-kept"));
        String generation = database.generation();

        database.close();
        open();

        assertThat(names()).containsExactly("n-kept");
        assertThat(database.generation()).isEqualTo(generation);
    }

    @Test
    void aClosedStoreRefusesWork() {
        database.close();

        assertThatThrownBy(
                        () -> database.write(session -> put(session, "n-late")).get())
                .isInstanceOf(ExecutionException.class);
    }

    @Test
    void readerSeesSnapshotDespiteConcurrentWrites() throws Exception {
        write(session -> put(session, "n1"));

        List<Integer> seen = database.read(session -> {
            int first = count(session);
            database.write(other -> put(other, "n2")).join();
            return List.of(first, count(session));
        });

        assertThat(seen).containsExactly(1, 1);
        assertThat(names()).hasSize(2);
    }

    @Test
    void readerCannotWrite() {
        assertThatThrownBy(() -> database.read(session -> put(session, "n1"))).isInstanceOf(StoreException.class);

        assertThat(names()).isEmpty();
    }

    @Test
    void roundTripsAllBytesAndCharacters() throws Exception {
        byte[] bytes = new byte[256];
        IntStream.range(0, bytes.length).forEach(i -> bytes[i] = (byte) i);
        String name = "n ä 漢 \uD83E\uDE7A '\"\\%";
        OutboxRecord outboxRecord = new OutboxRecord(CHANGE, Integer.MAX_VALUE, CARD, Bytes.of(bytes));
        LedgerTransactionPosition far =
                new LedgerTransactionPosition(3, Long.MAX_VALUE, "ab".repeat(32), Long.MAX_VALUE);

        run(session -> {
            put(session, name);
            new ProposalOutbox(session).add(outboxRecord);
            new CommittedChangeTable(session).addTransaction(far, List.of(new OrganizationId("clinic")));
        });

        assertThat(names()).containsExactly(name);
        database.read(session -> {
            assertThat(new ProposalOutbox(session).find(CHANGE)).contains(outboxRecord);
            assertThat(new CommittedChangeTable(session).isApplied(far.transaction()))
                    .isTrue();
            assertThat(new CommittedChangeTable(session).sealedBy(far.transaction()))
                    .containsExactly("clinic");
            return null;
        });
    }

    @Test
    void resendsMessagesInSigningOrder() throws Exception {
        for (int i = 20; i > 0; i--) {
            OutboxRecord outboxRecord = new OutboxRecord(change(i), 0, CARD, Bytes.of(new byte[] {(byte) i}));
            run(session -> new ProposalOutbox(session).add(outboxRecord));
        }
        run(session -> new ProposalOutbox(session).remove(change(13)));

        assertThat(database.<List<Byte>>read(session -> new UncommittedSignedMessageRepository(session)
                        .all(card -> 0).stream()
                                .map(message -> new UncommittedSignedMessageRepository(session)
                                        .record(message)
                                        .orElseThrow()
                                        .array()[0])
                                .toList()))
                .startsWith((byte) 20, (byte) 19)
                .hasSize(19)
                .endsWith((byte) 2, (byte) 1);
        assertThat(database.<Boolean>read(session -> new ProposalOutbox(session).isUnconfirmed(change(13))))
                .isFalse();
    }

    @Test
    void entriesSortByTheirBytesAndTheLatestCommittedOneIsCurrent() throws Exception {
        List<String> ids = List.of("B", "a", "10", "a-1", "A", "9", "a.1", "b");
        run(session -> {
            for (int place = 0; place < ids.size(); place++) {
                commit(session, 1, place, ids.get(place));
            }
            commit(session, 2, 0, "a");
        });

        List<EntryVersion> current = database.read(session -> new EntryTable(session).current(CARD));

        assertThat(current).extracting(EntryVersion::id).containsExactly("10", "9", "A", "B", "a", "a-1", "a.1", "b");
        assertThat(current)
                .filteredOn(entry -> entry.id().equals("a"))
                .extracting(EntryVersion::change)
                .containsExactly(change(2));
        assertThat(database.<Optional<EntryVersion>>read(
                        session -> new EntryTable(session).current(CARD, Optional.of("Device"), "b")))
                .map(EntryVersion::position)
                .contains(7);
    }

    @Test
    void laneAdvancesOnlyFromCurrentHead() throws Exception {
        LaneHeadTable.Head genesis = new LaneHeadTable.Head("00".repeat(32), 0, 0);
        LaneHeadTable.Head first = new LaneHeadTable.Head("11".repeat(32), 1, 10);
        run(session -> {
            new LaneHeadTable(session).begin(0, genesis);
            new LaneHeadTable(session).begin(0, first);
        });

        boolean moved = write(session -> new LaneHeadTable(session).advance(0, genesis, first));
        boolean movedAgain = write(session -> new LaneHeadTable(session).advance(0, genesis, first));

        assertThat(moved).isTrue();
        assertThat(movedAgain).isFalse();
        assertThat(database.<Optional<LaneHeadTable.Head>>read(session -> new LaneHeadTable(session).head(0)))
                .contains(first);
    }

    @Test
    void idempotencyKeyIsStoredOnceAndExpires() throws Exception {
        IdempotencyKeyTable.Key key = new IdempotencyKeyTable.Key("clinic", "dr who", "k");
        StoredResult result = new StoredResult("digest", CHANGE, Bytes.of("answer".getBytes(UTF_8)));
        write(session -> putKey(session, key, result, 1_000));

        assertThatThrownBy(() -> write(session -> putKey(session, key, result, 2_000)))
                .hasCauseInstanceOf(DuplicateRequestException.class);
        assertThat(database.<Optional<StoredResult>>read(session -> new IdempotencyKeyTable(session).find(key)))
                .contains(result);
        write(session ->
                putKey(session, new IdempotencyKeyTable.Key("clinic", "dr who", "other"), result, 300_000_000));
        assertThat(database.<Optional<StoredResult>>read(session -> new IdempotencyKeyTable(session).find(key)))
                .isEmpty();
    }

    @Test
    void storesAccessEventsAndViolationsWithOptionalFields() throws Exception {
        AccessEvent event = new AccessEvent(7, new OrganizationId("insurer"), "auditor", CARD, "card");
        AccessEvent withPurpose =
                new AccessEvent(8, new OrganizationId("billing-office"), "b", CARD, "citation", Optional.of("claim"));
        LedgerTransactionPosition position = new LedgerTransactionPosition(1, 5, "cd".repeat(32), 0);
        CommittedChangeTable.StoredViolation whole =
                new CommittedChangeTable.StoredViolation(position, -1, Optional.empty(), "lane");
        CommittedChangeTable.StoredViolation one =
                new CommittedChangeTable.StoredViolation(position, 0, Optional.of(CHANGE), "quorum");
        run(session -> {
            new AuditLogTable(session).add(event);
            new AuditLogTable(session).add(withPurpose);
            Stream.of(whole, one, one)
                    .forEach(violation -> new CommittedChangeTable(session).addViolation(violation, Optional.of(CARD)));
            new CommittedChangeTable(session)
                    .addViolation(
                            new CommittedChangeTable.StoredViolation(position, 1, Optional.empty(), "lane"),
                            Optional.empty());
        });

        assertThat(database.<List<AccessEvent>>read(session -> new AuditLogTable(session).of(CARD)))
                .containsExactly(event, withPurpose);
        assertThat(database.<List<CommittedChangeTable.StoredViolation>>read(
                        session -> new CommittedChangeTable(session).violations(CARD)))
                .containsExactly(whole, one);
    }

    @Test
    void cardsAreCountedByTheirParties() throws Exception {
        Parties two = Parties.of(List.of(new OrganizationId("lab"), new OrganizationId("ward")));
        CardId card = CardId.random();
        write(session -> open(session, CardId.random(), Parties.ALL)
                + open(session, CardId.random(), Parties.ALL)
                + open(session, card, two));

        List<CardTable.PartyCount> groups = database.read(session -> new CardTable(session).countByParties());
        List<CardId> cards = database.read(session -> new CardTable(session).cards(two, 10));

        assertThat(groups)
                .containsExactlyInAnyOrder(new CardTable.PartyCount(Parties.ALL, 2), new CardTable.PartyCount(two, 1));
        assertThat(cards).containsExactly(card);
    }

    @Test
    void proposalUpdatesLastSeenOfAuthor() throws Exception {
        Instant at = Instant.ofEpochMilli(5_000);
        write(session -> session.update(
                "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended)"
                        + " VALUES (1, ?, 'card', 'medical', 'ward', 'pending', 'open', 5000)",
                CHANGE.hex()));

        database.read(session -> {
            OrganizationLastActivityTable lastSeen = new OrganizationLastActivityTable(session);
            assertThat(lastSeen.last(new OrganizationId("ward")))
                    .contains(new OrganizationLastActivityTable.LastSeen(1, at));
            assertThat(lastSeen.last(new OrganizationId("lab"))).isEmpty();
            assertThat(lastSeen.after(0, Instant.EPOCH, at.plusSeconds(1), 10)).containsExactly(CHANGE);
            return assertThat(lastSeen.firstAppendTime()).contains(at);
        });
    }

    private static int open(SqlSession session, CardId card, Parties parties) {
        return session.update(
                "INSERT INTO cards (card, change_id, parties) VALUES (?, ?, ?)",
                card.value(),
                CHANGE.hex(),
                JsonColumnCodec.bytes(parties));
    }

    public static int put(SqlSession session, String name) {
        return session.update("INSERT INTO meta (name, value) VALUES (?, '')", name);
    }

    public final List<String> names() {
        return database.read(StoreContract::names);
    }

    private static List<String> names(SqlSession session) {
        return session.list("SELECT name FROM meta WHERE name LIKE 'n%' ORDER BY name", row -> row.getString(1));
    }

    private static int count(SqlSession session) {
        return session.one("SELECT COUNT(*) FROM meta WHERE name LIKE 'n%'", row -> row.getInt(1))
                .orElseThrow();
    }

    private static Void commit(SqlSession session, int change, int place, String id) {
        session.update(
                "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended, made_here)"
                        + " VALUES (?, ?, '', '', '', '', '', 0, 1) ON CONFLICT DO NOTHING",
                change,
                change(change).hex());
        session.update(
                "INSERT INTO entries VALUES (?, ?, ?, 'medical', 'Device', ?, 'x', 1)",
                change,
                place,
                CARD.value(),
                id);
        new EntryTable(session)
                .commit(CARD, change(change), List.of(new EntryTable.EntryKey(place, Section.MEDICAL, "Device", id)));
        return null;
    }

    private static Void putKey(SqlSession session, IdempotencyKeyTable.Key key, StoredResult result, long now) {
        new IdempotencyKeyTable(session).put(key, result, any -> true, now);
        return null;
    }

    @Test
    void orphanFileIsDueOnlyAfterRetentionTime() throws Exception {
        Digest file = Digest.of(new byte[1]);
        run(session -> {
            new FileDeletionCandidateTable(session).add(file, Instant.ofEpochMilli(100));
            new AttachmentTable(session).release(Instant.ofEpochMilli(100));
            assertThat(new AttachmentTable(session).dueForFetch(Instant.ofEpochMilli(100), true, 1))
                    .isEmpty();
            assertThat(new FileDeletionCandidateTable(session).due(Instant.ofEpochMilli(99)))
                    .isEmpty();
            assertThat(new FileDeletionCandidateTable(session).due(Instant.ofEpochMilli(101)))
                    .containsExactly(file);
        });
    }
}

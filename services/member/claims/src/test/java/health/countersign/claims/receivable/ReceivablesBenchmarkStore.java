package health.countersign.claims.receivable;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.claims.account.BillingReport;
import health.countersign.claims.account.BillingTestBase;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Parties;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.restriction.ClaimTestBase;
import health.countersign.member.restriction.RestrictionTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.content.Content;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.receivable.StaleReceivableTable;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A billing office's store for {@link ReceivablesBenchmark}. The claims of 100 patients are signed and committed as
 * usual. SQL then copies these cards, because signing 100,000 claims would take too long.
 */
public final class ReceivablesBenchmarkStore implements AutoCloseable {
    static final int CLAIMS_PER_COPY = 1000;

    private static final String OFFICE = ClaimTestBase.OFFICE;
    private static final String INSURER = RestrictionTestBase.INSURER;
    private static final int CLAIMS_PER_CARD = 10;

    /** The tables that the reports read. */
    private static final List<String> TABLES = List.of("cards", "proposals", "changes", "entries", "resources");

    private final InMemoryConsortium consortium;
    private final InMemoryConsortium.MemberNode office;

    /** Creates an empty store. The other members of the consortium use SQLite. */
    public ReceivablesBenchmarkStore(Path directory, ReadModelDatabaseSettings settings) throws Exception {
        consortium = new InMemoryConsortium(
                directory,
                id -> id.value().equals(OFFICE)
                        ? settings
                        : assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
        office = consortium.member(OFFICE);
    }

    /** Stores the given number of claims, which must be a multiple of {@link #CLAIMS_PER_COPY}. */
    void fill(int claims) {
        List<Object> cards = new ArrayList<>();
        for (int first = 0; first < CLAIMS_PER_COPY; first += CLAIMS_PER_CARD) {
            cards.add(addPatient(first, CLAIMS_PER_CARD).value());
        }
        for (int copy = 1; copy < claims / CLAIMS_PER_COPY; copy++) {
            int number = copy;
            office.run(session -> TABLES.forEach(table -> session.update(
                    copySql(session, table, number) + " WHERE card IN (?" + ", ?".repeat(cards.size() - 1) + ")",
                    cards.toArray())));
        }
    }

    /** Commits a card with claims. The number of a claim determines its date and its outcome. */
    CardId addPatient(int firstNumber, int claims) {
        CardId card = CardId.random();
        Parties parties = RestrictionTestBase.parties(RestrictionTestBase.A, RestrictionTestBase.B, OFFICE, INSURER);
        commit(RestrictionTestBase.A, InMemoryConsortium.opening(card, parties, InMemoryConsortium.patient()));
        for (int from = firstNumber; from < firstNumber + claims; from += CLAIMS_PER_CARD) {
            int[] numbers = IntStream.range(from, from + CLAIMS_PER_CARD).toArray();
            commit(OFFICE, card, IntStream.of(numbers).mapToObj(ReceivablesBenchmarkStore::claim));
            commit(
                    INSURER,
                    card,
                    IntStream.of(numbers)
                            .filter(number -> number % 10 != 0)
                            .mapToObj(number -> BillingTestBase.response("c" + number, payment(number))));
            commit(
                    OFFICE,
                    card,
                    IntStream.of(numbers)
                            .filter(number -> number % 100 == 1)
                            .mapToObj(ReceivablesBenchmarkStore::appeal));
        }
        return card;
    }

    /** Commits a card with one visit, whose sessions each have a primary and a secondary claim, and their responses. */
    public CardId addRecurringCare(int sessions) {
        CardId card = addPatient(0, 0);
        for (int from = 0; from < sessions; from += CLAIMS_PER_CARD) {
            for (int rank : List.of(1, 2)) {
                int[] days = IntStream.range(from, from + CLAIMS_PER_CARD).toArray();
                commit(OFFICE, card, IntStream.of(days).mapToObj(day -> sessionClaim(day, rank)));
                commit(
                        INSURER,
                        card,
                        IntStream.of(days).mapToObj(day -> BillingTestBase.response(rank + "-" + day, 50)));
            }
        }
        return card;
    }

    private static Content.Entry sessionClaim(int day, int rank) {
        return BillingTestBase.bill(
                rank + "-" + day,
                INSURER,
                "'insurance':[{'sequence':%d,'focal':true}]".formatted(rank),
                "'item':[{'encounter':[{'reference':'Encounter/v1'}],'productOrService':{'text':'Dialysis'}",
                "'servicedDate':'%s'}]".formatted(BillingTestBase.TODAY.minusDays(day)));
    }

    /** Marks a card for the index, as each of its changes does. */
    CardId mark(CardId card) {
        office.run(session -> new StaleReceivableTable(session).mark(card));
        return card;
    }

    private static Content.Entry claim(int number) {
        return BillingTestBase.bill(
                "c" + number, INSURER, "'created':'%s'".formatted(BillingTestBase.TODAY.minusDays(number % 61)));
    }

    /** Of 100 claims, 2 are denied, 3 are underpaid and 1 is overpaid. */
    private static int payment(int number) {
        return switch (number % 100) {
            case 1, 51 -> 0;
            case 12, 42, 72 -> 60;
            case 23 -> 120;
            default -> 100;
        };
    }

    private static Content.Entry appeal(int number) {
        return ClaimTestBase.entry(
                "PaymentReconciliation",
                "appeal-" + number,
                "'status':'active','detail':[{'request':{'reference':'Claim/c%d'}".formatted(number),
                "'response':{'reference':'ClaimResponse/to-c%d'}".formatted(number),
                "'type':{'coding':[{'system':'https://countersign.health/posting-types','code':'appeal'}]}}]");
    }

    private void commit(String author, CardId card, Stream<Content.Entry> entries) {
        Content.Entry[] all = entries.toArray(Content.Entry[]::new);
        if (all.length > 0) {
            commit(author, InMemoryConsortium.change(card, all));
        }
    }

    private void commit(String author, Submission submission) {
        ProposalSubmitted change = consortium.member(author).signUnresolved(submission);
        Set<String> members = Set.copyOf(List.of(author, OFFICE, INSURER));
        members.forEach(member -> consortium.member(member).receive(change));
        consortium.commit(change, members);
    }

    /** Returns a statement that copies rows, and gives them ids that are unique to the copy. */
    private static String copySql(SqlSession session, String table, int copy) {
        List<String> columns = session.one("SELECT * FROM " + table + " LIMIT 1", row -> {
                    List<String> names = new ArrayList<>();
                    for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                        names.add(row.getMetaData().getColumnName(column));
                    }
                    return names;
                })
                .orElseThrow();
        Stream<String> values = columns.stream().map(column -> switch (column) {
            case "card", "change_id", "everywhere" ->
                "substr(%s, 1, 4) || '%04x' || substr(%s, 9)".formatted(column, copy, column);
            case "name" -> "name || '-" + copy + "'";
            case "ord" -> "ord + " + copy * 1_000L;
            default -> column;
        });
        return "INSERT INTO %s (%s) SELECT %s FROM %s"
                .formatted(table, String.join(", ", columns), values.collect(Collectors.joining(", ")), table);
    }

    /** Builds the index as after an upgrade, but without the pauses between the runs of the task. */
    void buildIndex(Vertx vertx) {
        ReceivableIndexRefresher refresher = new ReceivableIndexRefresher(
                office.self(), new StoreExecutor(vertx, OFFICE, office.database()), InstantSource.system());
        do {
            refresher.run().await();
        } while (!office.read(session -> new StaleReceivableTable(session).pending(1))
                .isEmpty());
    }

    public <T> T query(Function<BillingReport, T> query) {
        return office.read(session ->
                query.apply(new BillingReport(office.self(), office.staffAccess(session), BillingTestBase.TODAY)));
    }

    @Override
    public void close() {
        consortium.close();
    }
}

package health.countersign.claims.receivable;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.account.Account;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.claims.account.BillingReport;
import health.countersign.claims.account.BillingTestBase;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.receivable.StaleReceivableTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the index that is updated account by account with a computation of the whole patient. */
@Tag("campaign")
class IncrementalIndexTest extends BillingTestBase {
    private static final List<String> READERS = List.of(OFFICE, INSURER, SECOND);
    private static final int STEPS_PER_PHASE = 12;
    private static final int BATCH_SIZE = 3;

    private final List<CardId> cards = new ArrayList<>();
    private int partialUpdates;

    @Test
    void partialUpdatesEqualAFullComputation() {
        // The scenario has responses without a claim, which only a ledger from before relationships can have.
        consortium.useRelationships(false);
        Random random = new Random(Long.getLong("seed", 1));
        RandomBillingScenario scenario = new RandomBillingScenario(random, List.of(INSURER, SECOND), cards);
        open(A, B, OFFICE, INSURER, SECOND);
        cards.add(card);
        List<Runnable> events = List.of(
                this::addLinkedCard,
                () -> commit(INSURER, entry("Coverage", "plan", "'status':'active'")),
                this::pauseAndResume,
                () -> decide(SamePatientDecision.DIFFERENT),
                () -> decide(SamePatientDecision.SAME),
                () -> ErasureFixture.erase(consortium, INSURER, cards.getLast(), Section.INSURANCE));

        play(random, scenario);
        for (Runnable event : events) {
            event.run();
            play(random, scenario);
        }

        assertThat(partialUpdates).isGreaterThan(50);
    }

    @Test
    void erasureDeletesTheKeysOfItsEntriesFromLinkedCards() {
        open(A, B, OFFICE, INSURER);
        commit(OFFICE, bill("c1", INSURER));
        openLinked(A, B, OFFICE, INSURER);
        refresh(OFFICE);
        List<String> keysOfClaim = rows(OFFICE, "SELECT card || hash FROM account_keys ORDER BY 1");
        commit(INSURER, response("c1", 100));
        refresh(OFFICE);
        assertThat(rows(OFFICE, "SELECT hash FROM account_keys")).hasSizeGreaterThan(keysOfClaim.size());

        ErasureFixture.erase(consortium, INSURER, card, Section.INSURANCE);

        assertThat(rows(OFFICE, "SELECT card || hash FROM account_keys ORDER BY 1"))
                .isEqualTo(keysOfClaim);
    }

    @Test
    void markOfAnEarlierReleaseHasTheWholeCardComputed() {
        open(A, B, OFFICE, INSURER);
        cards.add(card);
        commit(OFFICE, bill("c1", INSURER));
        refresh(OFFICE);
        commit(INSURER, response("c1", 0));
        member(OFFICE).run(session -> {
            session.update("DELETE FROM stale_receivable_changes");
            session.update("UPDATE stale_receivable_cards SET token = 7");
        });
        commit(OFFICE, bill("c2", INSURER));

        refreshAndCompare(OFFICE);

        assertThat(partialUpdates).isZero();
    }

    private void play(Random random, RandomBillingScenario scenario) {
        for (int step = 0; step < STEPS_PER_PHASE; step++) {
            card = cards.get(random.nextInt(cards.size()));
            String payer = scenario.payer();
            // A small batch is computed before the write, and stored after it.
            IndexDriver racing = new IndexDriver(member(READERS.get(random.nextInt(READERS.size()))));
            List<ReceivableIndex.Update> batch = racing.compute(1);
            switch (random.nextInt(6)) {
                case 0, 1, 2 -> commit(OFFICE, scenario.claim());
                case 3, 4 -> commit(payer, scenario.response(payer));
                default -> commit(payer, scenario.payment(payer));
            }
            racing.store(batch);
            READERS.stream().filter(reader -> random.nextInt(3) > 0).forEach(this::refreshAndCompare);
        }
    }

    private void addLinkedCard() {
        openLinked(A, B, OFFICE, INSURER, SECOND);
        cards.add(card);
    }

    private void pauseAndResume() {
        for (String status : List.of("active", "inactive")) {
            write(A, RestrictionFixtures.optOut(status));
            READERS.forEach(this::refreshAndCompare);
        }
    }

    private void decide(SamePatientDecision decision) {
        member(B)
                .read(session -> new SamePatientDecisionPlanner(member(B).self(), session)
                        .decide(cards.getFirst(), cards.getLast(), decision))
                .forEach(change -> consortium.write(B, change));
    }

    private void refreshAndCompare(String reader) {
        refresh(reader);
        cards.forEach(new IndexDriver(member(reader))::assertEqualsFullComputation);
    }

    private void refresh(String reader) {
        IndexDriver driver = new IndexDriver(member(reader));
        for (StaleReceivableTable.Mark mark : driver.marks()) {
            if (mark.isPartial()) {
                partialUpdates++;
                compareAccounts(reader, mark.card());
            }
        }
        driver.finish(BATCH_SIZE);
    }

    /** The lists are coarse, so the postings and amounts of the changed accounts are compared too. */
    private void compareAccounts(String reader, CardId marked) {
        List<Account> changed = query(reader, report -> {
            SqlSession session = report.access().session();
            StaleReceivableTable stale = new StaleReceivableTable(session);
            Set<CardId> linked = new LinkedCardFinder(session).of(marked);
            AccountCollector accounts =
                    new AccountCollector(report.self().epoch(), new ResourceRepository(session), marked);
            accounts.add(stale.queuedChanges(marked, Integer.MAX_VALUE).stream()
                    .flatMap(change -> stale.entriesOf(change, ClaimIndex.TYPES).stream())
                    .filter(entry -> linked.contains(entry.card()))
                    .toList());
            return PatientClaims.ofAccounts(
                            report.self(), report.access().limitedToAccounts(accounts.entries()), accounts.entries())
                    .book()
                    .accounts();
        });
        assertThat(changed)
                .isSubsetOf(this.<List<Account>>query(
                        reader, report -> load(report, marked).book().accounts()));
    }

    private static PatientClaims load(BillingReport report, CardId card) {
        return PatientClaims.forReports(report.self(), report.access(), card);
    }

    private List<String> rows(String reader, String sql, Object... arguments) {
        return member(reader).read(session -> session.list(sql, row -> row.getString(1), arguments));
    }
}

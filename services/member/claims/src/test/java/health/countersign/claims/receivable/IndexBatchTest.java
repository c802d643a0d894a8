package health.countersign.claims.receivable;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.claims.authorization.AuthorizationReportTestBase;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.content.Content;
import health.countersign.store.receivable.StaleReceivableTable;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the index keeps its progress while a card changes, and computes only the affected accounts. */
@Tag("campaign")
class IndexBatchTest extends AuthorizationReportTestBase {
    private static final int ALL = ReceivableIndexRefresher.BATCH_SIZE;
    private static final String MRI = "'item':[{'sequence':1,'servicedDate':'%s','productOrService':"
            + "{'coding':[{'system':'http://www.ama-assn.org/go/cpt','code':'72148'}]}}]";

    private IndexDriver office;

    @BeforeEach
    void indexOneClaim() {
        open(A, B, OFFICE, INSURER);
        commit(OFFICE, bill("first", INSURER));
        office = new IndexDriver(member(OFFICE));
        office.finish(ALL);
    }

    @Test
    void batchIsKeptAlthoughTheCardHasChangedAgain() {
        commit(OFFICE, bill("c1", INSURER));
        commit(OFFICE, bill("c2", INSURER));
        List<ReceivableIndex.Update> batch = office.compute(ALL);
        commit(INSURER, response("c1", 100));

        assertThat(office.store(batch)).isTrue();

        assertThat(computedClaims(office)).containsExactly("c1");
        office.assertEqualsFullComputation(card);
    }

    @Test
    void batchIsDiscardedIfAllAccountsAreMarkedOrAnotherReplicaWasFaster() {
        commit(OFFICE, bill("c1", INSURER));
        List<ReceivableIndex.Update> slow = office.compute(ALL);
        commit(INSURER, response("c1", 100));
        office.finish(ALL);
        commit(OFFICE, bill("c2", INSURER));
        assertThat(office.store(slow)).isFalse();

        List<ReceivableIndex.Update> beforeCoverage = office.compute(ALL);
        commit(INSURER, entry("Coverage", "plan", "'status':'active'"));
        assertThat(office.store(office.compute(ALL))).isTrue();
        assertThat(office.store(beforeCoverage)).isFalse();

        office.finish(ALL);
        office.assertEqualsFullComputation(card);
    }

    @Test
    void changeThatIsQueuedAgainDuringItsBatchStaysQueued() {
        ChangeId change = commitAll(List.of(bill("c1", INSURER)));
        List<ReceivableIndex.Update> batch = office.compute(ALL);
        member(OFFICE).run(session -> new StaleReceivableTable(session).markPartial(card, change));

        office.store(batch);

        assertThat(computedClaims(office)).containsExactly("c1");
    }

    @Test
    void wholeCardIsComputedInBoundedBatches() {
        IntStream.range(0, 8).forEach(number -> commit(OFFICE, bill("c" + number, INSURER)));
        commit(INSURER, entry("Coverage", "plan", "'status':'active'"));
        office.store(office.compute(2));

        List<ReceivableIndex.Update> batch = office.compute(2);
        office.store(batch);

        assertThat(rowsOf(batch).listings()).containsOnlyKeys("first", "c0");
        assertThat(office.marks()).hasSize(1);
        office.finish(2);
        office.assertEqualsFullComputation(card);
    }

    @Test
    void refresherIndexesFullBatchesWhileAnImportContinues() {
        Vertx vertx = Vertx.vertx();
        try {
            ReceivableIndexRefresher refresher = new ReceivableIndexRefresher(
                    member(OFFICE).self(),
                    new StoreExecutor(vertx, OFFICE, member(OFFICE).database()),
                    InstantSource.system());
            open(A, B, OFFICE, INSURER);
            for (int first = 0; first <= ALL; first += 125) {
                commitAll(IntStream.range(first, first + 125)
                        .mapToObj(number -> bill("c" + number, INSURER))
                        .toList());
                refresher.run().await();
            }
        } finally {
            vertx.close().await();
        }

        assertThat(computedClaims(office)).hasSize(125);
        office.assertEqualsFullComputation(card);
    }

    @Test
    void refresherRestartsACardOnlyOnceWhileAllCardsAreMarkedAgainAndAgain() {
        List<Boolean> restarted = new ArrayList<>();
        Vertx vertx = Vertx.vertx();
        try {
            ReceivableIndexRefresher refresher = new ReceivableIndexRefresher(
                    member(OFFICE).self(),
                    new StoreExecutor(vertx, OFFICE, member(OFFICE).database()),
                    InstantSource.system());
            open(A, B, OFFICE, INSURER);
            commit(OFFICE, bill("c1", INSURER));
            for (int run = 0; run < 4; run++) {
                member(OFFICE).run(session -> new StaleReceivableTable(session).markAll());
                refresher.run().await();
                restarted.add(office.marks().stream().anyMatch(StaleReceivableTable.Mark::isPartial));
            }
        } finally {
            vertx.close().await();
        }

        assertThat(restarted).containsExactly(false, true, false, false);
    }

    @Test
    void authorizationJoinsOnlyTheBillsThatCanUseIt() {
        commit(OFFICE, bill("unnumbered", INSURER, MRI.formatted("2026-03-02")));
        requestMri(A, "q1", 0);
        decide("q1", "A1", 5);
        office.finish(ALL);

        commit(OFFICE, bill("other", INSURER));
        assertThat(computedClaims(office)).containsExactly("other");

        billMri("numbered", "2026-03-03");
        assertThat(computedClaims(office)).containsExactlyInAnyOrder("q1", "unnumbered", "numbered");
        assertThat(office.rows(card)).anyMatch(row -> row.startsWith("exceeded "));

        commit(OFFICE, bill("unnumbered", INSURER));
        office.finish(ALL);
        assertThat(office.rows(card)).noneMatch(row -> row.startsWith("exceeded "));
        office.assertEqualsFullComputation(card);
    }

    @Test
    void authorizationIsIndexedIfEachOfItsEntriesIsInAnotherBatch() {
        billMri("early", "2026-03-02");
        requestMri(A, "q1", 0);
        decide("q1", "A1", 5);
        billMri("late", "2026-03-03");
        denyAsUnauthorized("early");

        office.finish(1);

        assertThat(office.rows(card))
                .anyMatch(row -> row.startsWith("exceeded "))
                .anyMatch(row -> row.startsWith("ignored "));
        office.assertEqualsFullComputation(card);
    }

    @Test
    void authorizationFollowsTheBillThatShowsWhichPlanPaysFirst() {
        writeProfile(OFFICE, accepted(INSURER, "alias", "Basic"));
        requestMri(A, "q1", 0);
        decide("q1", "A1", 5);
        String plans = "'insurance':[{'sequence':2,'focal':true},{'sequence':1,'coverage':{'display':'Basic'}}]";
        commit(OFFICE, bill("secondary", INSURER, plans, MRI.formatted("2026-03-02")));
        billMri("numbered", "2026-03-03");
        office.finish(ALL);
        assertThat(office.rows(card)).anyMatch(row -> row.startsWith("exceeded "));

        commit(OFFICE, entry("Claim", "primary", "'insurer':{'display':'Basic'}"));
        office.finish(ALL);

        assertThat(office.rows(card)).noneMatch(row -> row.startsWith("exceeded "));
        office.assertEqualsFullComputation(card);
    }

    @Test
    void lockedCardIsComputedByAccountAndFollowsALateVisit() {
        consortium.useRelationships(false);
        commit(OFFICE, bill("c1", INSURER, "'item':[{'encounter':[{'reference':'Encounter/v1'}]}]"));
        ProposalSubmitted visit = member(A)
                .signUnresolved(update(
                        A, InMemoryConsortium.entry("Encounter", "v1", "\"subject\":{\"reference\":\"Patient/p1\"}")));
        consortium.deliver(visit);
        write(A, RestrictionFixtures.optOut("active"));
        IndexDriver hospital = new IndexDriver(member(A));
        office.finish(ALL);
        hospital.finish(ALL);
        assertThat(hospital.rows(card)).isEmpty();

        commit(INSURER, response("first", 100));
        assertThat(computedClaims(office)).containsExactly("first");
        office.assertEqualsFullComputation(card);

        hospital.finish(ALL);
        consortium.commit(visit);
        assertThat(computedClaims(hospital)).containsExactly("c1");
        assertThat(hospital.rows(card)).anyMatch(row -> row.startsWith("c1 open"));
        hospital.assertEqualsFullComputation(card);
    }

    /** Takes the only remaining step, and returns the claims that it has computed. */
    private static List<String> computedClaims(IndexDriver driver) {
        List<ReceivableIndex.Update> batch = driver.compute(ALL);
        assertThat(driver.store(batch)).isTrue();
        assertThat(driver.marks()).isEmpty();
        return List.copyOf(rowsOf(batch).listings().keySet());
    }

    private static IndexRows rowsOf(List<ReceivableIndex.Update> updates) {
        assertThat(updates).hasSize(1);
        return ((ReceivableIndex.Batch) updates.getFirst().step()).rows();
    }

    private ChangeId commitAll(List<Content.Entry> claims) {
        ProposalSubmitted change =
                member(OFFICE).signUnresolved(InMemoryConsortium.change(card, claims.toArray(Content.Entry[]::new)));
        consortium.deliver(change);
        consortium.commit(change);
        return change.proposal().id();
    }
}

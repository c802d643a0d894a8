package health.countersign.claims.receivable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.account.BillingTestBase;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.claims.report.ReportPage;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.receivable.ReceivableIndexTable;
import health.countersign.store.receivable.StaleReceivableTable;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the lists of receivables have the same rows with their index as without it. */
@Tag("campaign")
class ReceivableIndexTest extends BillingTestBase {
    private final Vertx vertx = Vertx.vertx();

    /** The organization whose lists are checked. */
    private String reader = OFFICE;

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void indexSelectsOnlyTheCardsOfAListAndItsFilters() {
        open(A, B, OFFICE, INSURER, SECOND);
        CardId denied = card;
        commit(OFFICE, bill("c1", INSURER, "'created':'2026-01-01'"));
        commit(INSURER, response("c1", 0));
        open(A, B, OFFICE, INSURER, SECOND);
        commit(B, bill("c2", SECOND, "'created':'2026-02-20'"));
        checkBeforeAndAfterRefresh();

        assertThat(indexed("denied", "", "", Optional.empty())).containsExactly(denied);
        assertThat(indexed("overpaid", "", "", Optional.empty())).isEmpty();
        assertThat(indexed("open", B, "", Optional.empty())).containsExactly(card);
        assertThat(indexed("open", "", INSURER, Optional.empty())).containsExactly(denied);
        assertThat(indexed("open", B, INSURER, Optional.empty())).isEmpty();
        assertThat(indexed("overdue", "", "", Optional.of(LocalDate.of(2026, 2, 20))))
                .containsExactly(denied);
        assertThat(indexed("overdue", "", "", Optional.of(LocalDate.of(2026, 2, 21))))
                .hasSize(2);
    }

    @Test
    void followsResponsesLinksAndErasures() {
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        commit(OFFICE, bill("c1", INSURER));
        checkBeforeAndAfterRefresh();
        openLinked(A, B, OFFICE, INSURER);
        checkBeforeAndAfterRefresh();

        commit(INSURER, response("c1", 120));
        checkBeforeAndAfterRefresh();
        assertThat(indexed("overpaid", "", "", Optional.empty())).containsExactly(first);

        decide(first, SamePatientDecision.DIFFERENT);
        decide(first, SamePatientDecision.SAME);

        ErasureFixture.erase(consortium, INSURER, card, Section.INSURANCE);
        checkBeforeAndAfterRefresh();
        assertThat(indexed("unanswered", "", "", Optional.empty())).containsExactly(first);

        ErasureFixture.erase(consortium, OFFICE, first, Section.BILLING);
        assertThat(indexed("all", "", "", Optional.empty())).isEmpty();
        checkBeforeAndAfterRefresh();
    }

    @Test
    void followsLocksAndLateKeys() {
        consortium.useRelationships(false);
        reader = CLINIC;
        open(A, B, INSURER, OFFICE);
        commit(B, bill("c1", INSURER));
        commit(INSURER, response("c1", 0));
        write(A, handover(A, true, A, B, CLINIC, INSURER, OFFICE));
        checkBeforeAndAfterRefresh();

        exchangeKeys();
        checkBeforeAndAfterRefresh();
        assertThat(indexed("denied", "", "", Optional.empty())).containsExactly(card);

        write(A, RestrictionFixtures.optOut("active"));
        checkBeforeAndAfterRefresh();
        assertThat(indexed("denied", "", "", Optional.empty())).isEmpty();

        write(A, RestrictionFixtures.optOut("inactive"));
        checkBeforeAndAfterRefresh();
        assertThat(indexed("denied", "", "", Optional.empty())).containsExactly(card);
    }

    @Test
    void paidClaimIsOpenAgainWhileTheCardOfItsPaymentIsUnlinked() {
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        commit(OFFICE, bill("c1", INSURER));
        openLinked(A, B, OFFICE, INSURER);
        commit(INSURER, response("c1", 100));
        refresh();

        decide(first, SamePatientDecision.DIFFERENT);
        assertThat(indexed("open", "", "", Optional.empty())).containsExactly(first);

        decide(first, SamePatientDecision.SAME);
        assertThat(indexed("open", "", "", Optional.empty())).isEmpty();
    }

    @Test
    void followsAPartyThatLeavesReadsByConsentAndReturns() {
        consortium.amendPolicy(Section.INSURANCE, "any(role:medical)");
        open(A, B, OFFICE, INSURER);
        commit(B, bill("c1", INSURER));
        commit(B, bill("c2", INSURER));
        write(A, handover(A, false, A, B, INSURER));
        commit(INSURER, response("c1", 0));
        checkBeforeAndAfterRefresh();

        for (String status : List.of("active", "inactive")) {
            write(A, InMemoryConsortium.consent(status, OFFICE));
            exchangeKeys();
            refresh();
            checkLists();
            assertThat(allPages(new ReceivableQuery(ReceivableList.DENIED, 30, Optional.empty(), Optional.empty())))
                    .hasSize(1);
        }

        commit(INSURER, response("c2", 120));
        write(A, handover(A, true, A, B, OFFICE, INSURER));
        checkBeforeAndAfterRefresh();
        exchangeKeys();
        checkBeforeAndAfterRefresh();
        assertThat(indexed("overpaid", "", "", Optional.empty())).containsExactly(card);
    }

    @Test
    void cardIsNotIndexedWhileAnImportKeepsChangingIt() {
        open(A, B, OFFICE, INSURER);
        ReceivableIndexRefresher refresher = refresher();

        for (String claim : List.of("c1", "c2", "c3")) {
            commit(OFFICE, bill(claim, INSURER));
            refresher.run().await();
            assertThat(indexed("all", "", "", Optional.empty())).isEmpty();
        }
        refresher.run().await();

        assertThat(indexed("all", "", "", Optional.empty())).containsExactly(card);
    }

    @Test
    void cardWithARestrictionThatWillEndIsAlwaysExamined() {
        open(A, B, OFFICE, INSURER);
        commit(B, bill("c1", INSURER));
        String until = "\"type\":\"deny\",\"period\":{\"end\":\"2999-01-01\"}";
        write(A, RestrictionFixtures.consent("opt-out", "active", "OPTOUT", until));

        refresh();

        assertThat(markedCards()).containsExactly(card);
    }

    @Test
    void fillsTheIndexOfAnUpgradedStoreAndFindsEntriesThatWereStoredWithoutAMark() {
        open(A, B, OFFICE, INSURER);
        commit(OFFICE, bill("c1", INSURER));
        member(reader).run(session -> session.update("DELETE FROM stale_receivable_cards"));
        checkBeforeAndAfterRefresh();
        assertThat(indexed("unanswered", "", "", Optional.empty())).containsExactly(card);

        commit(INSURER, response("c1", 0));
        member(reader).run(session -> {
            session.update("DELETE FROM stale_receivable_cards");
            session.update("UPDATE resources SET tracked = 0 WHERE type = 'ClaimResponse'");
            new StaleReceivableTable(session).markUntrackedChanges();
        });
        checkBeforeAndAfterRefresh();
        assertThat(indexed("denied", "", "", Optional.empty())).containsExactly(card);
    }

    @Test
    void markSurvivesARefreshThatBeganBeforeTheLastWrite() {
        open(A, B, OFFICE, INSURER);
        commit(OFFICE, bill("c1", INSURER));
        StaleReceivableTable.Mark earlier = member(reader)
                .read(session -> new StaleReceivableTable(session).pending(1))
                .get(0);

        commit(INSURER, response("c1", 0));

        assertThat(member(reader).<Boolean>write(session -> new StaleReceivableTable(session).remove(earlier)))
                .isFalse();
        assertThat(markedCards()).containsExactly(card);
    }

    @Test
    void pagesThroughMoreOverdueCardsThanAreSortedInMemory() {
        List<CardId> cards = Stream.generate(CardId::random).limit(600).sorted().toList();
        member(reader).run(session -> {
            for (int day = 0; day < cards.size(); day++) {
                LocalDate date = TODAY.plusDays(day % 2 == 0 || day < 400 ? -1 : 1);
                new ReceivableIndexTable(session)
                        .put(
                                cards.get(day),
                                List.of(new ReceivableIndexTable.Listing("overdue", B, "", Optional.of(date))));
            }
        });
        ReceivableIndexTable.Query query = new ReceivableIndexTable.Query("overdue", B, "", Optional.of(TODAY));

        assertThat(member(reader)
                        .<List<CardId>>read(session ->
                                new ReceivableIndexTable(session).find(query, Optional.of(cards.get(398)), 3)))
                .containsExactly(cards.get(399), cards.get(400), cards.get(402));
    }

    private void checkBeforeAndAfterRefresh() {
        checkLists();
        refresh();
        assertThat(markedCards()).isEmpty();
        checkLists();
    }

    private void checkLists() {
        for (ReceivableList list : ReceivableList.values()) {
            for (Optional<OrganizationId> author :
                    List.of(Optional.<OrganizationId>empty(), Optional.of(new OrganizationId(B)))) {
                ReceivableQuery query = new ReceivableQuery(list, 30, author, Optional.empty());
                List<ObjectNode> expected = query(
                        reader,
                        report -> new ResourceRepository(report.access().session())
                                .cardsWithClaims(Optional.empty(), 100).stream()
                                        .flatMap(each -> query.rows(report, each).stream())
                                        .toList());
                assertThat(allPages(query)).as("%s", query).isEqualTo(expected);
            }
        }
    }

    private List<ObjectNode> allPages(ReceivableQuery query) {
        List<ObjectNode> rows = new ArrayList<>();
        Optional<CardId> next = Optional.empty();
        do {
            Optional<CardId> after = next;
            ReportPage page = query(reader, report -> query.page(report, after, 1));
            assertThat(page.rows().isEmpty() && after.isPresent())
                    .as("whether a later page is empty")
                    .isFalse();
            rows.addAll(page.rows());
            next = page.next();
        } while (next.isPresent());
        return rows;
    }

    private void decide(CardId other, SamePatientDecision decision) {
        for (Submission change : member(B)
                .read(session ->
                        new SamePatientDecisionPlanner(member(B).self(), session).decide(card, other, decision))) {
            consortium.write(B, change);
            checkBeforeAndAfterRefresh();
        }
    }

    private void refresh() {
        ReceivableIndexRefresher refresher = refresher();
        refresher.run().await();
        refresher.run().await();
    }

    private ReceivableIndexRefresher refresher() {
        InMemoryConsortium.MemberNode node = member(reader);
        return new ReceivableIndexRefresher(
                node.self(), new StoreExecutor(vertx, reader, node.database()), InstantSource.system());
    }

    private List<CardId> markedCards() {
        return member(reader).read(session -> new StaleReceivableTable(session).cards(Optional.empty(), 100));
    }

    private List<CardId> indexed(String list, String author, String payer, Optional<LocalDate> before) {
        ReceivableIndexTable.Query query = new ReceivableIndexTable.Query(list, author, payer, before);
        return member(reader).read(session -> new ReceivableIndexTable(session).find(query, Optional.empty(), 100));
    }
}

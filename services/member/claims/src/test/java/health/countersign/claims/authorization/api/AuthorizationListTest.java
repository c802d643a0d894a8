package health.countersign.claims.authorization.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.authorization.AuthorizationList;
import health.countersign.claims.authorization.AuthorizationPosition;
import health.countersign.claims.authorization.AuthorizationQuery;
import health.countersign.claims.authorization.AuthorizationReportTestBase;
import health.countersign.claims.authorization.AuthorizationStatistics;
import health.countersign.claims.receivable.ReceivableIndexRefresher;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.receivable.AuthorizationIndexTable;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the lists of prior authorizations, both before and after their cards are indexed. */
@Tag("campaign")
class AuthorizationListTest extends AuthorizationReportTestBase {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void queueIsInDeadlineOrderAcrossPagesAndCards() {
        open(A, B, OFFICE, INSURER);
        requestMri(A, "last", 30);
        requestMri(A, "tie1", 10);
        requestMri(A, "tie2", 10);
        assertList(AuthorizationList.OPEN, "tie1", "tie2", "last");
        open(A, B, OFFICE, INSURER);
        requestMri(B, "between", 20);
        requestMri(B, "urgent", 40, URGENT);
        requestMri(A, "denied", 0);
        decide("denied", "A3", 5);

        assertList(AuthorizationList.OPEN, "urgent", "tie1", "tie2", "between", "last");
        assertList(AuthorizationList.DENIED, "denied");
        assertList(AuthorizationList.OVERDUE);
        now = now.plus(Duration.ofDays(7)).plusSeconds(15);
        assertList(AuthorizationList.OVERDUE, "urgent", "tie1", "tie2");
        assertThat(allPages(filtered(B, INSURER, 2026))).containsExactly("urgent", "between");
        assertThat(allPages(filtered(B, SECOND, 2026))).isEmpty();
        assertThat(allPages(filtered(B, INSURER, 2025))).isEmpty();
    }

    @Test
    void requestBelongsToTheYearOfItsRequestAndBecomesOverdueInTheNext() {
        open(A, B, OFFICE, INSURER);
        Instant newYear = Instant.parse("2027-01-01T00:00:00Z");
        requestMri(A, "december", moveTo(newYear.minusSeconds(1)));
        requestMri(A, "decided", moveTo(newYear.minusSeconds(1)));
        requestMri(A, "january", moveTo(newYear));
        decide("decided", "A1", moveTo(newYear.plusSeconds(59)));

        moveTo(newYear.plus(Duration.ofDays(7)).minusSeconds(2));
        assertList(AuthorizationList.OVERDUE);
        moveTo(newYear.plus(Duration.ofDays(7)).minusMillis(500));
        assertList(AuthorizationList.OVERDUE, "december");

        assertThat(allPages(filtered(A, INSURER, 2026))).containsExactlyInAnyOrder("december", "decided");
        assertThat(allPages(filtered(A, INSURER, 2027))).containsExactly("january");
        assertThat(figures(2026)).containsExactly(2, 1, 1, 1, 60);
        assertThat(figures(2027)).containsExactly(1, 0, 1, 0, 0);
    }

    /** Sets all clocks, and returns the seconds with which a request or a decision states that time. */
    private int moveTo(Instant time) {
        consortium.setTime(time);
        now = time;
        return (int) Duration.between(InMemoryConsortium.NOW, time).toSeconds();
    }

    private List<Integer> figures(int year) {
        AuthorizationStatistics statistics = new AuthorizationStatistics();
        report(
                        INSURER,
                        report -> new AuthorizationPager(report, filtered(A, INSURER, year), Optional.empty(), 10)
                                .ofAllCards())
                .rows()
                .forEach(statistics::add);
        return Stream.of("requested", "approved", "open", "late", "meanSeconds")
                .map(name -> statistics.toJson().at("/0/standard/" + name).asInt())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followsBillsOnLinkedCardsLocksAndErasures(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        requestMri(A, "q1", 0);
        decide("q1", "A1", 5);
        billMri("c1", "2026-03-02");
        assertList(AuthorizationList.IGNORED);
        denyAsUnauthorized("c1");
        assertList(AuthorizationList.IGNORED, "q1");
        assertList(AuthorizationList.EXCEEDED);

        openLinked(A, B, OFFICE, INSURER);
        billMri("c2", "2026-03-03");
        assertList(AuthorizationList.EXCEEDED, "q1");

        card = first;
        write(A, RestrictionFixtures.optOut("active"));
        // In a relationship, the office keeps its provider's requests on a locked card.
        assertList(AuthorizationList.ALL, hasRelationships ? new String[] {"q1"} : new String[0]);
        write(A, RestrictionFixtures.optOut("inactive"));
        assertList(AuthorizationList.ALL, "q1");

        ErasureFixture.erase(consortium, OFFICE, first, Section.BILLING);
        assertThat(member(OFFICE).<Boolean>read(session -> session.exists("SELECT 1 FROM authorization_index")))
                .isFalse();
        assertList(AuthorizationList.ALL);
    }

    @Test
    void pageExaminesNeitherLaterCardsNorCardsWithoutARequest() {
        for (int seconds = 1; seconds <= 3; seconds++) {
            open(A, B, OFFICE, INSURER);
            requestMri(A, "q" + seconds, seconds);
        }
        refresh();
        damageCard();
        open(A, B, OFFICE, INSURER);
        billMri("c1", "2026-03-02");

        assertThat(staleCards()).isEmpty();
        assertThat(page(filtered(A, INSURER, 2026), Optional.empty()).next()).isPresent();
        assertThatThrownBy(() -> allPages(filtered(A, INSURER, 2026))).isInstanceOf(RuntimeException.class);
    }

    /** Makes every attempt to examine the current card fail. */
    private void damageCard() {
        member(OFFICE)
                .run(session -> session.update(
                        "UPDATE changes SET evidence = ? WHERE card = ?", new byte[] {'?'}, card.value()));
    }

    private static AuthorizationQuery filtered(String author, String payer, int year) {
        return new AuthorizationQuery(
                AuthorizationList.ALL,
                Optional.of(new OrganizationId(author)),
                Optional.of(new OrganizationId(payer)),
                Optional.of(Year.of(year)));
    }

    private void assertList(AuthorizationList list, String... entries) {
        AuthorizationQuery query = new AuthorizationQuery(list, Optional.empty(), Optional.empty(), Optional.empty());
        assertThat(allPages(query)).as("before indexing").containsExactly(entries);
        refresh();
        assertThat(staleCards()).isEmpty();
        assertThat(allPages(query)).as("after indexing").containsExactly(entries);
    }

    private List<String> allPages(AuthorizationQuery query) {
        AuthorizationPager.Page page = page(query, Optional.empty());
        List<ObjectNode> rows = new ArrayList<>(page.rows());
        while (page.next().isPresent()) {
            page = page(query, page.next().map(AuthorizationPosition::text).map(AuthorizationPosition::parse));
            assertThat(page.rows()).hasSize(1);
            rows.addAll(page.rows());
        }
        return rows.stream().map(row -> row.path("entry").asText()).toList();
    }

    private AuthorizationPager.Page page(AuthorizationQuery query, Optional<AuthorizationPosition> after) {
        return report(OFFICE, report -> new AuthorizationPager(report, query, after, 1).ofAllCards());
    }

    private List<CardId> staleCards() {
        return member(OFFICE).read(session -> new AuthorizationIndexTable(session).staleCards());
    }

    private void refresh() {
        ReceivableIndexRefresher refresher = new ReceivableIndexRefresher(
                member(OFFICE).self(),
                new StoreExecutor(vertx, OFFICE, member(OFFICE).database()),
                InstantSource.system());
        refresher.run().await();
        refresher.run().await();
    }
}

package health.countersign.member.restriction;

import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.citation.BillableVisitFinder;
import health.countersign.member.citation.BillableVisitQuery;
import health.countersign.member.citation.VisitSearchResult;
import health.countersign.store.ledger.ClaimCheckQueue;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests restricted care in a consortium that has not enabled the protocol feature {@code confidential-claims}. */
class ConfidentialClaimFeatureTest extends RestrictionTestBase {
    private static final String OFFICE = "billing-office";

    @BeforeEach
    void openWithoutFeature() {
        consortium.disableFeatures(ProtocolFeature.CONFIDENTIAL_CLAIMS);
        consortium.signRegardless();
        card = consortium.openCard();
    }

    @Test
    void visitSearchNamesTheRestrictionAndTheFeature() {
        write(
                A,
                labeled(
                        "R",
                        ClaimTestBase.entry(
                                "Encounter",
                                "e1",
                                "'status':'finished','period':{'start':'2026-02-01'}",
                                "'subject':{'reference':'Patient/p1'}")));
        BillableVisitQuery query = BillableVisitQuery.of(
                MultiMap.caseInsensitiveMultiMap().add("from", "2026-02-01").add("author", A));

        VisitSearchResult result = member(A)
                .read(session -> new BillableVisitFinder(member(A).self(), session, InMemoryConsortium.NOW)
                        .find(card, new OrganizationId(OFFICE), query));

        assertThat(result.visits()).isEmpty();
        assertThat(result.withheld().orElseThrow()).contains("restricted", "confidential-claims");
    }

    @Test
    void labelSchedulesACheckOfTheClaimsBeforeTheFeatureIsEnabled() {
        write(A, labeled("R", InMemoryConsortium.observation("o1", "final")));

        List<ClaimCheckQueue.DueCheck> due =
                member(OFFICE).read(session -> new ClaimCheckQueue(session).due(InMemoryConsortium.NOW, 2));

        assertThat(due).singleElement().matches(check -> check.card().equals(card) && check.labeled());
    }

    @Test
    void reviewersRefuseAConfidentialHeader() {
        ProposalSubmitted ordinary = member(OFFICE).sign(update(OFFICE, ClaimTestBase.claim("c1", INSURER)));
        String key = "ab".repeat(32);
        Map<String, Object> audience =
                Map.of("level", "R", "members", List.of(OFFICE, INSURER), "key", key, "index", key);

        assertThat(refusal(B, member(OFFICE).resign(ordinary, Map.of("v", 3L, "audience", audience))))
                .contains("form-not-agreed");
    }
}

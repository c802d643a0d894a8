package health.countersign.claims.receivable;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.account.BillingReport;
import health.countersign.claims.account.BillingTestBase;
import health.countersign.claims.citation.CitedCareRenderer;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.restriction.ClaimTestBase;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the data with which an insurer decides claims: its queue, its earlier decisions and the proof of care. */
class PayerQueueTest extends ClaimTestBase {
    private static final String ITEMS = "'total':{'value':100},'item':[%s,%s]".formatted(item(3, 60), item(7, 40));

    @Test
    void splitClaimStaysInTheQueueUntilItsRestIsDecided() {
        bill();
        assertThat(queue()).singleElement().asString().contains("\"lists\":[\"open\",\"unanswered\"");

        write(INSURER, payment("r1", 7, 40));
        JsonNode claim =
                query(report -> BillingTestBase.accountsOf(report, card)).get(0).at("/claims/0");
        assertThat(queue()).hasSize(1);
        assertThat(claim.path("undecidedRest").decimalValue()).isEqualByComparingTo("60");
        assertThat(claim.at("/decisions/0/lines"))
                .hasToString("[{\"sequence\":7,\"charge\":40.00,\"paid\":40.00,\"adjustments\":[]}]");

        write(INSURER, payment("r2", 3, 60));
        assertThat(queue()).isEmpty();
    }

    @Test
    void onlyReadersOfAClaimGetItsCitations() {
        ChangeId change = bill();

        assertThat(citedCare(INSURER, change).path("care")).hasSize(1);
        assertThat(citedCare(INSURER, change).path("incomplete").asBoolean()).isFalse();
        assertThat(citedCare(SECOND, change).path("care")).isEmpty();
        assertThat(citedCare(CLINIC, change).isMissingNode()).isTrue();
    }

    @Test
    void citationDoesNotDiscloseAStoredEntryThatTheCallerCannotRead() {
        ChangeId change = bill();
        InMemoryConsortium.MemberNode node = member(A);
        Caller caller = new Caller(node.self().id(), Set.of("user/Claim.rs"), "app", Instant.now());

        Optional<ObjectNode> limited = node.read(session -> new CitedCareRenderer(
                        node.self(),
                        ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.READ))
                .render(card, change));

        assertThat(citedCare(A, change).path("care")).hasSize(1);
        assertThat(limited.orElseThrow()).hasToString("{\"care\":[],\"incomplete\":true}");
    }

    @Test
    void erasedCareIsNotDisclosed() {
        ChangeId change = bill();

        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(citedCare(INSURER, change)).hasToString("{\"care\":[],\"incomplete\":true}");
    }

    private ChangeId bill() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(
                A,
                InMemoryConsortium.entry(
                        "Encounter", "e1", "\"status\":\"finished\",\"subject\":{\"reference\":\"Patient/p1\"}"));
        Citation citation = member(A)
                .read(session -> new CitationProofIssuer(
                                member(A).self(), session, new CitedContentCache(), InMemoryConsortium.NOW)
                        .cite(
                                card,
                                new OrganizationId(OFFICE),
                                FhirReference.of("Encounter/e1"),
                                Set.of(DisclosableField.TYPE, DisclosableField.ID)));
        Submission claim = update(OFFICE, entry("Claim", "c1", insurer(INSURER), ITEMS));
        return write(OFFICE, claim.withCitations(List.of(citation))).proposal().id();
    }

    private static String item(int sequence, int net) {
        return "{'sequence':%d,'net':{'value':%d},'encounter':[{'reference':'Encounter/e1'}]}".formatted(sequence, net);
    }

    private static Content.Entry payment(String id, int sequence, int paid) {
        String amount = "[{'category':{'coding':[{'code':'%s'}]},'amount':{'value':%d}}]";
        return entry(
                "ClaimResponse",
                id,
                "'status':'active','outcome':'complete','request':{'reference':'Claim/c1'}",
                "'total':" + amount.formatted("submitted", paid),
                "'item':[{'itemSequence':%d,'adjudication':%s}]"
                        .formatted(sequence, amount.formatted("benefit", paid)));
    }

    private List<ObjectNode> queue() {
        return query(report -> report.receivables(card, ReceivableList.UNDECIDED, 30));
    }

    private <T> T query(Function<BillingReport, T> query) {
        InMemoryConsortium.MemberNode node = member(INSURER);
        return node.read(session ->
                query.apply(new BillingReport(node.self(), node.staffAccess(session), LocalDate.of(2026, 3, 1))));
    }

    private JsonNode citedCare(String organization, ChangeId change) {
        InMemoryConsortium.MemberNode node = member(organization);
        return node.read(session -> new CitedCareRenderer(node.self(), node.staffAccess(session)).render(card, change))
                .map(JsonNode.class::cast)
                .orElse(MissingNode.getInstance());
    }
}

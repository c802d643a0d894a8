package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the references of provider-level adjustments that release 0.4.0 stored on a card. */
class StoredAdjustmentReferenceTest extends InMemoryConsortiumTestBase {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    @Test
    void patientGetsTheResponseWithoutAnotherPatientsReference() {
        consortium.useRelationships(false);
        CardId card =
                consortium.openCard(HOSPITAL.value(), InMemoryConsortium.entry("Patient", "p1", "\"active\":true"));
        Content.Entry response = InMemoryConsortium.entry("ClaimResponse", "r1", """
                "status":"active","patient":{"reference":"Patient/p1"},"extension":[
                {"url":"https://countersign.health/x12/segment","valueString":"CLP*C-1*1*50*50"},
                {"url":"https://countersign.health/x12/segment","valueString":"PLB*1*20261231*WO:A-77 ROE*30"},
                {"url":"https://countersign.health/x12/segment","valueString":"PLB*1*20261231*L6:C-1*2"}]""");
        consortium.commit(consortium.propose("insurer", InMemoryConsortium.change(card, response)));
        Caller patient = new Caller(HOSPITAL, Set.of("patient/*.read"), "ann", Optional.of("p1"), Instant.now());
        Caller staff = new Caller(HOSPITAL, Set.of("cards:read"), "clerk", Instant.now());

        assertThat(search(patient)).contains("WO:ASK PAYER*30", "L6:C-1*2").doesNotContain("ROE");
        assertThat(history(patient, card)).contains("p1").doesNotContain("ROE");
        assertThat(List.of(search(staff), history(staff, card))).allMatch(text -> text.contains("A-77 ROE"));
    }

    private String search(Caller caller) {
        return BundleTestDriver.get(hospital, caller, "ClaimResponse?patient=p1")
                .bundle()
                .toString();
    }

    private String history(Caller caller, CardId card) {
        CardJsonRenderer renderer = new CardJsonRenderer(
                hospital.self(),
                new ProposalStatusRenderer(hospital.self(), new FindingCatalog(Map.of())),
                EntryFieldSource.NONE);
        return hospital.read(session -> {
            ResourceAccessPolicy access =
                    ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.READ);
            return CardDocumentParser.read(renderer::history, access, card).toString()
                    + CardDocumentParser.read(renderer::card, access, card);
        });
    }
}

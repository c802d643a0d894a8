package health.countersign.member.citation;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnbilledDisclosureFinderTest extends InMemoryConsortiumTestBase {
    private static final String CITED = "citation " + "ab".repeat(32);

    private CardId card;

    @BeforeEach
    void open() throws Exception {

        card = consortium.openCard();
    }

    private void recordCitation(String organization, String what) {
        hospital.run(session -> new AuditLogTable(session)
                .add(new AccessEvent(
                        InMemoryConsortium.NOW.toEpochMilli(),
                        new OrganizationId(organization),
                        "clerk",
                        card,
                        what,
                        Optional.of("claim"))));
    }

    private List<String> unclaimed(Duration later) {
        Instant now = InMemoryConsortium.NOW.plus(later);
        MemberNode node = consortium.member("hospital-a");
        return node.read(session -> new UnbilledDisclosureFinder(node.self().id(), session)
                .find(0, now, 10).stream().map(found -> found.event().what()).toList());
    }

    @Test
    void listsCitationWithoutClaimAfterThirtyDays() {
        recordCitation("billing-office", CITED + " for Encounter/v1");
        recordCitation("billing-office", CITED + " for Encounter/v2");
        recordCitation("hospital-a", CITED);
        bill("v1");

        assertThat(unclaimed(Duration.ofDays(29))).isEmpty();
        assertThat(unclaimed(Duration.ofDays(31))).containsExactly(CITED + " for Encounter/v2");
    }

    @Test
    void anyClaimOnCardMatchesCitationWithoutVisit() {
        recordCitation("billing-office", CITED);
        assertThat(unclaimed(Duration.ofDays(31))).containsExactly(CITED);

        bill("v1");

        assertThat(unclaimed(Duration.ofDays(31))).isEmpty();
    }

    private void bill(String visit) {
        consortium.proposeAndCommit("billing-office", change(card, entry("Claim", "c1", """
                    "status":"active","provider":{"display":"Hospital A"},
                    "item":[{"sequence":1,"encounter":[{"reference":"Encounter/%s"}]}]\
                    """.formatted(visit))));
    }

    @Test
    void diagnosisIsRequestedWithVisitOfItsClaimItem() {
        JsonNode claim = entry("Claim", "c1", """
            "diagnosis":[{"sequence":1,"diagnosisReference":{"reference":"Condition/a"}},
            {"sequence":2,"diagnosisReference":{"reference":"Condition/b"}}],
            "item":[{"sequence":1,"diagnosisSequence":[1],"encounter":[{"reference":"Encounter/v1"}]},
            {"sequence":2,"diagnosisSequence":[2],"encounter":[{"reference":"urn:uuid:v2"}]}]\
            """).resource();

        assertThat(RequiredCitationFinder.requiredBy(claim)
                        .map(care -> care.reference().text() + " "
                                + ClaimedCareEncounterResolver.of(claim, care).stream()
                                        .findFirst()
                                        .map(FhirReference::text)
                                        .orElse("-")))
                .containsExactlyInAnyOrder(
                        "Encounter/v1 -", "urn:uuid:v2 -", "Condition/a Encounter/v1", "Condition/b urn:uuid:v2");
    }
}

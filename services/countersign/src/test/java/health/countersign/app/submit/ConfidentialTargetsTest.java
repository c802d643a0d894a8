package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.SourceEntry;
import health.countersign.domain.Bytes;
import health.countersign.domain.OrganizationId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which resources an import sends only in one Bundle with the entries that use them. */
class ConfidentialTargetsTest {

    private static final String LABELED = "\"meta\":{\"security\":[{\"code\":\"R\"}]}";
    private static final String SHARED = "\"status\":\"active\"";

    private final ResourceWithAuthor substance = resource("Substance", SHARED);
    private final ResourceWithAuthor drug = resource("Medication", SHARED, substance);
    private final ResourceWithAuthor labeled = resource("MedicationRequest", LABELED, drug);

    @Test
    void labeledEntryBringsTheResourcesThatOnlyItUses() {
        ConfidentialTargets targets = new ConfidentialTargets(List.of(substance, drug, labeled));

        assertThat(targets.missing(labeled, new BatchBundle(10))).containsExactly(substance, drug);
    }

    @Test
    void resourceOfASharedEntryKeepsItsPlace() {
        ResourceWithAuthor shared = resource("MedicationRequest", SHARED, drug);

        assertThat(new ConfidentialTargets(List.of(substance, drug, labeled, shared)).all())
                .isEmpty();
    }

    @Test
    void containedProviderIsSentAgainWithEachLaterUser() {
        ResourceWithAuthor doctor = resource("Practitioner", SHARED);
        ResourceWithAuthor visit = resource("Encounter", SHARED, doctor);
        ConfidentialTargets targets = new ConfidentialTargets(List.of(doctor, visit));

        targets.addContained(doctor);

        assertThat(targets.missing(visit, new BatchBundle(10))).containsExactly(doctor);
    }

    @Test
    void placeWaitsForItsUserIfOnlyAnotherResourceShowsThatItIsAHome() {
        String address = "\"address\":[{\"line\":[\"9 Birch Lane\"],\"city\":\"Duluth\"}]";
        ResourceWithAuthor visited = resource("Location", SHARED);
        ResourceWithAuthor inhabited = resource("Location", address);
        ResourceWithAuthor office = resource("Location", SHARED);
        String homeVisit = "\"class\":{\"code\":\"HH\"},\"location\":[{\"location\":{\"reference\":\"Location/1\"}}]";

        ConfidentialTargets targets = new ConfidentialTargets(List.of(
                visited,
                inhabited,
                office,
                resource("Patient", address),
                resource("Encounter", homeVisit, visited),
                resource("Encounter", SHARED, inhabited),
                resource("Encounter", SHARED, office)));

        assertThat(targets.all()).containsExactlyInAnyOrder(visited, inhabited);
    }

    @Test
    void homeWaitsForItsVisitAlthoughAnotherOrganizationBillsForIt() {
        ResourceWithAuthor home = resource("Location", "\"name\":\"Home\"");
        ResourceWithAuthor visit = resource("Encounter", SHARED, home);
        ResourceWithAuthor claim = resource("Claim", SHARED, home);
        ResourceWithAuthor billed = new ResourceWithAuthor(claim.item(), claim.entry(), new OrganizationId("billing"));

        assertThat(new ConfidentialTargets(List.of(home, visit, billed)).missing(visit, new BatchBundle(10)))
                .containsExactly(home);
    }

    private static ResourceWithAuthor resource(String type, String fields, ResourceWithAuthor... targets) {
        String json = "{\"resourceType\":\"" + type + "\"," + fields + "}";
        Bytes body = Bytes.of(json.getBytes(StandardCharsets.UTF_8));
        SourceEntry entry = new SourceEntry("a.json", 0, "", 0, type, "1", List.of(), Set.of(), Set.of(), body);
        SourceResourceHistory item = new SourceResourceHistory("", true, false, List.of(entry));
        for (ResourceWithAuthor target : targets) {
            item.targets.put(target.entry().name(), target.item());
        }
        return new ResourceWithAuthor(item, entry, new OrganizationId("hospital-a"));
    }
}

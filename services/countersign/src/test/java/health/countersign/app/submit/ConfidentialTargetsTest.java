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

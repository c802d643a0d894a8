package health.countersign.lab.leak;

import static health.countersign.platform.http.JsonTemplates.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.records.FhirFileReader;
import health.countersign.app.records.SourceEntry;
import health.countersign.domain.Section;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CanaryBundleTest {
    private static CanaryBundle bundle;

    @BeforeAll
    static void createBundle() throws Exception {
        bundle = CanaryBundle.of("patient-1");
    }

    @Test
    void everyImportedFieldHoldsACanary() throws Exception {
        List<SourceEntry> imported = FhirFileReader.readFile("patient.json", new ByteArrayInputStream(bundle.json()));

        assertThat(imported).hasSize(bundle.entries()).allSatisfy(entry -> {
            JsonObject resource = new JsonObject(new String(entry.body().array(), UTF_8));
            assertThat(bundle.has(resource)).isTrue();
            assertThat(bundle.uncovered(resource)).as(entry.type()).isEmpty();
        });
    }

    @Test
    void detectsFieldsWithoutACanaryAtAnyDepth() {
        JsonObject resource = json("""
                {resourceType: 'Observation', id: 'an-id-that-is-ours', effectiveDateTime: '2024-05-06T10:15:00Z',
                 valueQuantity: {value: 36.6, unit: 'Kanarie00001qzj'}, note: [{text: 'in clear'}],
                 total: {value: 12.5, currency: 'USD'}}""");

        assertThat(bundle.uncovered(resource))
                .containsExactlyInAnyOrder("id", "effectiveDateTime", "valueQuantity.value", "note.text");
    }

    @Test
    void sectionCanariesOccurInNoOtherSection() {
        HashSet<String> medical = new HashSet<>(bundle.texts(Section.MEDICAL));

        assertThat(medical).hasSizeGreaterThan(100).isSubsetOf(bundle.canaries());
        for (Section section : List.of(Section.IDENTITY, Section.BILLING, Section.INSURANCE)) {
            assertThat(bundle.texts(section)).isNotEmpty().doesNotContainAnyElementsOf(medical);
        }
    }
}

package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportWorkloadTest {
    private static final String ID = "0a1b2c3d-0000-4000-8000-000000000001";
    private static final String BUNDLE = """
            {"resourceType": "Bundle", "type": "transaction", "entry": [
             {"fullUrl": "urn:uuid:ID",
              "resource": {"resourceType": "Patient", "identifier": [{"value": "ID"}, {"value": "999-12-3456"}]}},
             {"resource": {"resourceType": "Claim"}},
             {"resource": {"resourceType": "Observation", "subject": {"reference": "urn:uuid:ID"},
              "performer": [{"reference": "Practitioner?identifier=1", "display": "Dr. Okafor"}]}}]}
            """.replace("ID", ID);

    @TempDir
    private Path folder;

    @Test
    void eachCopyIsANewPatientWithoutBillingData() throws IOException {
        Files.writeString(folder.resolve("patient.json"), BUNDLE);
        PatientBundleTemplate template = ImportWorkload.read(folder).take(1).get(0);

        JsonNode copy = FhirJsonCodec.read(template.newCopy().getBytes());

        String id = copy.at("/entry/0/resource/identifier/0/value").asText();
        assertThat(id).isNotEqualTo(ID);
        assertThat(template.newCopy().toString()).doesNotContain(id);
        assertThat(copy.at("/entry/0/resource/identifier")).hasSize(1);
        assertThat(copy.path("entry")).hasSize(2);
        assertThat(copy.at("/entry/0/fullUrl").asText()).isEqualTo("urn:uuid:" + id);
        assertThat(copy.at("/entry/1/resource/subject/reference").asText()).isEqualTo("urn:uuid:" + id);
        assertThat(copy.at("/entry/1/resource/performer/0")).hasToString("{\"display\":\"Dr. Okafor\"}");
    }

    @Test
    void claimsOfEachCopyReferToOneCoveragePerPayer() throws IOException {
        String claim = """
                {"resource": {"resourceType": "Claim", "insurance": [{"coverage": {"display": "%s"}}]}},""";
        String claims = claim.formatted("Aetna") + claim.formatted("Medicare") + claim.formatted("Aetna");
        Files.writeString(
                folder.resolve("patient.json"),
                BUNDLE.replace("{\"resource\": {\"resourceType\": \"Claim\"}},", claims));
        PatientBundleTemplate template =
                ImportWorkload.readWithClaims(folder).take(1).get(0);

        JsonNode entries = FhirJsonCodec.read(template.newCopy().getBytes()).path("entry");

        assertThat(entries.findValuesAsText("resourceType"))
                .containsExactly("Patient", "Claim", "Claim", "Claim", "Observation", "Coverage", "Coverage");
        assertThat(template.resources()).isEqualTo(7);
        assertThat(template.claims()).isEqualTo(3);
        String aetna = entries.at("/5/fullUrl").asText();
        assertThat(entries.findValues("coverage"))
                .extracting(coverage -> coverage.path("reference").asText())
                .containsExactly(aetna, entries.at("/6/fullUrl").asText(), aetna);
        assertThat(entries.at("/5/resource/payor/0/display").asText()).isEqualTo("Aetna");
        assertThat(entries.at("/5/resource/beneficiary/reference")).isEqualTo(entries.at("/0/fullUrl"));
        assertThat(template.newCopy().toString()).doesNotContain(aetna);
    }

    @Test
    void refusesToMeasureClaimsIfThereAreNone() throws IOException {
        Files.writeString(folder.resolve("patient.json"), BUNDLE.replace("Claim", "Condition"));

        assertThatThrownBy(() -> ImportWorkload.readWithClaims(folder)).hasMessageContaining("has a Claim");
    }

    @Test
    void copiesAreDifferentPeopleWhoWereBornEarlier() throws IOException {
        Files.writeString(
                folder.resolve("patient.json"),
                BUNDLE.replace("\"Patient\",", "\"Patient\", \"birthDate\": \"1980-06-15\","));
        PatientBundleTemplate template = ImportWorkload.read(folder).take(1).get(0);

        List<JsonNode> people = Stream.generate(template::newCopy)
                .limit(50)
                .map(copy -> FhirJsonCodec.read(copy.getBytes()).at("/entry/0/resource"))
                .toList();

        for (String element : List.of("name", "telecom", "address", "birthDate")) {
            assertThat(people.stream().map(person -> person.get(element)).distinct())
                    .as(element)
                    .hasSizeGreaterThan(25);
        }
        assertThat(people)
                .allSatisfy(
                        person -> assertThat(person.path("birthDate").asText()).isBetween("1978-06-15", "1980-06-14"));
    }

    @Test
    void repeatsWholePatientsUntilThereAreEnoughResources() throws IOException {
        Files.writeString(folder.resolve("patient.json"), BUNDLE);
        ImportWorkload workload = ImportWorkload.read(folder);

        assertThat(workload.take(0)).isEmpty();
        assertThat(workload.take(4)).hasSize(2);
        assertThat(workload.take(5)).hasSize(3);
    }

    @Test
    void namesTheFileThatIsNotAPatient() throws IOException {
        assertThatThrownBy(() -> ImportWorkload.read(folder)).hasMessageContaining("no .json or .json.gz file");

        Files.writeString(folder.resolve("providers.json"), BUNDLE.replace("Patient", "Organization"));

        assertThatThrownBy(() -> ImportWorkload.read(folder))
                .hasMessageContaining("providers.json")
                .hasMessageContaining("starts with a Patient");

        Files.writeString(folder.resolve("providers.json"), "{\"resourceType\":");

        assertThatThrownBy(() -> ImportWorkload.read(folder))
                .hasMessageContainingAll("providers.json", "not valid JSON");
    }
}

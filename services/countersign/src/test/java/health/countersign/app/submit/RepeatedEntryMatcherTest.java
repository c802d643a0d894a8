package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which entries of an import are treated as versions of one resource if they have the same address. */
class RepeatedEntryMatcherTest {
    private static final String CLEO = patient("Cleo", "1952-06-16");
    private static final String DAGNY = patient("Dagny", "1987-12-04");
    private static final String UUIDS = "urn:uuid:abcdef00-1111-4222-8333-00000000000%d";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {UUIDS, "https://ehr.example/fhir/Basic/%d", "urn:oid:1.2.%d"})
    void patientsWhoseFilesShareAllAddressesKeepTheirOwnDrugs(String scheme) throws IOException {
        write("a.json", export(scheme, CLEO, "Levetiracetam"));
        write("b.json", export(scheme, DAGNY, "Sertraline"));
        write("c.json", export(scheme, CLEO, "Levetiracetam"));

        assertThat(statements()).containsOnly("Cleo Levetiracetam", "Dagny Sertraline");
    }

    @Test
    void identicalEntriesOfDifferentPatientsAreNotRepeats() throws IOException {
        write("both.ndjson", export(UUIDS, CLEO, "Warfarin") + "\n" + export(UUIDS, DAGNY, "Warfarin"));

        assertThat(statements()).containsExactly("Cleo Warfarin", "Dagny Warfarin");
    }

    @Test
    void repeatsOfOnePatientAreSentOnceAndDifferentDrugsAreNot() throws IOException {
        write("a.json", export(UUIDS, CLEO, "Warfarin"));
        write("b.json", export(UUIDS, CLEO, "Metformin"));
        write("c.json", export(UUIDS, CLEO, "Warfarin"));

        assertThat(statements()).containsExactly("Cleo Warfarin", "Cleo Metformin");
        assertThat(TestRecords.resources(folder)).hasSize(5);
    }

    @Test
    void medicationsWithTheSamePlainIdAreNotMergedAcrossPatients() throws IOException {
        for (String patient : List.of(CLEO, DAGNY)) {
            String strength = patient.equals(CLEO) ? "1 mg" : "5 mg";
            write(
                    strength + ".json",
                    bundle(
                            entry("", patient.replace("'name'", "'id':'1','name'")),
                            entry("", "{'resourceType':'Medication','id':'1','form':{'text':'" + strength + "'}}"),
                            entry(
                                    "",
                                    statement("Patient/1", "Medication/1").replace("'status'", "'id':'1','status'"))));
        }

        assertThat(statements()).containsExactly("Cleo 1 mg", "Dagny 5 mg");
    }

    @Test
    void differentResultsWithOneUuidInOneBundleAreSentTogether() throws IOException {
        String result = "{'resourceType':'Observation','status':'final','code':{'text':'K'},'valueString':'%s',"
                + "'subject':{'reference':'" + UUIDS.formatted(1) + "'}}";
        write(
                "a.json",
                bundle(
                        entry(UUIDS.formatted(1), CLEO),
                        entry(UUIDS.formatted(2), result.formatted("4.0")),
                        entry(UUIDS.formatted(2), result.formatted("6.9"))));

        assertThat(firstBatch()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "urn:uuid:abcdef00-1111-4222-8333-000000000002"})
    void resultsOfTwoTimesWithOneAddressAreBothSent(String fullUrl) throws IOException {
        String result = "{'resourceType':'Observation','id':'1','status':'final','code':{'text':'K'},"
                + "'effectiveDateTime':'2026-03-01T%s:00:00Z','valueString':'%s','subject':{'reference':'%s'}}";
        String patient = UUIDS.formatted(1);
        write("a.json", bundle(entry(patient, CLEO), entry(fullUrl, result.formatted("08", "6.9", patient))));
        write("b.json", bundle(entry(patient, CLEO), entry(fullUrl, result.formatted("14", "4.0", patient))));

        assertThat(TestRecords.resources(folder)).hasSize(3);
    }

    @Test
    void resourcesOfTwoFilesWithOneUuidAreSentSeparately() throws IOException {
        write("a.json", export(UUIDS, CLEO, "Warfarin"));
        write("b.json", export(UUIDS, CLEO, "Metformin"));

        assertThat(firstBatch()).extracting(each -> each.entry().file()).containsOnly("a.json");
    }

    @Test
    void entryIsNotAssignedToOneOfTwoPatientsWithItsSubjectsUuid() throws IOException {
        write("a.json", bundle(entry(UUIDS.formatted(1), CLEO)));
        write("b.json", bundle(entry(UUIDS.formatted(1), DAGNY)));
        write("c.json", statement(UUIDS.formatted(1), "#drug"));

        assertThat(TestRecords.resources(folder))
                .filteredOn(item -> item.ambiguous)
                .extracting(item -> item.latest().file())
                .containsExactly("c.json");
    }

    @Test
    void laterBundleNamesItsPatientByGlobalId() {
        CardId card = CardId.random();
        String id = UUID.randomUUID().toString();

        assertThat(new StoredLocation(card, "Patient", id).referenceFrom(Optional.of(card)))
                .isEqualTo("Patient/" + FhirIdAndSearchIndex.globalId(card, "Patient", id));
    }

    private List<ResourceWithAuthor> firstBatch() {
        BatchBundle batch = new BatchBundle(100);
        TestRecords.resources(folder).stream()
                .map(item -> new ResourceWithAuthor(item, item.latest(), new OrganizationId("clinic")))
                .filter(batch::accepts)
                .forEach(batch::add);
        return batch.entries();
    }

    /** Returns the patient and the drug of each statement that is sent. */
    private List<String> statements() {
        return TestRecords.resources(folder).stream()
                .filter(item -> item.latest().type().equals("MedicationStatement"))
                .map(item -> target(item, "subject").at("/name/0/given/0").asText() + " "
                        + target(item, "medicationReference").findPath("text").asText())
                .toList();
    }

    private static JsonNode target(SourceResourceHistory item, String field) {
        String reference = FhirJsonCodec.read(item.latest().body())
                .path(field)
                .path("reference")
                .asText();
        return FhirJsonCodec.read(item.targets.get(reference).latest().body());
    }

    private static String export(String scheme, String patient, String drug) {
        return bundle(
                entry(scheme.formatted(3), statement(scheme.formatted(1), scheme.formatted(2))),
                entry(scheme.formatted(2), "{'resourceType':'Medication','code':{'text':'" + drug + "'}}"),
                entry(scheme.formatted(1), patient));
    }

    private static String patient(String given, String birthDate) {
        return "{'resourceType':'Patient','name':[{'family':'Holm','given':['%s']}],'birthDate':'%s'}"
                .formatted(given, birthDate);
    }

    private static String statement(String patient, String medication) {
        return ("{'resourceType':'MedicationStatement','status':'active','subject':{'reference':'%s'},"
                        + "'medicationReference':{'reference':'%s'}}")
                .formatted(patient, medication);
    }

    private static String entry(String fullUrl, String resource) {
        return "{'fullUrl':'%s','resource':%s}".formatted(fullUrl, resource);
    }

    private static String bundle(String... entries) {
        return "{'resourceType':'Bundle','type':'collection','entry':[" + String.join(",", entries) + "]}";
    }

    private void write(String file, String json) throws IOException {
        Files.writeString(folder.resolve(file), json.replace('\'', '"'));
    }
}

package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.processes.SampleDataLocator;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports the same records from other systems repeatedly, and checks that the results are what users expect. */
@Tag("campaign")
class RepeatedImportTest {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String WRITTEN = "written";
    private static final String UNCHANGED = "200 unchanged";

    @TempDir
    private Path directory;

    @AutoClose
    private BundleTestDriver driver;

    @BeforeEach
    void open() throws Exception {
        driver = new BundleTestDriver(directory);
    }

    /**
     * Returns the resources of a sample file as Bundle entries. If the sample specifies no request for a resource, its
     * entry gets a create request.
     */
    private static List<ObjectNode> sample(String name) throws IOException {
        Path file = SampleDataLocator.folder("again").resolve(name);
        List<JsonNode> documents = new ArrayList<>();
        if (name.endsWith(".ndjson")) {
            Files.readAllLines(file).forEach(line -> documents.add(BundleTestDriver.tree(line)));
        } else {
            documents.add(BundleTestDriver.tree(Files.readString(file)));
        }
        return documents.stream().flatMap(RepeatedImportTest::entries).toList();
    }

    private static Stream<ObjectNode> entries(JsonNode document) {
        return document.has("entry")
                ? StreamSupport.stream(document.path("entry").spliterator(), false)
                        .map(entry -> entry.has("request")
                                ? (ObjectNode) entry
                                : BundleTestDriver.post(entry.path("fullUrl").asText(), entry.path("resource")))
                : Stream.of(BundleTestDriver.post("", document));
    }

    private List<String> send(List<ObjectNode> entries) {
        return driver.send(driver.fileSender(A, Optional.empty()), entries);
    }

    private List<String> send(String... resources) {
        return send(Stream.of(resources)
                .map(resource -> BundleTestDriver.post("", BundleTestDriver.tree(resource.replace('\'', '"'))))
                .toList());
    }

    @ParameterizedTest
    @CsvSource({"1-monday.ndjson, 2-friday.ndjson, 6", "uuid-1-monday.json, uuid-2-friday.json, 3"})
    void nextExportCreatesNextVersion(String monday, String friday, int entries) throws IOException {
        assertThat(send(sample(monday))).hasSize(entries).containsOnly(WRITTEN);
        assertThat(send(sample(monday))).containsOnly(UNCHANGED);
        assertThat(send(sample(friday))).contains(WRITTEN).containsAnyOf(WRITTEN, UNCHANGED);
        assertThat(send(sample(friday))).containsOnly(UNCHANGED);

        assertThat(driver.stored(B, "/status", "/valueQuantity/value"))
                .hasSize(entries)
                .contains("Observation final 4.1 v2", "MedicationRequest stopped v2");
    }

    @Test
    void repeatedPutCreatesVersionOnlyIfChanged() throws IOException {
        assertThat(driver.send(A, sample("put-again.json"))).containsOnly(WRITTEN);
        assertThat(driver.send(A, sample("put-again.json"))).containsOnly(UNCHANGED);

        List<ObjectNode> changed = sample("put-again.json");
        ((ObjectNode) changed.get(1).at("/resource/code")).put("text", "Severe asthma");
        assertThat(driver.send(A, changed)).containsExactly(UNCHANGED, WRITTEN);
        assertThat(driver.stored(B, "/code/text")).containsExactly("Condition Severe asthma v2", "Patient v1");
    }

    @Test
    void rejectsEntryAboutPersonOutsideFile() throws IOException {
        List<String> results = send(sample("stranger-in-bundle.json"));

        assertThat(results.get(0)).isEqualTo(WRITTEN);
        assertThat(results.get(1)).startsWith("422 patient-unknown").contains("Gustav Beispiel", "C-5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "'subject':{'identifier':{'system':'urn:mrn','value':'777'}}; 777",
                "'subject':{'display':'Gustav Beispiel'}; Gustav Beispiel",
                "'subject':{'reference':'Patient/other'}; Patient/other",
                "'subject':{'reference':'#p'},"
                        + "'contained':[{'resourceType':'Patient','id':'p','name':[{'text':'Gustav'}]}];"
                        + " Gustav"
            })
    void neverAssignsStrangersDiagnosisToOnlyPatient(String subject, String named) {
        String frida = "{'resourceType':'Patient','id':'f','identifier':[{'system':'urn:mrn','value':'1'}],"
                + "'name':[{'family':'Muster','given':['Frida']}],'birthDate':'1962-01-02'}";
        String hers = "{'resourceType':'Condition','id':'%s','code':{'text':'Asthma'},%s}";

        List<String> results = send(
                frida,
                hers.formatted("d1", subject),
                hers.formatted("d2", "'subject':{'reference':'Patient/f'}"),
                hers.formatted("d3", "'subject':{'display':'Frida Muster'}"),
                hers.formatted(
                        "d4",
                        "'subject':{'reference':'#p'},'contained':[%s]"
                                .formatted("{'resourceType':'Patient','id':'p','name':[{'text':'Muster, Frida'}]}")));

        assertThat(results.get(1)).startsWith("422 patient-unknown").contains(named);
        assertThat(List.of(results.get(0), results.get(2), results.get(3), results.get(4)))
                .containsOnly(WRITTEN);
        String card = "{'resourceType':'Condition','id':'d4','code':{'text':'Gout'},%s}".formatted(subject);
        assertThat(driver.send(
                                driver.fileSender(A, Optional.of(driver.card(A, "Patient", "f"))),
                                List.of(BundleTestDriver.post("", BundleTestDriver.tree(card.replace('\'', '"')))))
                        .get(0))
                .as("on her card")
                .isEqualTo(results.get(1));
    }

    /**
     * An Appointment names its patient as a participant, not as a subject. If that patient is unknown, the server must
     * not assume that the Bundle's only Patient is meant.
     */
    @Test
    void neverAssignsStrangersAppointmentToOnlyPatient() {
        String frida = "{'resourceType':'Patient','id':'f','identifier':[{'system':'urn:mrn','value':'1'}],"
                + "'name':[{'family':'Muster','given':['Frida']}],'birthDate':'1962-01-02'}";
        String byIdentifier = "{'type':'Patient','identifier':{'system':'urn:mrn','value':'%s'}}";
        List<String> sent = new ArrayList<>(List.of(frida));
        for (String actor : List.of(
                byIdentifier.formatted(1),
                "{'reference':'Patient/f'}",
                "{'display':'Dr. Arzt'}",
                byIdentifier.formatted(777),
                "{'reference':'Patient/other'}",
                "{'type':'Patient','display':'Gustav Beispiel'}")) {
            sent.add("{'resourceType':'Appointment','id':'a%s','status':'booked','participant':[{'actor':%s}]}"
                    .formatted(sent.size(), actor));
        }

        List<String> results = send(sent.toArray(String[]::new));

        assertThat(results.subList(0, 4)).containsOnly(WRITTEN);
        assertThat(results.subList(4, 7)).allMatch(result -> result.startsWith("422 patient-unknown"));
    }

    @Test
    void findsPatientByIdentifierAcrossFilesAndConsortium() throws IOException {
        List<ObjectNode> both = new ArrayList<>(sample("subject-by-identifier/entry.json"));
        both.addAll(sample("subject-by-identifier/patient.json"));

        assertThat(send(both)).containsOnly(WRITTEN);
        List<ObjectNode> entry = sample("subject-by-identifier/entry.json");
        ((ObjectNode) entry.get(0).at("/resource/code")).put("text", "Gout");
        assertThat(driver.send(driver.fileSender(B, Optional.empty()), entry))
                .as("by a hospital that has no Patient")
                .containsOnly(WRITTEN);
        assertThat(driver.card(A, "Condition", "c1")).isEqualTo(driver.card(A, "Patient", "p1"));

        assertThat(send(sample("subject-by-identifier-two-people.ndjson"))).containsOnly(WRITTEN);
        assertThat(driver.card(A, "Condition", "t3")).isEqualTo(driver.card(A, "Patient", "t2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {A, B, "clinic"})
    void referenceToMotherResolvesEverywhereAndSurvivesUpdate(String organization) throws IOException {
        List<ObjectNode> family = new ArrayList<>(sample("mother-and-child.ndjson"));
        family.removeIf(entry -> entry.at("/resource/resourceType").asText().equals("Coverage"));
        family.add(BundleTestDriver.post("", BundleTestDriver.tree("""
            {"resourceType":"Task","id":"plan","status":"ready","intent":"plan","for":{"reference":"Patient/kid"},
            "requester":{"reference":"Patient/mum"}}\
            """)));
        family.add(BundleTestDriver.post("", BundleTestDriver.tree("""
            {"resourceType":"List","id":"stays","status":"current","mode":"working",
            "subject":{"reference":"Patient/kid"},"entry":[{"item":{"reference":"Encounter/mum-stay"}}]}\
            """)));
        assertThat(send(family)).containsOnly(WRITTEN);
        assertThat(send(family)).containsOnly(UNCHANGED);

        for (String location : List.of(
                "Encounter kid-stay /partOf/reference",
                "Task plan /requester/reference",
                "List stays /entry/0/item/reference")) {
            String[] parts = location.split(" ", -1);
            ObjectNode seen = (ObjectNode) driver.read(organization, parts[0], name(organization, parts[0], parts[1]));
            assertThat(target(organization, seen.at(parts[2]).asText()).card())
                    .isEqualTo(driver.card(organization, "Patient", "mum"));

            seen.put("language", "de");
            String url = parts[0] + "/" + seen.path("id").asText();
            assertThat(driver.send(organization, List.of(BundleTestDriver.request("PUT", "", seen, url))))
                    .containsExactly(WRITTEN);
            for (String reader : List.of(A, B, "clinic")) {
                String saved = driver.read(reader, parts[0], name(reader, parts[0], parts[1]))
                        .at(parts[2])
                        .asText();
                assertThat(target(reader, saved).card()).isEqualTo(driver.card(reader, "Patient", "mum"));
            }
        }
    }

    @Test
    void policyHolderResolvesToMotherForEveryReader() throws IOException {
        List<ObjectNode> family = new ArrayList<>(sample("mother-and-child.ndjson"));
        ObjectNode coverage = family.remove(family.size() - 1);
        send(family);
        String names = coverage.toString();
        for (String person : List.of("mum", "kid")) {
            String globalId = FhirIdAndSearchIndex.globalId(driver.card(A, "Patient", person), "Patient", person);
            names = names.replace("Patient/" + person, "Patient/" + globalId);
        }
        List<ObjectNode> sent = List.of((ObjectNode) BundleTestDriver.tree(names));

        assertThat(driver.send(driver.fileSender("insurer", Optional.empty()), sent))
                .containsExactly(WRITTEN);
        assertThat(driver.send(driver.fileSender("insurer", Optional.empty()), sent))
                .containsExactly(UNCHANGED);

        for (String reader : List.of("insurer", "billing-office")) {
            JsonNode seen = driver.read(reader, "Coverage", name(reader, "Coverage", "kid-cov"));
            assertThat(target(reader, seen.at("/policyHolder/reference").asText())
                            .card())
                    .isEqualTo(driver.card(reader, "Patient", "mum"));
            assertThat(target(reader, seen.at("/beneficiary/reference").asText())
                            .card())
                    .isEqualTo(driver.card(reader, "Patient", "kid"));
        }
    }

    private String name(String organization, String type, String id) {
        return driver.consortium()
                .member(organization)
                .database()
                .read(session -> new ResourceRepository(session)
                        .onCard(driver.card(organization, type, id), Optional.of(type), id)
                        .orElseThrow()
                        .name());
    }

    private CurrentResourceVersion target(String organization, String reference) {
        String[] parts = reference.split("/", -1);
        return driver.consortium()
                .member(organization)
                .database()
                .read(session ->
                        new ResourceRepository(session).find(parts[0], parts[1]).orElseThrow());
    }

    @Test
    void conditionalCreateMayReferencePlaceholder() throws IOException {
        assertThat(driver.send(A, sample("if-none-exist-placeholder-1.json"))).containsOnly(WRITTEN);
        assertThat(driver.send(A, sample("if-none-exist-placeholder-2.json"))).containsOnly("200");
        assertThat(driver.stored(B)).containsExactly("Observation v1", "Patient v1");
    }

    @Test
    void skipsOnlyEntriesAboutOtherPeople() throws IOException {
        List<String> results = send(sample("left-out-takes-others.ndjson"));

        assertThat(results.get(1)).startsWith("422 patient-unknown").contains("Dora Beispiel");
        assertThat(List.of(results.get(0), results.get(2), results.get(3))).containsOnly(WRITTEN);
    }

    @Test
    void idsInOneFileDoNotResolveToOtherFiles() {
        String otto = "{'resourceType':'Patient','id':'p1','identifier':[{'system':'urn:mrn','value':'%s'}],"
                + "'name':[{'family':'Muster','given':['Otto']}],'birthDate':'%s'}";
        String visit = "{'resourceType':'Encounter','id':'99','status':'finished','class':{'code':'AMB'},"
                + "'subject':{'reference':'Patient/p1'}}";
        String weight = "{'resourceType':'Observation','id':'w','status':'final','code':{'text':'Weight'},%s"
                + "'encounter':{'reference':'Encounter/99'}}";
        send(otto.formatted("1", "1950-01-02"), visit);

        List<String> results =
                send(otto.formatted("2", "1990-01-02"), weight.formatted("'subject':{'reference':'Patient/p1'},"));

        assertThat(results).containsOnly(WRITTEN);
        assertThat(driver.stored(A, "/encounter/reference")).contains("Observation Encounter/99 v1");
        assertThat(send(weight.formatted(""))).allMatch(result -> result.startsWith("422 patient-unknown"));
        assertThat(send(visit)).allMatch(result -> result.startsWith("422 patient-unknown"));
    }

    @Test
    void savingResourceAsReadChangesNothing() {
        send(
                "{'resourceType':'Patient','id':'p','name':[{'text':'Ida'}],'birthDate':'1950-01-02'}",
                "{'resourceType':'Observation','id':'o','meta':{'tag':[{'code':'lab'}]},'status':'final',"
                        + "'code':{'text':'Weight'},'subject':{'reference':'Patient/p'},"
                        + "'performer':[{'reference':'Practitioner?identifier=urn:staff|7'}]}");
        ObjectNode seen = (ObjectNode) driver.read(A, "Observation", "o");

        assertThat(driver.send(A, List.of(BundleTestDriver.request("PUT", "", seen, "Observation/o"))))
                .containsExactly(UNCHANGED);

        ((ArrayNode) seen.at("/meta/tag"))
                .addObject()
                .put("system", FhirResourceRenderer.STATES)
                .put("code", "replaced");
        seen.put("language", "de");
        assertThat(driver.send(A, List.of(BundleTestDriver.request("PUT", "", seen, "Observation/o"))))
                .containsExactly(WRITTEN);
        assertThat(driver.stored(A, "/language", "/meta/tag/0/code", "/meta/tag/1/code", "/meta/versionId"))
                .contains("Observation de lab v2");
    }
}

package health.countersign.partners;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.processes.LongRunning;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends complete, unmodified patient records to three organizations, and reads them back from a fourth. */
@ExtendWith(ProxiedConsortiumExtension.class)
@TestInstance(Lifecycle.PER_CLASS)
class SampleRecordsIT {

    private final ProxiedConsortiumFixture organizations;
    private final Set<String> recorded = new HashSet<>();

    SampleRecordsIT(ProxiedConsortiumFixture organizations) {
        this.organizations = organizations;
    }

    @Test
    void everyEntryRoundTrips() {
        Map<String, String> sent = sendOnce(bundled(1));

        awaitEverything(sent);
    }

    @LongRunning
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void otherBundledPatientsRoundTrip(int number) {
        Map<String, String> sent = sendOnce(bundled(number));

        awaitEverything(sent);
        assertUsCorePatient(first(sent, "Patient"));
    }

    /**
     * Checks that two longer Synthea patient records are unchanged when they are read back. Unlike the built-in sample
     * patients, these records include allergies. They also have a section that is too large for a single change.
     */
    @LongRunning
    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void longerRecordsRoundTrip(int number) throws IOException {
        Path file = SampleDataLocator.folder("synthea").resolve("patient-%d.json.gz".formatted(number));

        Map<String, String> sent = sendOnce(batch(Files.newInputStream(file)));

        awaitEverything(sent);
    }

    @Test
    void patientStillConformsToUsCore() {
        assertUsCorePatient(first(sendOnce(bundled(1)), "Patient"));
    }

    private void assertUsCorePatient(String patient) {
        List<JsonNode> responses = patients(patient);

        assertThat(responses)
                .hasSize(3)
                .allSatisfy(response -> assertThat(UsCorePatientValidator.validatePatient(response))
                        .isEmpty());
    }

    @Test
    void patientWithoutNameViolatesUsCore() {
        JsonNode nameless = patients(first(sendOnce(bundled(1)), "Patient")).get(0);
        ((ObjectNode) nameless).remove("name");

        assertThat(UsCorePatientValidator.validatePatient(nameless))
                .anySatisfy(error -> assertThat(error).contains("Patient.name: minimum required = 1"));
    }

    /** Sends a patient's records, unless an earlier call already sent them. Returns the resources in those records. */
    private Map<String, String> sendOnce(byte[] batch) {
        Map<String, String> sent = BundleResourceExtractor.normalizedResources(batch);
        String patient = first(sent, "Patient");
        if (recorded.add(patient)) {
            send("hospital-a", batch);
            awaitAt("billing-office", patient);
            send("billing-office", batch);
            awaitAt("insurer", first(sent, "Claim"));
            send("insurer", batch);
        }
        return sent;
    }

    /** Returns the Patient three times: from a read, from a search, and from {@code $everything}. */
    private List<JsonNode> patients(String path) {
        awaitAt("hospital-b", path);
        RawFhirClient hospital = new RawFhirClient(organizations, "hospital-b");
        String search = path.replace("Patient/", "Patient?_id=");
        return Stream.of(path, search, path + "/$everything?_type=Patient")
                .map(query -> FhirJsonCodec.read(hospital.get("/" + query).body()))
                .flatMap(response -> response.has("entry")
                        ? response.path("entry").findValues("resource").stream()
                        : Stream.of(response))
                .toList();
    }

    private static byte[] bundled(int number) {
        String file = "/patients/patient-%d.json.gz".formatted(number);
        return batch(Objects.requireNonNull(SampleRecordsIT.class.getResourceAsStream(file)));
    }

    private static byte[] batch(InputStream transaction) {
        try (GZIPInputStream json = new GZIPInputStream(transaction)) {
            return text(json.readAllBytes())
                    .replaceFirst("\"type\": ?\"transaction\"", "\"type\": \"batch\"")
                    .getBytes(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String first(Map<String, String> resources, String type) {
        return resources.keySet().stream()
                .filter(path -> path.startsWith(type + "/"))
                .findFirst()
                .orElseThrow();
    }

    private void send(String organization, byte[] batch) {
        HttpResponse<byte[]> response = new RawFhirClient(organizations, organization).batch(batch);
        assertThat(text(response.body())).contains("201 Created").doesNotContain("\"422 ", "\"503 ");
    }

    private void awaitEverything(Map<String, String> sent) {
        eventually(() -> assertThat(everything(first(sent, "Patient"))).isEqualTo(sent));
    }

    private void awaitAt(String organization, String path) {
        RawFhirClient client = new RawFhirClient(organizations, organization);
        until(() -> client.get("/" + path).statusCode() == 200);
    }

    /** Reads at the provider, because no other hospital has its claims. */
    private Map<String, String> everything(String patient) {
        RawFhirClient hospital = new RawFhirClient(organizations, "hospital-a");
        Map<String, String> all = new TreeMap<>();
        String next = "/" + patient + "/$everything?_count=50";
        while (!next.isEmpty()) {
            byte[] page = hospital.get(next).body();
            assertThat(text(page)).doesNotContainPattern("\"reference\"\\s*:\\s*\"(urn:uuid:|[A-Za-z]+\\?)");
            all.putAll(BundleResourceExtractor.normalizedResources(page));
            next = nextLink(FhirJsonCodec.read(page));
        }
        return all;
    }

    private static String nextLink(JsonNode page) {
        for (JsonNode link : page.path("link")) {
            if (link.path("relation").asText().equals("next")) {
                return link.path("url").asText();
            }
        }
        return "";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}

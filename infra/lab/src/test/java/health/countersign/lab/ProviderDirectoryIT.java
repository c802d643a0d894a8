package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.proof.CliPackVerifier;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the provider directory in a running consortium. */
class ProviderDirectoryIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId OTHER = new OrganizationId("hospital-b");

    @TempDir
    private static Path directory;

    @AutoClose
    private static LocalConsortium consortium;

    private static ConsortiumDirectoryLayout files;

    @BeforeAll
    static void start() throws Exception {
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        consortium = ConsortiumFixtures.startLocal(files);
    }

    @Test
    void doctorOfManyPatientsIsOneResourceThatBelongsToNone() throws Exception {
        List<String> patients = importConcurrently("1001");
        String byNpi = "/fhir/Practitioner?identifier=urn:npi%7C1001";
        String firstCard = card(patients.get(0));
        write("PUT", byNpi, doctor("1001").put("telecom", JsonArray.of(JsonObject.of("value", "555-0100"))));

        assertThat(get(byNpi).getInteger("total")).isOne();
        for (String patient : patients.subList(1, patients.size())) {
            eventually(() -> assertThat(asPatient(patient, "Patient/" + patient + "/$everything")
                            .body())
                    .contains("555-0100"));
        }
        assertThat(get("/v1/cards/" + firstCard + "/reads").encode()).doesNotContain("Practitioner");
        assertThat(get("/v1/cards").getJsonArray("cards"))
                .doesNotContain(CardId.directoryOf(HOSPITAL).value());
        String doctor = "Practitioner/" + textAt(get(byNpi), "/entry/0/resource/id");
        String writer = LocalKeyTokenIssuer.of(files).patientToken(HOSPITAL, patients.get(1));
        assertThat(send(
                                HOSPITAL,
                                writer,
                                "PUT",
                                "/fhir/" + doctor,
                                get("/fhir/" + doctor).encode())
                        .statusCode())
                .isEqualTo(403);

        erase(firstCard);

        assertThat(asPatient(patients.get(1), doctor).body()).contains("555-0100");
        assertThat(asPatient(patients.get(1), "Encounter?participant=" + doctor).body())
                .contains("\"total\":1");
        assertThat(send(
                                HOSPITAL,
                                "POST",
                                "/v1/cards/" + CardId.directoryOf(HOSPITAL) + "/erasures",
                                "{\"wholeCard\":true}")
                        .body())
                .contains("directory-misused");
    }

    @Test
    void packHasTheProvidersOfItsOwnContentsOnly() throws Exception {
        String patient = UUID.randomUUID().toString();
        write("POST", "/fhir", visit("transaction", patient, "kanariedoctor"));
        // A new provider that only a restricted entry uses would not reach the directory at all.
        write("POST", "/fhir/Practitioner", doctor("kanariesecret"));
        JsonObject restricted = visit("transaction", patient, "kanariesecret");
        restricted
                .getJsonArray("entry")
                .getJsonObject(2)
                .getJsonObject("resource")
                .put("meta", json("{security: [{code: 'R'}]}"));
        write("POST", "/fhir", restricted);
        listDoctorAsInsurer();
        String card = card(patient);
        Path pack = directory.resolve("card.zip");

        CommandResult.runIn(files, "export", "--card", card, "--out", pack.toString())
                .ok();

        VerifierOutput verdict = CliPackVerifier.run(pack, files.consortium());
        assertThat(verdict.lines()).contains("verified");
        assertThat(IndependentVerifier.check(pack, files.consortium())).isEqualTo(verdict);
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            byte[] providers = zip.getInputStream(zip.stream()
                            .filter(entry -> entry.getName()
                                    .contains(CardId.directoryOf(HOSPITAL).value()))
                            .findFirst()
                            .orElseThrow())
                    .readAllBytes();
            assertThat(new CanaryScanner(List.of("kanariedoctor")).find(providers))
                    .isPresent();
            assertThat(new CanaryScanner(List.of("kanariesecret")).find(providers))
                    .isEmpty();
        }
        assertThat(get("/v1/cards/" + card).getJsonArray("directory")).hasSize(2);
        eventually(() -> assertThat(send(OTHER, "GET", "/v1/cards/" + card, "").body())
                .contains("entries-withheld", "kanariedoctor")
                .doesNotContain("kanariesecret"));
    }

    @Test
    void transactionThatTimesOutIsCompletedAndItsRetryWritesNothing() throws Exception {
        String patient = UUID.randomUUID().toString();
        JsonObject transaction = visit("transaction", patient, "3003");
        String token = LocalKeyTokenIssuer.of(files).token(HOSPITAL, "clerk", LocalTokenScopes.ALL);

        HttpResponse<String> first = ConsortiumFixtures.send(ConsortiumFixtures.request(
                        consortium.addresses().services().get(HOSPITAL).resolve("/fhir"), token)
                .headers("content-type", "application/json", "prefer", "wait=0")
                .POST(HttpRequest.BodyPublishers.ofString(transaction.encode())));

        assertThat(first.statusCode()).isIn(200, 504);
        until(() -> get("/fhir/Encounter?participant.identifier=3003").getInteger("total") == 1);
        String doctor = textAt(write("POST", "/fhir", transaction), "/entry/1/fullUrl");
        assertThat(get(doctor + "/_history").getInteger("total")).isOne();
        assertThat(get("/v1/cards/" + card(patient) + "/history").getJsonArray("changes"))
                .hasSize(2);
    }

    @Test
    void importKeepsAMedicationFromAnotherServerOnThePatientsCard() throws Exception {
        Path file = Files.writeString(directory.resolve("two-servers.json"), """
                {"resourceType": "Bundle", "type": "collection", "entry": [
                 {"fullUrl": "https://drugs.example/Medication/1", "resource": {"resourceType": "Medication", "id": "1",
                  "code": {"text": "kanariedrug"}}},
                 {"fullUrl": "https://ehr.example/Patient/1", "resource": {"resourceType": "Patient", "id": "1",
                  "name": [{"family": "Lindqvist"}]}}]}
                """);

        String card = CommandResult.runIn(files, "submit", file.toString()).ok().card();

        assertThat(get("/v1/cards/" + card).getJsonObject("sections").encode()).contains("kanariedrug");
        assertThat(get("/fhir/Medication").encode()).containsOnlyOnce("kanariedrug");
    }

    @Test
    void bulkExportIsImportedCompletelyAndOnce() {
        String export = SampleDataLocator.folder("bulk").toString();

        assertThat(CommandResult.runIn(files, "submit", export).ok().text()).containsPattern("committed +329");
        assertThat(CommandResult.runIn(files, "submit", export).ok().text()).containsPattern("already there +329");
    }

    @Test
    void patientResolvesAllReferencesOfHerUsCoreRecord() throws Exception {
        Path record = SampleDataLocator.folder("us-core").resolve("uscore_bundle_patient_85.json");
        String card =
                CommandResult.runIn(files, "submit", record.toString()).ok().card();
        String patient = FhirIdAndSearchIndex.globalId(
                new CardId(card),
                "Patient",
                tree(get("/v1/cards/" + card).encode())
                        .at("/sections/identity/entries")
                        .valueStream()
                        .filter(entry -> entry.path("type").asText().equals("Patient"))
                        .findFirst()
                        .orElseThrow()
                        .path("id")
                        .asText());

        JsonNode everything = until(
                () -> tree(asPatient(patient, "Patient/" + patient + "/$everything?_count=500")
                        .body()),
                found -> found.path("total").asInt() >= 267);

        for (String reference : FoundReference.in(everything)
                .map(FoundReference::reference)
                .filter(reference -> reference.kind() != FhirReference.Kind.FRAGMENT)
                .map(FhirReference::text)
                .collect(Collectors.toSet())) {
            assertThat(asPatient(patient, reference).statusCode()).as(reference).isEqualTo(200);
        }
        assertThat(asPatient(patient, "PractitionerRole?endpoint:missing=false&_include=PractitionerRole:endpoint")
                        .body())
                .contains("/Endpoint/f85b5cca");
    }

    /** Sends batches and transactions at once, each with its own id for the doctor. Returns the Patients' ids. */
    private static List<String> importConcurrently(String npi) {
        List<CompletableFuture<String>> imports = IntStream.range(0, 8)
                .mapToObj(index -> CompletableFuture.supplyAsync(
                        () -> {
                            String patient = UUID.randomUUID().toString();
                            JsonObject bundle = visit(index % 2 == 0 ? "batch" : "transaction", patient, npi);
                            if (index % 4 < 2) {
                                bundle.getJsonArray("entry")
                                        .getJsonObject(1)
                                        .getJsonObject("request")
                                        .put("ifNoneExist", "identifier=urn:npi|" + npi);
                            }
                            write("POST", "/fhir", bundle);
                            return patient;
                        },
                        task -> new Thread(task).start()))
                .toList();
        return imports.stream().map(CompletableFuture::join).toList();
    }

    private static JsonObject visit(String bundleType, String patient, String npi) {
        String doctor = UUID.randomUUID().toString();
        List<JsonObject> entries = Stream.of(
                        json("{resourceType: 'Patient', id: ?, name: [{family: ?}]}", patient, patient),
                        doctor(npi).put("id", doctor),
                        json("""
                        {resourceType: 'Encounter', status: 'finished', class: {code: 'AMB'}, subject: {reference: ?},
                         participant: [{individual: {reference: ?}}]}
                        """, "Patient/" + patient, "Practitioner/" + doctor))
                .map(resource -> json(
                        "{resource: ?, request: {method: 'POST', url: ?}}",
                        resource,
                        resource.getString("resourceType")))
                .toList();
        return json("{resourceType: 'Bundle', type: ?, entry: ?}", bundleType, entries);
    }

    private static JsonObject doctor(String npi) {
        return json("{resourceType: 'Practitioner', identifier: [{system: 'urn:npi', value: ?}]}", npi);
    }

    /** Adds a change whose author has no role that writes the identity section, which verifiers must accept. */
    private static void listDoctorAsInsurer() throws Exception {
        assertThat(send(
                                new OrganizationId("insurer"),
                                "POST",
                                "/fhir/Practitioner",
                                doctor("2002").encode())
                        .statusCode())
                .isIn(201, 504);
        until(() -> get("/fhir/Practitioner?identifier=2002").getInteger("total") == 1);
    }

    private static void erase(String card) {
        String change = write("POST", "/v1/cards/" + card + "/erasures", JsonObject.of("wholeCard", true))
                .getString("change");
        consortium.addresses().services().keySet().stream()
                .filter(holder -> !holder.equals(HOSPITAL))
                .forEach(holder ->
                        until(() -> send(holder, "POST", "/v1/erasures/" + change + "/answer", "{\"approve\":true}")
                                        .statusCode()
                                == 204));
        until(() -> send(OTHER, "GET", "/v1/cards/" + card, "").body().contains("\"erased\""));
    }

    private static String card(String patient) throws Exception {
        return textAt(get("/v1/cards?patient=" + patient), "/cards/0");
    }

    private static JsonNode tree(String json) {
        return FhirJsonCodec.read(json.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonObject get(String path) throws Exception {
        return new JsonObject(send(HOSPITAL, "GET", path, "").body());
    }

    /** Reads at the hospital that wrote nothing, with the patient's own token. */
    private static HttpResponse<String> asPatient(String patient, String path) throws Exception {
        return send(OTHER, LocalKeyTokenIssuer.of(files).patientToken(OTHER, patient), "GET", "/fhir/" + path, "");
    }

    /** Sends a write, and repeats it while its outcome is pending. */
    private static JsonObject write(String method, String path, JsonObject body) {
        HttpResponse<String> response = until(
                () -> send(HOSPITAL, method, path, body.encode()),
                reply -> reply.statusCode() < 503 && !reply.body().matches("(?s).*\"status\":\"(202|503) .*"));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        assertThat(response.body()).doesNotContain("\"severity\":\"error\"");
        return new JsonObject(response.body());
    }

    private static HttpResponse<String> send(OrganizationId organization, String method, String path, String body)
            throws Exception {
        return send(
                organization,
                LocalKeyTokenIssuer.of(files).token(organization, "clerk", LocalTokenScopes.ALL),
                method,
                path,
                body);
    }

    private static HttpResponse<String> send(
            OrganizationId organization, String token, String method, String path, String body) throws Exception {
        return ConsortiumFixtures.send(ConsortiumFixtures.request(
                        consortium.addresses().services().get(organization).resolve(path), token)
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }
}

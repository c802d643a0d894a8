package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.proof.CliPackVerifier;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.OrganizationKeys;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.processes.Eventually;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows one card through a restricted entry, an exclusion and the end of that exclusion, in a running consortium. The
 * test searches everything that the excluded organization stores, and tries all of its keys on everything in Kafka.
 */
class RestrictedCardIT {

    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId EXCLUDED = new OrganizationId("hospital-b");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final String EARLIER = "kanarieearlierqzj";
    private static final String RESTRICTED = "kanarierestrictedqzj";
    private static final String LATER = "kanarielaterqzj";

    @TempDir
    private Path directory;

    private final String patient = UUID.randomUUID().toString();
    private ConsortiumDirectoryLayout files;
    private LocalConsortium consortium;
    private String card;

    @Test
    void excludedOrganizationStoresNoLaterAndNoRestrictedEntry() throws Exception {
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        try (LocalConsortium started = ConsortiumFixtures.startLocal(files)) {
            consortium = started;
            writeOrdinaryAndRestrictedEntry();
            JsonObject exclusion = write(consent("deny", EXCLUDED));
            String later = textAt(write(note(LATER)), "/meta/versionId");
            eventually(() -> assertThat(notes(CLINIC))
                    .contains(EARLIER, LATER, "entries-withheld")
                    .doesNotContain(RESTRICTED));

            assertThat(notes(EXCLUDED)).doesNotContain(EARLIER, LATER);
            assertExcludedOrganizationHasOnlyEarlierEntry(later);
            assertBothVerifiersAcceptPack();

            JsonObject naming = consent("permit", CLINIC);
            naming.getJsonObject("provision").put("securityLabel", label());
            write(naming);
            write(exclusion.put("status", "inactive"));
            eventually(() -> assertThat(notes(CLINIC)).contains(RESTRICTED).doesNotContain("entries-withheld"));
            eventually(
                    () -> assertThat(notes(EXCLUDED)).contains(EARLIER, LATER).doesNotContain(RESTRICTED));
        }
    }

    /** Sends one transaction, which the server must split by confidentiality level. */
    private void writeOrdinaryAndRestrictedEntry() throws Exception {
        List<JsonObject> entries = Stream.of(
                        json(
                                "{resourceType: 'Patient', id: ?, name: [{family: 'Ashgrove'}], birthDate:"
                                        + " '1966-03-27'}",
                                patient),
                        note(RESTRICTED).put("meta", JsonObject.of("security", label())),
                        note(EARLIER))
                .map(resource -> json("{resource: ?, request: {method: 'PUT', url: ?}}", resource, path(resource)))
                .toList();
        send(HOSPITAL, "POST", "/fhir", json("{resourceType: 'Bundle', type: 'transaction', entry: ?}", entries));
        card = textAt(new JsonObject(get(HOSPITAL, "/v1/cards")), "/cards/0");
        assertThat(notes(HOSPITAL)).contains(EARLIER, RESTRICTED);
        eventually(() -> assertThat(notes(EXCLUDED)).contains(EARLIER).doesNotContain(RESTRICTED));
    }

    private void assertExcludedOrganizationHasOnlyEarlierEntry(String later) throws Exception {
        eventually(() -> assertThat(column(EXCLUDED, "SELECT evidence FROM changes WHERE change_id = '" + later + "'"))
                .hasSize(1));
        List<byte[]> secrets = column(
                HOSPITAL,
                "SELECT secret FROM restricted_keys UNION SELECT section_key FROM section_keys WHERE change_id = '"
                        + later + "'");
        assertThat(secrets).as("the restricted key and the rotated section key").hasSize(2);
        for (CanaryScanner scanner : List.of(
                new CanaryScanner(List.of(RESTRICTED)),
                new CanaryScanner(List.of(LATER)),
                CanaryScanner.ofBytes(secrets))) {
            assertThat(scanner.findInFiles(files.organization(HOSPITAL))).isNotEmpty();
            assertThat(scanner.findInFiles(files.organization(EXCLUDED))).isEmpty();
        }
        assertThat(new CanaryScanner(List.of(EARLIER)).findInFiles(files.organization(EXCLUDED)))
                .isNotEmpty();

        List<Bytes> protecting = secrets.stream().map(Bytes::of).toList();
        List<Event> events =
                OrganizationKeys.events(consortium.running().kafka().common());
        OrganizationKeys author = new OrganizationKeys(files, HOSPITAL, events);
        OrganizationKeys excluded = new OrganizationKeys(files, EXCLUDED, events);
        assertThat(author.all()).containsAll(protecting);
        assertThat(excluded.all()).isNotEmpty().doesNotContainAnyElementsOf(protecting);
        assertThat(canaries(author.decrypt(events))).containsExactlyInAnyOrder(EARLIER, RESTRICTED, LATER);
        assertThat(canaries(excluded.decrypt(events))).containsExactly(EARLIER);
    }

    private static Set<String> canaries(List<byte[]> contents) {
        CanaryScanner scanner = new CanaryScanner(List.of(EARLIER, RESTRICTED, LATER));
        return contents.stream()
                .flatMap(content -> scanner.findAll(content).stream())
                .collect(Collectors.toSet());
    }

    private void assertBothVerifiersAcceptPack() throws Exception {
        Path pack = directory.resolve("card.zip");
        CommandResult.runIn(files, "export", "--as", HOSPITAL.value(), "--card", card, "--out", pack.toString())
                .ok();
        VerifierOutput verdict = CliPackVerifier.run(pack, files.consortium());
        assertThat(verdict.lines()).contains("verified");
        assertThat(IndependentVerifier.check(pack, files.consortium())).isEqualTo(verdict);

        StringBuilder contents = new StringBuilder();
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                contents.append(new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1));
            }
        }
        byte[] exported = contents.toString().getBytes(ISO_8859_1);
        assertThat(new CanaryScanner(List.of(LATER)).find(exported)).isPresent();
        assertThat(new CanaryScanner(List.of(RESTRICTED)).find(exported)).isEmpty();
    }

    private List<byte[]> column(OrganizationId organization, String sql) {
        return new SqliteFile(files.view(organization).resolve("view.db")).blobs(sql);
    }

    private JsonObject note(String text) {
        return json(
                "{resourceType: 'Observation', id: ?, status: 'final', code: {text: 'note'}, subject:"
                        + " {reference: ?}, valueString: ?}",
                UUID.randomUUID().toString(),
                "Patient/" + patient,
                text);
    }

    private JsonObject consent(String type, OrganizationId member) {
        JsonObject consent = new JsonObject(
                Buffer.buffer(FhirSamples.consent(UUID.randomUUID().toString(), patient, member.value(), "active")));
        consent.getJsonObject("provision").put("type", type);
        return consent;
    }

    private static JsonArray label() {
        return JsonArray.of(
                JsonObject.of("system", "http://terminology.hl7.org/CodeSystem/v3-Confidentiality", "code", "R"));
    }

    private static String path(JsonObject resource) {
        return resource.getString("resourceType") + "/" + resource.getString("id");
    }

    private String notes(OrganizationId organization) throws Exception {
        return get(organization, "/fhir/Observation?patient=" + patient);
    }

    private String get(OrganizationId organization, String path) throws Exception {
        return ConsortiumFixtures.send(request(organization, path)).body();
    }

    private JsonObject write(JsonObject resource) {
        return send(HOSPITAL, "PUT", "/fhir/" + path(resource), resource);
    }

    /** Sends a FHIR write, and repeats it while the server asks for that. */
    private JsonObject send(OrganizationId organization, String method, String path, JsonObject body) {
        HttpResponse<String> response = Eventually.until(
                () -> ConsortiumFixtures.send(request(organization, path)
                        .header("content-type", "application/fhir+json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body.encode()))),
                reply -> reply.statusCode() < 503);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return new JsonObject(response.body());
    }

    private HttpRequest.Builder request(OrganizationId organization, String path) {
        return ConsortiumFixtures.request(
                consortium.addresses().services().get(organization).resolve(path),
                LocalKeyTokenIssuer.of(files).token(organization, "clerk", LocalTokenScopes.ALL));
    }
}

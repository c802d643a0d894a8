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
import health.countersign.consortium.keys.PrivateWrappingKey;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Base64Url;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Wrap;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.local.FirstAmendmentSubmitter;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.processes.Eventually;
import health.countersign.store.content.SectionKeyContentCipher;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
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
    private static final String STORED_KEYS = "SELECT secret FROM restricted_keys"
            + " UNION SELECT section_key FROM section_keys UNION SELECT index_key FROM section_keys";
    private static final Pattern WRAPPING_KEY = Pattern.compile("\"algorithm\":\"X25519\",\"private\":\"([\\w-]+)\"");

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
            FirstAmendmentSubmitter.apply(files);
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
        assertThat(unwrappedKeys(HOSPITAL)).containsAll(protecting);
        assertThat(unwrappedKeys(EXCLUDED)).isNotEmpty().doesNotContainAnyElementsOf(protecting);
        assertThat(canariesDecryptableBy(HOSPITAL)).containsExactly(EARLIER, RESTRICTED, LATER);
        assertThat(canariesDecryptableBy(EXCLUDED)).containsExactly(EARLIER);
    }

    /** Tries each content key that an organization can derive on each change in Kafka, and returns the canaries. */
    private List<String> canariesDecryptableBy(OrganizationId organization) throws IOException, SQLException {
        Set<Bytes> keys = new HashSet<>(unwrappedKeys(organization));
        column(organization, STORED_KEYS).forEach(key -> keys.add(Bytes.of(key)));
        List<byte[]> contentKeys = new ArrayList<>();
        for (Bytes key : keys) {
            SectionKeySet section = new SectionKeySet(key, key);
            contentKeys.add(section.contentKey(Optional.empty()));
            keys.forEach(restricted -> contentKeys.add(section.contentKey(Optional.of(restricted))));
        }
        List<byte[]> contents = new ArrayList<>();
        for (Event event : events()) {
            if (event instanceof Event.ProposalSubmitted change) {
                contentKeys.forEach(key -> SectionKeyContentCipher.decrypt(
                                key, change.proposal().header(), change.ciphertext())
                        .ifPresent(contents::add));
            }
        }
        return Stream.of(EARLIER, RESTRICTED, LATER)
                .filter(canary -> contents.stream()
                        .map(new CanaryScanner(List.of(canary))::find)
                        .anyMatch(Optional::isPresent))
                .toList();
    }

    /** Returns the keys that an organization's private keys can decrypt, among all wraps in Kafka. */
    private Set<Bytes> unwrappedKeys(OrganizationId organization) throws IOException {
        List<PrivateWrappingKey> privateKeys = new ArrayList<>();
        try (Stream<Path> keyFiles = Files.list(files.keys(organization))) {
            for (Path file : keyFiles.toList()) {
                WRAPPING_KEY
                        .matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .forEach(found -> privateKeys.add(PrivateWrappingKey.of(Base64Url.decode(found.group(1)))));
            }
        }
        return events().stream()
                .flatMap(RestrictedCardIT::wraps)
                .flatMap(wrap -> privateKeys.stream().flatMap(key -> key.unwrap(wrap).stream()))
                .map(Bytes::of)
                .collect(Collectors.toSet());
    }

    private List<Event> events() {
        return LogContents.records(
                        consortium.running().kafka().common(),
                        Set.of(Topic.PROPOSALS.wire(), Topic.KEYS.wire())::contains)
                .stream()
                .flatMap(record -> EventCodec.decode(record.value()).stream())
                .toList();
    }

    private static Stream<Wrap> wraps(Event event) {
        if (event instanceof Event.KeysGiven given) {
            return Stream.of(given.index(), given.section());
        }
        if (event instanceof Event.RestrictedKeyGiven given) {
            return Stream.of(given.key());
        }
        return event instanceof Event.ProposalSubmitted submitted ? submitted.wraps().stream() : Stream.empty();
    }

    private void assertBothVerifiersAcceptPack() throws Exception {
        Path pack = directory.resolve("card.zip");
        CommandResult.runIn(files, "export", "--as", HOSPITAL.value(), "--card", card, "--out", pack.toString())
                .ok();
        VerifierOutput verdict = CliPackVerifier.run(pack, files.consortium());
        assertThat(verdict.lines()).contains("verified");
        assertThat(IndependentVerifier.launch(pack, files.consortium())).isEqualTo(verdict);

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

    private List<byte[]> column(OrganizationId organization, String sql) throws SQLException {
        String url =
                "jdbc:sqlite:file:%s?mode=ro".formatted(files.view(organization).resolve("view.db"));
        List<byte[]> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement query = connection.prepareStatement(sql);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                values.add(rows.getBytes(1));
            }
        }
        return values;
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

package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.GatewaySettings;
import health.countersign.gateway.GatewayVerticle;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.Pyx12Extension;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Starts a consortium and a billing office's gateway, and provides the steps of a claim cycle. */
abstract class X12GatewayTestBase {
    /** The tag of a test class whose consortium has competing insurers and billing offices. */
    static final String NETWORK = "network";

    static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final Path EXAMPLES = Path.of("../../services/gateway/src/test/resources/health/countersign/gateway/x12");
    static final String BILLING = "billing-office";
    static final String GATEWAY = "gateway";
    static final String NPI = "http://hl7.org/fhir/sid/us-npi";
    static final String PRACTICE =
            "\"serviceProvider\": {\"identifier\": {\"system\": \"" + NPI + "\", \"value\": \"1234567893\"}}";
    /** The segments of an 837P between ST and CLM, for the patient Ann Example. */
    static final String CLAIM_HEADING = """
            BHT*0019*00*B77*20260310*1745*CH~
            NM1*41*2*LAKESIDE*****46*LAKESIDE~PER*IC*DESK*TE*5550100100~NM1*40*2*COUNTERSIGN*****46*COUNTERSIGN~
            HL*1**20*1~NM1*85*2*LAKESIDE FAMILY PRACTICE*****XX*1234567893~
            N3*12 SHORE ROAD~N4*MADISON*WI*537030001~REF*EI*390000001~
            HL*2*1*22*0~SBR*P*18*******CI~NM1*IL*1*EXAMPLE*ANN****MI*W1~N3*4 BIRCH LANE~N4*MADISON*WI*53703~
            DMG*D8*19750403*F~NM1*PR*2*PRAIRIE*****PI*60054~
            """;

    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    private static final Map<String, RestClient> CLIENTS = new ConcurrentHashMap<>();

    @TempDir
    static Path directory;

    private static CliFixture cli;
    private static Vertx vertx;
    private static ConsortiumDirectoryLayout files;
    static URI gateway;

    @BeforeAll
    static void start(TestInfo test) throws IOException {
        cli = test.getTags().contains(NETWORK) ? CliFixture.startNetwork(directory) : CliFixture.start(directory);
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        vertx = Vertx.vertx();
        gateway = startGateway(
                BILLING,
                Map.of(
                        "zone", "America/Chicago",
                        "providers", Map.of("1122334455", "hospital-b"),
                        "folder", directory.resolve("claims").toString(),
                        "settle", "100ms",
                        "remittances", "1s"));
    }

    /** Starts an organization's gateway, and returns its address. */
    static URI startGateway(String organization, Map<String, Object> x12) {
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        GatewayVerticle verticle = new GatewayVerticle(
                settings(organization, x12),
                new VerticleDependencies(WallClock.system(), metrics, new HealthCheckRegistry(metrics)));
        vertx.deployVerticle(verticle).await();
        return URI.create("http://127.0.0.1:" + verticle.port());
    }

    private static GatewaySettings settings(String organization, Map<String, Object> x12) {
        String issuer = "countersign-laptop";
        Path journal = files.organization(new OrganizationId(organization)).resolve("gateway");
        Map<String, Object> auth = Map.of(
                "audience", organization,
                "issuers",
                        Map.of(
                                "local",
                                Map.of(
                                        "issuer",
                                        issuer,
                                        "jwks",
                                        files.issuerKeys().toString())),
                "outbound",
                        Map.of(
                                "local",
                                Map.of(
                                        "issuer",
                                        issuer,
                                        "key",
                                        files.issuerKey().toString())));
        return Settings.of(
                GatewaySettings.class,
                Map.of(
                        "management", Map.of("port", 0),
                        "http", Map.of("port", 0),
                        "auth", auth,
                        "organization", organization,
                        "service", address(organization).toString(),
                        "journal", Map.of("directory", journal.toString(), "key", "k".repeat(32)),
                        "delivery", Map.of("longest-pause", "1s"),
                        "x12", x12));
    }

    @AfterAll
    static void stop() throws IOException {
        CLIENTS.clear(); // Failsafe retries failed tests in the same JVM, and a retry must not reuse closed clients.
        vertx.close().await();
        queueOutputForValidation();
        cli.close();
    }

    /** Queues the X12 files in the gateways' folders, and those that the command line has saved. */
    private static void queueOutputForValidation() throws IOException {
        try (Stream<Path> all = Files.find(
                directory,
                3,
                (file, attributes) -> file.toString().matches(".*(/out/.*\\.837|\\.(999|277|835|271))"))) {
            for (Path file : all.toList()) {
                PYX12.add(Files.readString(file));
            }
        }
    }

    /** Queues the X12 files in a response for validation, and returns the response. */
    static Response validated(Response response) {
        String body = response.body().toString();
        if (body.contains("IEA*")) {
            PYX12.add(body.startsWith("{") ? body.replace("\"ISA*", "\nISA*").replace("\\n", "\n") : body);
        }
        return response;
    }

    static void assertApprovedWithoutRemark(JsonObject change) {
        assertThat(change.getString("state")).isEqualTo("committed");
        assertThat(objects(change.getJsonArray("approvals")))
                .isNotEmpty()
                .allSatisfy(approval -> assertThat(approval.getJsonArray("remarks", new JsonArray()))
                        .isEmpty());
    }

    /** Writes a file with one claim, for the patient with the identifier {@code MRN-<number>}. */
    static Path claim(String number, String frequency, String charge, String more) throws IOException {
        String set = """
                ST*837*0001*005010X222A1~%5$s
                CLM*%1$s*%3$s***11:B:%2$s*Y*A*Y*Y~REF*EA*MRN-%1$s~%4$sHI*ABK:J069~
                LX*1~SV1*HC:99213*%3$s*UN*1***1~DTP*472*D8*20260309~
                """.formatted(number, frequency, charge, more, CLAIM_HEADING);
        return Files.writeString(directory.resolve(UUID.randomUUID() + ".txt"), """
                ISA*00**00**ZZ*LAKESIDE*ZZ*COUNTERSIGN*260310*1745*^*00501*000000077*0*P*:~
                GS*HC*LAKESIDE*COUNTERSIGN*20260310*1745*77*X*005010X222A1~
                %sSE*%d*0001~GE*1*77~IEA*1*000000077~
                """.formatted(
                        set, set.chars().filter(each -> each == '~').count() + 1));
    }

    static CommandResult runCommand(String... words) {
        return CommandResult.runIn(files, words);
    }

    static CommandResult submit(Path file, String... more) {
        List<String> words = new ArrayList<>(List.of("submit", file.toString()));
        words.addAll(List.of(more));
        return cli.run(words.toArray(String[]::new));
    }

    static CommandResult submitUntilDecided(Path file) {
        return until(() -> submit(file), commandResult -> commandResult.exit() != 4);
    }

    static JsonObject awaitReason(String number, String reason) {
        return until(
                () -> objects(get(GATEWAY, "/v1/messages").body().toJsonObject().getJsonArray("messages")).stream()
                        .filter(message -> message.getJsonArray("numbers").contains(number))
                        .findFirst()
                        .orElseGet(JsonObject::new),
                message -> message.getString("reason", "").startsWith(reason));
    }

    static String patient(String author, String number, String birthDate) {
        return patient(author, number, birthDate, "Example", "Ann");
    }

    /** Submits a Patient whose resource id includes the name of the submitting organization, and returns that id. */
    static String patient(String author, String number, String birthDate, String family, String given) {
        return write(author, "Patient", number.replace("MRN", author + "-" + given), """
                "identifier": [{"system": "https://%s.example/mrn", "value": "%s"}], "birthDate": "%s",
                "name": [{"family": "%s", "given": ["%s"]}]
                """.formatted(
                        author, number, birthDate, family, given));
    }

    /**
     * Submits a finished Encounter for the patient.
     *
     * @param period a start time, or {@code start/end}
     */
    static String visit(String author, String patient, String period, String provider) {
        String id = "v" + UUID.randomUUID().toString().substring(0, 8);
        String[] times = period.split("/", -1);
        return write(author, "Encounter", id, """
                "status": "finished", "class": {"code": "AMB"}, "subject": {"reference": "Patient/%s"},
                "period": {"start": "%s", "end": "%s"}, %s
                """.formatted(patient, times[0], times[times.length - 1], provider));
    }

    static void respondToClaim(JsonObject claim, String paid) {
        respond(claim, """
                "outcome": "complete",
                "payment": {"type": {"text": "complete"}, "amount": {"value": %s, "currency": "USD"}}
                """.formatted(paid));
    }

    static void respond(JsonObject claim, String decision) {
        String number = claim.getJsonArray("identifier").getJsonObject(0).getString("value");
        write("insurer", "ClaimResponse", UUID.randomUUID().toString(), """
                "identifier": [{"value": "PM-%s"}], "status": "active", "type": %s, "use": "claim", "patient": %s,
                "created": "2026-03-20", "insurer": {"display": "Prairie Mutual"},
                "request": {"reference": "Claim/%s"}, %s
                """.formatted(
                        number, claim.getValue("type"), claim.getValue("patient"), claim.getValue("id"), decision));
    }

    static String write(String author, String type, String id, String fields) {
        String response = putUntilDecided(author, type, id, fields);
        assertThat(response).containsPattern("\"status\":\"20[01]");
        if (!type.equals("ClaimResponse")) {
            String change = response.replaceAll("(?s).*/_history/([0-9a-f]{64}).*", "$1");
            for (String other : List.of(BILLING, "hospital-a", "hospital-b")) {
                until(() -> "committed"
                        .equals(get(other, "/v1/proposals/" + change)
                                .body()
                                .toJsonObject()
                                .getString("state")));
            }
        }
        return id;
    }

    /** Sends a resource until it is committed or refused, and returns the batch response. */
    static String putUntilDecided(String author, String type, String id, String fields) {
        Buffer bundle = Buffer.buffer("""
                {"resourceType": "Bundle", "type": "batch", "entry": [{"request": {"method": "PUT", "url": "%1$s/%2$s"},
                 "resource": {"resourceType": "%1$s", "id": "%2$s", %3$s}}]}
                """.formatted(type, id, fields));
        return until(
                () -> client(author)
                        .post("/fhir", bundle, Map.of())
                        .await()
                        .body()
                        .toString(),
                text -> !text.matches("(?s).*\"status\":\"(202|50).*"));
    }

    static List<JsonObject> claims(String organization, String number, int count) {
        return until(
                () -> objects(get(organization, "/fhir/Claim?identifier=" + number)
                                .body()
                                .toJsonObject()
                                .getJsonArray("entry", new JsonArray()))
                        .stream()
                        .map(entry -> entry.getJsonObject("resource"))
                        .filter(resource -> resource.getString("resourceType").equals("Claim"))
                        .toList(),
                claims -> claims.size() == count);
    }

    static List<JsonObject> changes(String service, String number) {
        return objects(get(service, "/v1/trace/" + number).body().toJsonObject().getJsonArray("changes"));
    }

    /** Returns the files that the billing office's gateway has written to its folder. */
    static List<String> outputFiles(String suffix) throws IOException {
        return outputFiles("claims", suffix);
    }

    static List<String> outputFiles(String folder, String suffix) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> all = Files.list(directory.resolve(folder).resolve("out"))) {
            for (Path file : all.filter(each -> each.toString().endsWith(suffix))
                    .sorted()
                    .toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }

    static Response get(String service, String path) {
        return validated(client(service).get(path).await());
    }

    static RestClient client(String service) {
        return CLIENTS.computeIfAbsent(
                service,
                name -> name.equals(GATEWAY) ? client(gateway, BILLING, BILLING) : client(address(name), name, name));
    }

    static RestClient client(URI address, String audience, String caller) {
        String token = LocalKeyTokenIssuer.of(files)
                .withLifetime(Duration.ofHours(1))
                .tokenAt(new OrganizationId(audience), new OrganizationId(caller), "test", LocalTokenScopes.ALL);
        return RestClient.of(vertx, address, () -> Future.succeededFuture(token));
    }

    static URI address(String organization) {
        return Uncheck.get(() -> ProgramAddresses.read(files.addresses()))
                .services()
                .get(new OrganizationId(organization));
    }

    /** Bills 100 dollars for the visit of a new patient, and returns the Claim as the insurer reads it. */
    static JsonObject billNewPatient(String number, String segments) throws IOException {
        visit(
                "hospital-a",
                patient("hospital-a", "MRN-" + number, "1975-04-03"),
                "2026-03-09T08:00:00-05:00",
                PRACTICE);
        submitUntilDecided(claim(number, "1", "100", segments)).ok();
        return claims("insurer", number, 1).get(0);
    }

    static Path edit(Path file, String from, String to) throws IOException {
        return Files.writeString(file, Files.readString(file).replace(from, to));
    }
}

package health.countersign.lab.local;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.platform.auth.SiteScopes;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gateways of two competing sites and of their host, with a whole consortium. */
class SiteGatewayIT {
    private static final Participant HOST = Participant.parse("host");
    private static final Participant SOUTH = Participant.parse("host/south");
    private static final Participant EAST = Participant.parse("host/east");
    private static final Participant PLAN = Participant.parse("plan");
    private static final String ORDER = "OBR|1|P%1$s|F%1$s|24323-8^Panel^LN|||20261222073000\rOBX|1|NM|K||%1$s||||||F";
    private static final JsonMapper JSON = new JsonMapper();

    private static final Map<Participant, MllpReceiver> WARDS = new HashMap<>();
    private static final Map<Participant, LocalGatewayRunner> GATEWAYS = new HashMap<>();
    private static final Map<Participant, String> TOKENS = new HashMap<>();
    private static Vertx vertx;
    private static LocalConsortium consortium;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        vertx = Vertx.vertx();
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        List<PlannedFoundingMember> founders = List.of(
                new PlannedFoundingMember(HOST.member(), "Host", Set.of(Role.MEDICAL, Role.BILLING)),
                PlannedFoundingMember.of("partner", "Partner", "medical"),
                PlannedFoundingMember.of("plan", "Plan", "insurance"));
        consortium = ConsortiumFixtures.startLocal(
                files,
                FoundingTerms.withDefaults("sites", founders, "embedded")
                        .withProfiles(Map.of(PLAN.member(), FoundingTerms.SAMPLE_INSURER)));
        for (String site : List.of("south", "east")) {
            CommandResult.runIn(files, "site", "add", site, "--name", site, "--as", "host")
                    .ok();
        }
        for (Participant owner : List.of(HOST, SOUTH, EAST, PLAN)) {
            WARDS.put(owner, new MllpReceiver(vertx));
            Path feed = Files.writeString(
                    directory.resolve("feed.yaml"), WARDS.get(owner).localFeedSetting());
            GATEWAYS.put(
                    owner,
                    new LocalGatewayRunner(
                            files,
                            false,
                            Optional.of(feed).filter(_ -> owner.site().isPresent())));
            GATEWAYS.get(owner).start(List.of(owner.value()));
            TOKENS.put(owner, issueToken(owner));
        }
    }

    private static String issueToken(Participant caller) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(consortium.files()).withLifetime(Duration.ofHours(1));
        return caller.site()
                .map(site -> issuer.withUserClaims(Map.of(SiteScopes.CLAIM, site.name()))
                        .token(site.host(), "clerk", SiteScopes.ALL))
                .orElseGet(() -> issuer.token(caller.member(), "clerk", Set.of("cards:read", "cards:write")));
    }

    @AfterAll
    static void stop() {
        GATEWAYS.values().forEach(LocalGatewayRunner::close);
        if (consortium != null) {
            consortium.close();
        }
        vertx.close().await();
    }

    @Test
    void registrationIsTheSitesOwnAndPresentsItsCoverage() throws Exception {
        deliver(SOUTH, "ADT^A04", pid("1", "Abbott^Ann", "19800203"), coverage("M1"));
        // The same record number at a competitor neither matches nor contradicts the first patient.
        deliver(EAST, "ORU^R01", pid("1", "Brandt^Bea", "19551107"), ORDER.formatted("11.1"));

        assertThat(read(SOUTH, "/fhir/Patient?identifier=1"))
                .contains("Abbott", SOUTH.value())
                .doesNotContain("Brandt");
        assertThat(read(EAST, "/fhir/Patient?identifier=1"))
                .contains("Brandt", EAST.value())
                .doesNotContain("Abbott");
        assertThat(read(EAST, "/fhir/Observation?patient.identifier=1")).contains("11.1");
        assertThat(read(SOUTH, "/fhir/Observation?patient.identifier=1")).doesNotContain("F11.1");
        eventually(() -> assertThat(read(PLAN, "/fhir/Patient?identifier=1"))
                .contains("Abbott")
                .doesNotContain("Brandt"));
    }

    @Test
    void onlyTheSiteReachesItsMessages() throws Exception {
        deliver(SOUTH, "ADT^A04", pid("2", "Castro^Cleo", "19700405"));
        JsonNode refused = send(SOUTH, "ORU^R01", pid("2", "Dunmore^Dina", "19911230"), ORDER.formatted("22.2"));
        String path = "/v1/messages/" + refused.path("id").asText();

        assertThat(refused.path("reason").asText()).startsWith("patient-mismatch");
        assertThat(call(SOUTH, gateway(SOUTH, path + "/content"), "").body()).contains("Dunmore");
        for (Participant other : List.of(EAST, HOST)) {
            assertThat(call(other, gateway(SOUTH, path + "/content"), "").statusCode())
                    .isEqualTo(403);
            assertThat(call(other, gateway(SOUTH, "/v1/messages?format=hl7v2"), "MSH|")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(call(other, gateway(other, path), "").statusCode()).isEqualTo(404);
            assertThat(call(SOUTH, gateway(other, "/v1/messages"), "").statusCode())
                    .isEqualTo(403);
        }
        String control = refused.at("/numbers/0").asText();
        assertThat(read(EAST, "/v1/trace/2")).doesNotContain(cardOf(SOUTH, "2"));
        assertThat(read(SOUTH, "/v1/trace/2")).contains(cardOf(SOUTH, "2"));
        assertThat(read(SOUTH, "/v1/cards/%s/chart".formatted(cardOf(SOUTH, "2"))))
                .contains(control);
        assertThat(read(SOUTH, "/v1/cards/%s/reads".formatted(cardOf(SOUTH, "2"))))
                .contains("south/clerk", "message ");
    }

    @Test
    void feedHasTheOtherSitesResultsOnlyForASharedPatient() throws Exception {
        String ssn = "~312447781^^^SSA^SS";
        String atSouth = pid("3", "Ellery^Eve", "19640918").replace("^MR", "^MR" + ssn);
        String atEast = atSouth.replace("||3^^^&2.999.1", "||4^^^&2.999.2");
        deliver(SOUTH, "ADT^A04", atSouth);
        deliver(EAST, "ADT^A04", atEast);
        eventually(() -> assertThat(read(SOUTH, "/fhir/Patient?identifier=4")).contains("Ellery"));

        deliver(EAST, "ORU^R01", pid("5", "Fontaine^Fay", "19480125"), ORDER.formatted("55.5"));
        deliver(SOUTH, "ORU^R01", atSouth, ORDER.formatted("33.3"));
        deliver(EAST, "ORU^R01", atEast, "ARV|1|A|X|R", ORDER.formatted("66.6"));
        deliver(EAST, "ORU^R01", atEast, ORDER.formatted("44.4"));

        eventually(
                () -> assertThat(String.join("", WARDS.get(SOUTH).messages())).contains("|44.4|"));
        assertThat(String.join("", WARDS.get(SOUTH).messages())).doesNotContain("Fontaine", "|33.3|", "|66.6|");
        assertThat(call(SOUTH, gateway(SOUTH, "/v1/messages"), "").body()).doesNotContain("feed-change");
    }

    @Test
    void documentIsStoredForTheSite() throws Exception {
        String xml = """
                <ClinicalDocument xmlns='urn:hl7-org:v3'><id root='2.999.5' extension='1'/>
                <code code='34133-9' codeSystem='2.16.840.1.113883.6.1'/><effectiveTime value='20261201'/>
                <recordTarget><patientRole><id root='2.999.1' extension='6'/><patient>
                <name><given>Gia</given><family>Galloway</family></name><birthTime value='19390611'/>
                </patient></patientRole></recordTarget><component><structuredBody><component><section>
                <code code='10160-0'/></section></component></structuredBody></component></ClinicalDocument>""";

        assertThat(call(SOUTH, gateway(SOUTH, "/v1/documents"), xml).statusCode())
                .isEqualTo(200);

        eventually(() -> assertThat(read(SOUTH, "/fhir/DocumentReference?patient.identifier=6"))
                .contains(SOUTH.value()));
        assertThat(read(EAST, "/fhir/Patient?identifier=6")).doesNotContain("Galloway");
    }

    @Test
    void erasureReachesTheSitesMessages() throws Exception {
        String path =
                "/v1/messages/%s/content".formatted(deliver(SOUTH, "ADT^A04", pid("7", "Hartley^Hope", "19870719")));
        String output = CommandResult.runIn(
                        consortium.files(), "erasure", "propose", cardOf(SOUTH, "7"), "--whole-card", "--as", "host")
                .text();
        String erasure = Pattern.compile("[0-9a-f]{64}")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        assertThat(call(SOUTH, gateway(SOUTH, path), "").body()).contains("Hartley");

        eventually(() -> CommandResult.runIn(consortium.files(), "erasure", "approve", erasure, "--as", "partner")
                .ok());

        eventually(() ->
                assertThat(call(SOUTH, gateway(SOUTH, path), "").statusCode()).isIn(404, 410));
    }

    private static String pid(String number, String name, String birthDate) {
        return "PID|1||%s^^^&2.999.1&ISO^MR||%s||%s|F".formatted(number, name, birthDate);
    }

    private static String coverage(String member) {
        return "IN1|1|PLAN1|70001|Example Health Plan||||GRP1||||20200101" + "|".repeat(24) + member;
    }

    /** Sends a message that must be delivered, and returns its id. */
    private static String deliver(Participant sender, String type, String... segments) throws Exception {
        JsonNode status = send(sender, type, segments);
        assertThat(status.path("state").asText()).as(status.toString()).isEqualTo("delivered");
        return status.path("id").asText();
    }

    /** Sends a message, and returns its final status. */
    private static JsonNode send(Participant sender, String type, String... segments) throws Exception {
        String control = "C" + UUID.randomUUID().toString().substring(0, 8);
        String message = "MSH|^~\\&|EHR|A|||20261222083000||%s|%s|P|2.5.1\r%s"
                .formatted(type, control, String.join("\r", segments));
        assertThat(call(sender, gateway(sender, "/v1/messages?format=hl7v2"), message)
                        .body())
                .contains("MSA|AA|");
        return until(
                () -> JSON.readTree(call(sender, gateway(sender, "/v1/messages?number=" + control), "")
                                .body())
                        .at("/messages/0"),
                status -> status.path("state").asText().matches("delivered|refused"));
    }

    private static String cardOf(Participant site, String number) throws Exception {
        String version = JSON.readTree(read(site, "/fhir/Patient?identifier=" + number))
                .at("/entry/0/resource/meta/versionId")
                .asText();
        return JSON.readTree(read(site, "/v1/proposals/" + version))
                .required("card")
                .asText();
    }

    private static URI gateway(Participant owner, String path) {
        return GATEWAYS.get(owner).api(owner).resolve(path);
    }

    private static String read(Participant caller, String path) throws Exception {
        HttpResponse<String> response = call(
                caller, consortium.addresses().services().get(caller.member()).resolve(path), "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** Posts a body, or sends a GET request if the body is empty. */
    private static HttpResponse<String> call(Participant caller, URI address, String body) throws Exception {
        HttpRequest.Builder request = ConsortiumFixtures.request(address, TOKENS.get(caller));
        if (!body.isEmpty()) {
            request.header("content-type", body.startsWith("<") ? "application/xml" : "application/octet-stream")
                    .POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return ConsortiumFixtures.send(request);
    }
}

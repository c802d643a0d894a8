package health.countersign.lab.local;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.subscription.EndpointStub;
import health.countersign.platform.auth.SiteScopes;
import health.countersign.rules.resource.Site;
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
import java.util.stream.Stream;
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
    private static final Map<Participant, String> NPIS = Map.of(SOUTH, "1234567893", EAST, "1912301953");
    private static final JsonMapper JSON = new JsonMapper();
    private static final String CLAIM = """
            ISA*00**00**ZZ*SOUTH*ZZ*COUNTERSIGN*260410*0900*^*00501*000000008*0*P*:~
            GS*HC*SOUTH*COUNTERSIGN*20260410*0900*8*X*005010X222A1~ST*837*0001*005010X222A1~
            BHT*0019*00*B8*20260410*0900*CH~NM1*41*2*SOUTH*****46*SOUTH~PER*IC*DESK*TE*5550100100~
            NM1*40*2*COUNTERSIGN*****46*COUNTERSIGN~HL*1**20*1~NM1*85*2*SOUTH*****XX*1234567893~
            N3*12 SHORE ROAD~N4*MADISON*WI*537030001~REF*EI*390000001~HL*2*1*22*0~SBR*P*18*******CI~
            NM1*IL*1*IBARRA*IDA****MI*M8~N3*4 BIRCH LANE~N4*MADISON*WI*53703~DMG*D8*19750403*F~
            NM1*PR*2*EXAMPLE HEALTH PLAN*****PI*70001~CLM*C8*200***11:B:1*Y*A*Y*Y~REF*EA*8~HI*ABK:J069~
            LX*1~SV1*HC:99214*200*UN*1***1~DTP*472*D8*20260402~SE*24*0001~GE*1*8~IEA*1*000000008~
            """;
    private static final String REMITTANCE = """
            ISA*00**00**ZZ*PLAN*ZZ*COUNTERSIGN*260420*0900*^*00501*000000009*0*P*:~
            GS*HP*PLAN*COUNTERSIGN*20260420*0900*9*X*005010X221A1~ST*835*0001~
            BPR*I*110*C*CHK************20260420~TRN*1*K8*1410009999~N1*PR*EXAMPLE HEALTH PLAN~N3*PO BOX 41~
            N4*SAINT PAUL*MN*551010041~REF*2U*70001~PER*BL*DESK*TE*5550100222~N1*PE*SOUTH*XX*1234567893~LX*1~
            CLP*C8*1*200*115*25*12*ICN8*11*1~NM1*QC*1*IBARRA*IDA****MI*M8~SVC*HC:99214*200*115**1~DTM*472*20260402~
            CAS*CO*45*60~CAS*PR*3*25~PLB*1234567893*20261231*L6*5~SE*18*0001~GE*1*9~IEA*1*000000009~
            """;

    private static final Map<Participant, MllpReceiver> WARDS = new HashMap<>();
    private static final Map<Participant, LocalGatewayRunner> GATEWAYS = new HashMap<>();
    private static final Map<Participant, String> TOKENS = new HashMap<>();
    private static Vertx vertx;
    private static LocalConsortium consortium;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        LogConfigurator.quiet(false);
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
        Stream.of(HOST, SOUTH, EAST, PLAN).forEach(caller -> TOKENS.put(caller, issueToken(caller)));
        for (Participant site : List.of(SOUTH, EAST)) {
            addSite(site);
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
        }
    }

    private static void addSite(Participant site) {
        ObjectNode entry = new Site(site.site().orElseThrow(), "Site " + site).entry();
        entry.withArrayProperty("extension")
                .addObject()
                .put("url", "https://countersign.health/profile")
                .putArray("extension")
                .addObject()
                .put("url", "npi")
                .put("valueString", NPIS.get(site));
        put(HOST, "Organization/" + entry.path("id").asText(), entry.toString());
    }

    private static void put(Participant author, String name, String resource) {
        URI address = consortium.addresses().services().get(author.member()).resolve("/fhir/" + name);
        HttpRequest.Builder request = ConsortiumFixtures.request(address, TOKENS.get(author))
                .header("content-type", "application/fhir+json")
                .PUT(HttpRequest.BodyPublishers.ofString(resource));
        eventually(
                () -> assertThat(ConsortiumFixtures.send(request).statusCode()).isIn(200, 201));
    }

    private static String issueToken(Participant caller) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(consortium.files()).withLifetime(Duration.ofHours(1));
        return caller.site()
                .map(site -> issuer.withUserClaims(Map.of(SiteScopes.CLAIM, site.name()))
                        .token(site.host(), "clerk", SiteScopes.ALL))
                .orElseGet(() ->
                        issuer.token(caller.member(), "clerk", Set.of("cards:read", "cards:write", "profile:write")));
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
    void subscriptionDeliversOnlyTheSitesPatients() throws Exception {
        try (EndpointStub endpoint = new EndpointStub()) {
            String path = subscribe(SOUTH, endpoint.url("south"));
            subscribe(EAST, endpoint.url("east"));

            deliver(EAST, "ORU^R01", pid("8", "Ingram^Ida", "19520314"), ORDER.formatted("88.8"));
            eventually(() -> assertThat(endpoint.arrivals("east").toString()).contains("88.8"));
            deliver(SOUTH, "ORU^R01", pid("9", "Jarvis^Joy", "19930826"), ORDER.formatted("99.9"));
            eventually(() -> assertThat(endpoint.arrivals("south").toString()).contains("99.9"));

            assertThat(endpoint.arrivals("south").toString()).doesNotContain("88.8");
            assertThat(call(SOUTH, gateway(SOUTH, path + "/$events"), "").body())
                    .contains("99.9")
                    .doesNotContain("88.8", "\"error\"");
            assertThat(call(SOUTH, gateway(SOUTH, "/fhir/Subscription"), "").body())
                    .contains(gateway(SOUTH, path).toString());
            assertThat(call(EAST, gateway(EAST, path), "").statusCode()).isEqualTo(404);
            for (Participant other : List.of(EAST, HOST)) {
                assertThat(call(other, gateway(SOUTH, path), "").statusCode()).isEqualTo(403);
            }
        }
    }

    /** Subscribes to a site's results, and returns the path of the active subscription. */
    private static String subscribe(Participant site, String endpoint) throws Exception {
        String subscription =
                """
                {"resourceType": "Subscription", "status": "requested", "reason": "Results",
                 "criteria": "http://hl7.org/fhir/us/core/SubscriptionTopic/patient-data-feed",
                 "channel": {"type": "rest-hook", "endpoint": "%s", "payload": "application/fhir+json",
                  "_payload": {"extension": [{"url": "%s-payload-content", "valueCode": "full-resource"}]}}}""".formatted(endpoint, "http://hl7.org/fhir/uv/subscriptions-backport/StructureDefinition/backport");
        URI address = gateway(site, "/fhir/Subscription");
        HttpResponse<String> created = ConsortiumFixtures.send(ConsortiumFixtures.request(address, TOKENS.get(site))
                .header("content-type", "application/fhir+json")
                .POST(HttpRequest.BodyPublishers.ofString(subscription)));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        URI location = address.resolve(created.headers().firstValue("location").orElseThrow());
        eventually(() -> assertThat(call(site, location, "").body()).contains("\"status\":\"active\""));
        return location.getPath();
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

    @Test
    void onlyTheBillingSiteGetsThePayersCheck() throws Exception {
        String patient = pid("8", "Ibarra^Ida", "19750403").replace("^MR", "^MR~529418836^^^SSA^SS");
        deliver(SOUTH, "ADT^A04", patient, coverage("M8"));
        String id = JSON.readTree(read(SOUTH, "/fhir/Patient?identifier=8"))
                .at("/entry/0/resource/id")
                .asText();
        put(SOUTH, "Encounter/v8", """
                {"resourceType": "Encounter", "id": "v8", "status": "finished", "class": {"code": "AMB"},
                 "subject": {"reference": "Patient/%s"}, "period": {"start": "2026-04-02", "end": "2026-04-02"},
                 "serviceProvider": {"identifier": {"system": "http://hl7.org/fhir/sid/us-npi", "value": "%s"}}}
                """.formatted(id, NPIS.get(SOUTH)));
        deliver(EAST, "ADT^A04", patient.replace("||8^^^&2.999.1", "||9^^^&2.999.2"));
        eventually(() -> assertThat(read(EAST, "/fhir/Patient?identifier=8")).contains("Ibarra"));

        deliverFile(SOUTH, "/v1/claims", CLAIM);
        eventually(() -> assertThat(
                        call(PLAN, gateway(PLAN, "/v1/claims?number=C8"), "").body())
                .contains("CLM*C8*200"));
        deliverFile(PLAN, "/v1/remittances", REMITTANCE);

        eventually(() -> assertThat(call(SOUTH, gateway(SOUTH, "/v1/remittances?number=C8"), "")
                        .body())
                .contains("BPR*I*110", "TRN*1*K8", "CLP*C8*1*200*115", "PLB*"));
        for (Participant other : List.of(EAST, HOST)) {
            for (String query : List.of("number=C8", "number=K8", "since=2026-01-01T00:00:00Z")) {
                HttpResponse<String> response = call(other, gateway(other, "/v1/remittances?format=json&" + query), "");
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                assertThat(response.body()).doesNotContain("IBARRA", "K8", "C8");
            }
        }
        assertThat(read(EAST, "/v1/checks")).doesNotContain("K8");
        assertThat(read(EAST, "/v1/trace/C8")).doesNotContain("billing");
        assertThat(read(HOST, "/v1/checks")).contains("K8", SOUTH.value());
    }

    private static void deliverFile(Participant sender, String path, String file) {
        eventually(() -> {
            JsonNode report =
                    JSON.readTree(call(sender, gateway(sender, path), file).body());
            assertThat(report.at("/claims/0/state").asText())
                    .as(report.toString())
                    .isEqualTo("delivered");
        });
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

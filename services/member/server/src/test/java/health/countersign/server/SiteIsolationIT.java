package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.Site;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no route shows or changes the patients of another site, also after the read model was rebuilt. */
class SiteIsolationIT extends SiteTestBase {
    private static final String SECRET = "Canaryline";

    private final Person person = Person.next();
    private Registration south;
    private Registration east;
    private JsonObject observation;
    private String binary;

    @BeforeAll
    @Override
    void start() throws Exception {
        super.start();
        south = register(SOUTH, person);
        east = register(EAST, Person.next());
        addAllergy(east, "Latex");
        observation = create(
                SOUTH,
                ("{'resourceType':'Observation','status':'final','code':{'text':'%s'},'subject':%s,"
                                + "'identifier':[{'system':'urn:lab','value':'7'}],'effectiveDateTime':'2026-01-05'}")
                        .formatted(SECRET, south.reference()));
        binary = create(SOUTH, "{'resourceType':'Binary','contentType':'text/plain','data':'Q2FuYXJ5bGluZQ=='}")
                .getString("id");
    }

    /** Returns a request about south's patient for each route, with the body that the route needs. */
    private Map<String, String> requests() {
        Map<String, String> requests = new TreeMap<>();
        for (String route : SiteRoutes.ISOLATED) {
            String type = route.contains("Patient") ? south.id() : observation.getString("id");
            String request = route.replace(":card", south.card())
                    .replace(":change", versionOf(observation))
                    .replace(":version", versionOf(observation))
                    .replace(":anything", south.id())
                    .replace(":type", "Observation")
                    .replace(":id", route.contains("Binary") ? binary : type);
            requests.put(
                    request + query(route), route.startsWith("GET") || route.startsWith("DELETE") ? "" : body(route));
        }
        return requests;
    }

    private String query(String route) {
        return switch (route.substring(route.indexOf(' ') + 1)) {
            case "/v1/cards/:card/changed" -> "?since=" + "0".repeat(64);
            case "/fhir/Patient/$summary" -> "?identifier=http://hl7.org/fhir/sid/us-ssn%7C" + person.ssn();
            case "/fhir/Observation/$lastn" -> "?category=laboratory&patient=" + south.id();
            case "/fhir/:type" -> route.startsWith("P") && !route.startsWith("POST") ? "?identifier=urn:lab%7C7" : "";
            default -> "";
        };
    }

    private String body(String route) {
        String changed = "{'resourceType':'Observation','id':'%s','status':'amended','code':{'text':'x'},'subject':%s}"
                .formatted(observation.getString("id"), south.reference());
        if (route.startsWith("PATCH")) {
            return "[{'op':'replace','path':'/status','value':'amended'}]";
        }
        return switch (route.substring(route.indexOf(' ') + 1)) {
            case "/v1/cards" ->
                "{'entries':[{'resource':{'resourceType':'Patient','id':'%s'}}]}".formatted("p" + south.id());
            case "/v1/cards/:card/changes", "/v1/cards/:card/chart" ->
                "{'entries':[{'resource':%s}]}".formatted(changed);
            case "/v1/cards/:card/warnings", "/v1/readings" -> "{'resources':[%s]}".formatted(changed);
            case "/v1/cards/:card/lookups" -> "{'reason':'is treated here'}";
            case "/v1/cards/:card/import-gaps" -> "{'gaps':[]}";
            case "/v1/cards/:card/import-gaps/dismissal" -> "{'gaps':['%s']}".formatted("0".repeat(64));
            case "/v1/possible-duplicates/decisions" ->
                "{'cards':['%s','%s'],'decision':'same'}".formatted(east.card(), south.card());
            case "/v1/message-erasures" -> "{'messages':[]}";
            case "/v1/message-gaps" ->
                "{'message':'m1','identifiers':['%s'],'changes':['%s'],'gaps':[]}"
                        .formatted(person.ssn(), versionOf(observation));
            case "/v1/message-reads" ->
                "{'message':'m1','outbound':true,'identifiers':[],'patients':['%s'],'changes':[]}"
                        .formatted(south.id());
            case "/v1/message-search-keys" ->
                "{'identifier':'http://hl7.org/fhir/sid/us-ssn|%s'}".formatted(person.ssn());
            case "/v1/message-warnings" -> "{'entries':['Observation/%s']}".formatted(observation.getString("id"));
            case "/fhir/Patient/$check-erased" ->
                "{'resourceType':'Bundle','entry':[{'resource':%s}]}".formatted(person.patient());
            case "/fhir" ->
                "{'resourceType':'Bundle','type':'batch','entry':[{'request':{'method':'GET','url':'Observation'}}]}";
            case "/fhir/Binary" -> "{'resourceType':'Binary','contentType':'text/plain','data':'eA=='}";
            case "/fhir/Patient/$match" ->
                "{'resourceType':'Parameters','parameter':[{'name':'resource','resource':%s}]}"
                        .formatted(person.patient());
            case "/fhir/:type", "/fhir/:type/:id", "/fhir/:type/$validate" -> changed;
            default -> "";
        };
    }

    @Test
    void everyRouteHidesThePatientsOfAnotherSiteAlsoAfterARebuild() throws Exception {
        assertIsolated();

        consortium.stop(HOST);
        dropView();
        consortium.start(HOST);

        eventually(() -> assertThat(text(SOUTH, "/fhir/Observation?patient=" + south.id()))
                .contains(SECRET));
        eventually(() -> assertThat(allergies(east)).contains("Latex"));
        assertIsolated();
    }

    void dropView() throws Exception {
        deleteView(HOST);
    }

    private void assertIsolated() {
        SoftAssertions.assertSoftly(softly -> requests().forEach((request, body) -> {
            HttpResponse<Buffer> response = send(EAST, request, body);
            String text = Objects.toString(response.bodyAsString(), "");
            softly.assertThat(text)
                    .as(request)
                    .doesNotContain(SECRET, person.family(), person.ssn(), "not available to sites");
            if (request.contains(south.card()) || request.contains(versionOf(observation))) {
                softly.assertThat(response.statusCode())
                        .as(request + " " + text)
                        .isEqualTo(404);
            } else {
                // A malformed request would prove nothing.
                softly.assertThat(response.statusCode())
                        .as(request + " " + text)
                        .isNotIn(400, 415, 500);
                softly.assertThat(text).as(request).doesNotContain(south.card());
            }
        }));
        assertThat(versionOf(new JsonObject(text(SOUTH, "/fhir/Observation/" + observation.getString("id")))))
                .isEqualTo(versionOf(observation));
        for (String search : List.of("Observation?status=final", "Patient?family=" + person.family())) {
            assertThat(new JsonObject(text(EAST, "/fhir/" + search + "&_summary=count")).getInteger("total"))
                    .isZero();
            assertThat(new JsonObject(text(SOUTH, "/fhir/" + search + "&_summary=count")).getInteger("total"))
                    .isOne();
        }
    }

    @Test
    void siteReadsItsOwnPatientThroughEveryRoute() {
        requests().keySet().stream()
                .filter(request -> request.startsWith("GET"))
                .forEach(request -> assertThat(send(SOUTH, request, "").statusCode())
                        .as(request)
                        .isEqualTo(200));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v1/checks/00000000-0000-4000-8000-000000000000",
                "GET /v1/unmatched-amounts",
                "GET /v1/failed-changes",
                "GET /v1/gateway/messages",
                "GET /v1/reads/unclaimed",
                "GET /v1/consortium/status?security=true",
                "GET /v1/consortium/status?outages=true",
                "POST /v1/patient-queries",
                "POST /v1/cards/00000000-0000-4000-8000-000000000000/parties",
                "GET /fhir/AuditEvent",
                "GET /fhir/Group",
                "GET /fhir/Subscription",
                "GET /fhir/$export"
            })
    void otherRoutesRefuseSites(String request) {
        expect(403, send(SOUTH, request, ""));
    }

    @Test
    void erasureKeepsThePatientOutOnlyAtTheSitesThatHadHerAlsoAfterARebuild() throws Exception {
        Person erased = Person.next();
        String card = register(SOUTH, erased).card();
        String erasure = expect(202, post(HOST, "/v1/cards/" + card + "/erasures", JsonObject.of("wholeCard", true)))
                .bodyAsJsonObject()
                .getString("change");
        eventually(() ->
                expect(204, post(PARTNER, "/v1/erasures/" + erasure + "/answer", JsonObject.of("approve", true))));
        committed(HOST, erasure);
        consortium.stop(HOST);
        dropView();
        consortium.start(HOST);

        eventually(() -> assertThat(
                        send(SOUTH, "POST /fhir/Patient", erased.patient()).bodyAsString())
                .contains("patient-erased"));
        expect(201, send(EAST, "POST /fhir/Patient", erased.patient()));
    }

    @Test
    void tokenNeedsAnActiveSiteAndSiteScopes() {
        expect(403, send("unknown", "GET /fhir/Patient", ""));
        expect(
                403,
                sendWith(consortium.siteToken(HOST, SOUTH, "cards:read", "user/*.rs"), HOST, "GET /fhir/Patient", ""));
        expect(403, sendWith(consortium.tokenWithScopes(HOST, "site:read"), HOST, "GET /fhir/Patient", ""));
        expect(403, sendWith(consortium.siteToken(HOST, SOUTH, "site:read"), PARTNER, "GET /fhir/Patient", ""));
        expect(
                403,
                sendWith(consortium.siteToken(HOST, SOUTH, "site:read"), HOST, "POST /fhir/Patient", person.patient()));

        addSite(site("closed", "Closed Practice"));
        text("closed", "/fhir/Patient");
        addSite(site("closed", "Closed Practice").put("active", false));
        expect(403, send("closed", "GET /fhir/Patient", ""));
    }

    @Test
    void sitesChooseTheSameIdsIndependently() {
        for (String id : List.of("123", UUID.randomUUID().toString())) {
            Map<String, Person> people = Map.of(SOUTH, Person.next(), EAST, Person.next());
            for (String gender : List.of("unknown", "female")) {
                people.forEach((site, own) -> succeed(send(
                        site,
                        "PUT /fhir/Patient/" + id,
                        own.patient().replaceFirst("\\{", "{'id':'%s','gender':'%s',".formatted(id, gender)))));
            }

            people.forEach((site, own) ->
                    assertThat(text(site, "/fhir/Patient/" + id)).contains(own.family(), "female", "\"id\":\"" + id));
        }
    }

    @Test
    void importMatchesOnlyTheSitesOwnPatients() {
        Person imported = Person.next().withSsn("");
        String bundle =
                ("{'resourceType':'Bundle','type':'transaction','entry':[{'fullUrl':'urn:uuid:%s','resource':%s,"
                                + "'request':{'method':'POST','url':'Patient','ifNoneExist':'family=%s'}}]}")
                        .formatted(UUID.randomUUID(), imported.patient(), imported.family());

        for (String status : List.of("201", "200")) {
            for (String site : List.of(SOUTH, EAST)) {
                assertThat(succeed(send(site, "POST /fhir", bundle)).bodyAsString())
                        .contains("\"status\":\"" + status);
            }
        }
    }

    @Test
    void nobodyWritesInTheNameOfAnotherSite() {
        String forged = "{'meta':{'tag':[{'system':'%s','code':'hospital-a/south'}]},".formatted(Site.SYSTEM);
        for (String author : List.of(EAST, HOST)) {
            String patient = Person.next().patient().replaceFirst("\\{", forged + "'id':'p1',");
            JsonObject opened = succeed(
                            send(author, "POST /v1/cards", "{'entries':[{'resource':%s}]}".formatted(patient)))
                    .bodyAsJsonObject();

            eventually(() -> assertThat(text(author, "/v1/proposals/" + opened.getString("change")))
                    .contains("committed")
                    .doesNotContain("hospital-a/south"));
            expect(404, send(SOUTH, "GET /v1/cards/" + opened.getString("card"), ""));
        }
    }

    @Test
    void siteCannotChangeTheListOfSitesOrAnotherSitesProviders() {
        expect(
                403,
                send(
                        EAST,
                        "PUT /fhir/Organization/hosted-site-west",
                        site("west", "West").toString()));
        String doctor = "{'resourceType':'Practitioner','id':'1','name':[{'family':'%s'}]}";
        succeed(send(SOUTH, "PUT /fhir/Practitioner/1", doctor.formatted("Lind")));

        assertThat(send(EAST, "PUT /fhir/Practitioner/1", doctor.formatted("Moss"))
                        .statusCode())
                .isIn(403, 409);

        assertThat(text(SOUTH, "/fhir/Practitioner/1")).contains("Lind");
    }

    @Test
    void refusesUnknownSitesAndInsurersAsHosts() {
        assertThat(expect(422, deny(east, "suoth")).bodyAsString()).contains("site-invalid");
        ObjectNode ofInsurer = new Site(new SiteId(new OrganizationId("insurer"), "west"), "West").entry();
        assertThat(expect(422, send("insurer", "PUT /fhir/Organization/hosted-site-west", ofInsurer.toString()))
                        .bodyAsString())
                .contains("not an insurer");
    }
}

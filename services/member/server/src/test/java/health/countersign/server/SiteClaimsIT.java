package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Participant;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.member.profile.ProfileResource;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that competing sites bill one payer on the card of a shared patient, and that each has only its own claims.
 */
class SiteClaimsIT extends SiteBillingTestBase {
    private static final String SECRET = "Canaryline";
    private static final int CHARGE = 987_654_321;

    private final Person person = Person.next();
    private Registration card;
    private Registration atEast;
    private JsonObject southVisit;
    private JsonObject unbilled;
    private JsonObject eastClaim;
    private JsonObject southClaim;
    private JsonObject decision;
    private String request;

    /** The names of the entries that belong to south's claims. */
    private final List<String> secrets = new ArrayList<>();

    @BeforeAll
    @Override
    void start() throws Exception {
        super.start();
        card = register(SOUTH, person);
        atEast = admit(EAST, person, card);
        southVisit = visit(SOUTH, card);
        unbilled = visit(SOUTH, card);
        awaitAt(OFFICE, "Patient/" + card.id());
        southClaim = write(OFFICE, claim(card, npiOf(SOUTH), southVisit, CHARGE));
        awaitAt(SOUTH, nameOf(southClaim));
        eastClaim = write(EAST, claim(atEast, npiOf(EAST), visit(EAST, atEast), 200));
        awaitAt(PLAN, nameOf(eastClaim));
        JsonObject response = write(PLAN, response(card, nameOf(southClaim), "claim", SECRET));
        JsonObject payment = write(PLAN, payment("{'reference':'%s'}".formatted(nameOf(southClaim)), CHARGE - 1));
        request = requestOf(succeed(submit(SOUTH, authorizationRequest(person, SECRET))));
        awaitAt(PLAN, request);
        decision = write(PLAN, response(card, request, "preauthorization", SECRET));
        secrets.addAll(List.of(nameOf(southClaim), nameOf(response), nameOf(payment), request, nameOf(decision)));
    }

    private static String requestOf(HttpResponse<Buffer> response) {
        String reference = (String) at(response.bodyAsJsonObject(), "/entry/0/resource/request/reference");
        return "Claim/" + reference.substring(reference.lastIndexOf('/') + 1);
    }

    /**
     * Returns a request about south's claims for each billing route, and for the generic routes that can show claims.
     */
    private Map<String, String> requests() {
        Map<String, String> requests = new TreeMap<>();
        Stream<String> generic = Stream.of("", "/history", "/proposals", "/chart", "/changes/:change/proof")
                .map(path -> "GET /v1/cards/:card" + path);
        Stream.concat(SiteRoutes.BILLING.stream(), generic)
                .filter(route -> !route.equals("POST /fhir/Claim/$submit"))
                .forEach(route -> requests.put(
                        route.replace(":card", card.card())
                                        .replace(":change", versionOf(southClaim))
                                        .replace("Claim/:id", request)
                                        .replace("ClaimResponse/:id", nameOf(decision))
                                + query(route),
                        body(route)));
        Stream.of("Claim", "ClaimResponse", "PaymentNotice", "Patient/" + atEast.id() + "/$everything")
                .forEach(path -> requests.put("GET /fhir/" + path, ""));
        requests.put("GET /v1/proposals/" + versionOf(southClaim), "");
        requests.put(
                "POST /fhir",
                "{'resourceType':'Bundle','type':'batch','entry':[{'request':{'method':'GET','url':'Claim'}}]}");
        return requests;
    }

    private static String query(String route) {
        return switch (route) {
            case "GET /v1/receivables", "GET /v1/authorizations" -> "?list=all";
            case "GET /v1/cards/:card/visits" -> "?from=2026-04-02&to=2026-04-02&zone=UTC&author=" + HOST;
            default -> "";
        };
    }

    private String body(String route) {
        return switch (route) {
            case "POST /fhir/Claim/$inquire" -> authorizationRequest(person, "MRI");
            case "POST /fhir/CoverageEligibilityRequest/$submit" -> eligibilityRequest(atEast);
            default -> "";
        };
    }

    private static String eligibilityRequest(Registration patient) {
        return ("{'resourceType':'CoverageEligibilityRequest','status':'active','purpose':['validation'],"
                        + "'created':'2026-04-01','insurer':{'identifier':{'value':'70001'}},'patient':%s}")
                .formatted(patient.reference());
    }

    @Test
    void everyRouteHidesTheClaimsOfAnotherSiteAlsoAfterARebuild() throws Exception {
        assertIsolated();

        consortium.stop(HOST);
        deleteView(HOST);
        consortium.start(HOST);

        awaitAt(EAST, nameOf(eastClaim));
        assertIsolated();
    }

    private void assertIsolated() {
        secrets.forEach(name -> awaitAt(SOUTH, name));
        secrets.forEach(name -> awaitAt(OFFICE, name));
        for (String rival : List.of(EAST, WEST, RIVAL_OFFICE)) {
            secrets.forEach(name -> assertHidden(rival, name));
        }
        List<String> hidden = new ArrayList<>(List.of(SECRET, "98765432", "not available to sites"));
        secrets.forEach(name -> hidden.addAll(idsOf(name)));
        SoftAssertions.assertSoftly(softly -> requests().forEach((route, body) -> {
            HttpResponse<Buffer> own = send(SOUTH, route, body);
            softly.assertThat(own.statusCode())
                    .as(route + " " + own.bodyAsString())
                    .isEqualTo(200);
            for (String rival : List.of(EAST, WEST)) {
                HttpResponse<Buffer> response = send(rival, route, body);
                String text = response.bodyAsString();
                softly.assertThat(response.statusCode()).as(route + " " + text).isIn(200, 404, 422);
                softly.assertThat(text).as(rival + " " + route).doesNotContain(hidden);
                if (rival.equals(WEST)) {
                    softly.assertThat(text)
                            .as(route)
                            .doesNotContain(person.family())
                            .doesNotContain(idsOf(nameOf(southVisit)));
                }
            }
        }));
        assertOwnReports();
    }

    private void assertOwnReports() {
        assertThat(text(SOUTH, "/v1/receivables?list=all"))
                .contains(southClaim.getString("id"), "987654321")
                .doesNotContain(eastClaim.getString("id"));
        assertThat(text(EAST, "/v1/receivables?list=all")).contains(nameOf(eastClaim));
        assertThat(text(SOUTH, "/v1/unbilled-visits"))
                .contains(nameOf(unbilled))
                .doesNotContain(nameOf(southVisit));
        assertThat(text(EAST, "/v1/unbilled-visits"))
                .doesNotContain(idsOf(nameOf(unbilled)))
                .doesNotContain(idsOf(nameOf(southVisit)));
        assertThat(send(SOUTH, "POST /fhir/Claim/$inquire", authorizationRequest(person, "MRI"))
                        .bodyAsString())
                .contains(SECRET);
        assertThat(text(SOUTH, "/v1/authorizations?list=all")).contains(request);
        assertThat(text(SOUTH, "/v1/authorizations/report")).contains(PLAN);
        assertThat(text(WEST, "/v1/authorizations/report")).doesNotContain(PLAN);
        assertThat(new JsonObject(text(EAST, "/fhir/ClaimResponse?_summary=count")).getInteger("total"))
                .isZero();
    }

    /** Returns an entry's id on the card, and its global id, which a site sees unless it has written the entry. */
    private List<String> idsOf(String name) {
        String[] parts = name.split("/", 2);
        return List.of(parts[1], FhirIdAndSearchIndex.globalId(new CardId(card.card()), parts[0], parts[1]));
    }

    private void assertHidden(String reader, String name) {
        String type = name.substring(0, name.indexOf('/'));
        idsOf(name).forEach(id -> expect(404, send(reader, "GET /fhir/%s/%s".formatted(type, id), "")));
    }

    @Test
    void competitorAndItsOfficeChangeNothing() {
        JsonObject canceled = southClaim
                .copy()
                .put("status", "cancelled")
                .put("patient", JsonObject.of("reference", "Patient/" + atEast.id()));
        String paid = payment("{'reference':'%s'}".formatted(nameOf(southClaim)), 5);
        String changes = "POST /v1/cards/%s/changes".formatted(card.card());
        awaitAt(RIVAL_OFFICE, nameOf(eastClaim));
        for (String rival : List.of(EAST, RIVAL_OFFICE)) {
            expect(
                    403,
                    send(
                            rival,
                            changes,
                            "{'entries':[{'resource':%s}],'bases':{'%s':'%s'}}"
                                    .formatted(canceled, nameOf(southClaim), versionOf(southClaim))));
            HttpResponse<Buffer> update = put(rival, canceled);
            assertThat(update.statusCode()).as(update::bodyAsString).isIn(403, 409, 412);
            assertThat(send(rival, "POST /fhir/PaymentNotice", paid).statusCode())
                    .isIn(403, 422);
            expect(403, send(rival, "POST /fhir/Claim", claim(atEast, "{'display':'South Orthopedics'}", unbilled, 1)));
        }
        expect(403, send(RIVAL_OFFICE, "POST /fhir/Claim", claim(card, npiOf(SOUTH), unbilled, 1)));
        assertThat(versionOf(new JsonObject(text(SOUTH, "/fhir/" + nameOf(southClaim)))))
                .isEqualTo(versionOf(southClaim));
    }

    @Test
    void sitesUseTheSameNumbersIndependently() {
        JsonObject paid = write(EAST, payment("{'identifier':{'system':'urn:claims','value':'C1'}}", 20));
        awaitAt(PLAN, nameOf(paid));
        awaitAt(RIVAL_OFFICE, nameOf(paid));
        assertHidden(SOUTH, nameOf(paid));
        assertHidden(OFFICE, nameOf(paid));

        String own = requestOf(succeed(submit(EAST, authorizationRequest(person, "MRI"))));
        assertThat(own).isNotEqualTo(request);
        assertHidden(SOUTH, own);
    }

    @Test
    void officeOfSeveralSitesMustNameOneUnlessTheCardHasOnlyOne() {
        Person shared = Person.next();
        Registration first = register(WEST, shared);
        String unnamed = "{'display':'Dr. Lind'}";
        awaitAt(OFFICE, "Patient/" + first.id());
        expect(404, send(RIVAL_OFFICE, "GET /fhir/Patient/" + first.id(), ""));
        JsonObject ofWest = write(OFFICE, claim(first, unnamed, visit(WEST, first), 100));

        JsonObject visit = visit(SOUTH, admit(SOUTH, shared, first));
        eventually(() -> assertThat(text(OFFICE, "/v1/cards/" + first.card())).contains("South Orthopedics"));
        assertThat(expect(422, send(OFFICE, "POST /fhir/Claim", claim(first, unnamed, visit, 100)))
                        .bodyAsString())
                .contains("provider-unknown");
        JsonObject ofSouth = write(OFFICE, claim(first, npiOf(SOUTH), visit, 100));
        succeed(put(OFFICE, ofWest.copy().put("status", "cancelled")));

        eventually(() -> assertThat(text(WEST, "/fhir/" + nameOf(ofWest))).contains("cancelled"));
        awaitAt(SOUTH, nameOf(ofSouth));
        expect(404, send(SOUTH, "GET /fhir/" + nameOf(ofWest), ""));
        expect(404, send(WEST, "GET /fhir/" + nameOf(ofSouth), ""));
    }

    @Test
    void siteCannotBillWithAnotherSitesNpi() {
        expect(403, send(EAST, "POST /fhir/Claim", claim(atEast, npiOf(SOUTH), visit(EAST, atEast), 300)));
    }

    @Test
    void officeDoesNotBillForItsOwnSiteWithTheNpiOfAnother() {
        assertThat(expect(422, send(OFFICE, "POST /fhir/Claim", claim(card, npiOf(EAST), unbilled, 400)))
                        .bodyAsString())
                .contains("provider-unknown");
        // West does not have the card, and the office has not accepted this NPI.
        String unknown = npiOf(WEST).replace(NPIS.get(WEST), "1000000004");
        assertThat(expect(422, send(OFFICE, "POST /fhir/Claim", claim(card, unknown, unbilled, 400)))
                        .bodyAsString())
                .contains("provider-unknown");
    }

    @Test
    void admittedOfficeFollowsEarlierChangesAndLeavesWithItsExcludedSiteWhichStillSettles() {
        Person shared = Person.next();
        Registration first = register(SOUTH, shared);
        Registration second = admit(EAST, shared, first);
        String registration = versionOf(new JsonObject(text(SOUTH, "/fhir/Patient/" + first.id())));
        awaitAt(RIVAL_OFFICE, "Patient/" + first.id());
        assertThat(text(RIVAL_OFFICE, "/v1/proposals/" + registration)).contains(first.card());
        expect(404, send(OTHER_PLAN, "GET /v1/proposals/" + registration, ""));
        JsonObject claim = write(EAST, claim(second, npiOf(EAST), visit(EAST, second), 100));

        succeed(deny(first, EAST));

        eventually(() -> assertThat(new JsonObject(text(SOUTH, "/v1/cards/" + first.card())).getJsonArray("parties"))
                .contains(OFFICE)
                .doesNotContain(RIVAL_OFFICE));
        write(EAST, copay(nameOf(claim)));
        String invoice = "{'resourceType':'Invoice','status':'issued','subject':%s,'issuer':%s}";
        assertThat(send(
                                HOST,
                                "POST /fhir/Invoice",
                                invoice.formatted(
                                        "{'reference':'Patient/%s'}"
                                                .formatted(FhirIdAndSearchIndex.globalId(
                                                        new CardId(first.card()), "Patient", first.id())),
                                        npiOf(EAST)))
                        .bodyAsString())
                .contains("has excluded the site");
        expect(409, send(EAST, "POST /fhir/Claim", claim(second, npiOf(EAST), visit(SOUTH, first), 100)));
    }

    private static String copay(String claim) {
        return ("{'resourceType':'PaymentReconciliation','status':'active','created':'2026-04-21',"
                        + "'paymentDate':'2026-04-21','paymentAmount':{'value':20,'currency':'USD'},'detail':[{"
                        + "'type':{'coding':[{'system':'%s','code':'patient-payment'}]},"
                        + "'request':{'reference':'%s'},'amount':{'value':20,'currency':'USD'}}]}")
                .formatted("https://countersign.health/posting-types", claim);
    }

    @Test
    void siteBillsAPayerThatOnlyItHasAccepted() {
        ObjectNode north = new ProfileResource(site("north", "North Clinic"))
                .accepting(
                        Participant.parse(OTHER_PLAN),
                        new MemberProfile(List.of(), List.of("70003"), List.of(), List.of()));
        addSite(north);
        for (String site : List.of("north", SOUTH)) {
            Registration patient = register(site, Person.next());
            JsonObject claim = write(
                    site,
                    ("{'resourceType':'Invoice','status':'issued','subject':%s,"
                                    + "'recipient':{'identifier':{'value':'70003'}}}")
                            .formatted(patient.reference()));
            if (site.equals(SOUTH)) {
                assertThat(text(site, "/v1/cards/" + patient.card())).doesNotContain(OTHER_PLAN);
            } else {
                awaitAt(OTHER_PLAN, nameOf(claim));
            }
        }
    }

    @Test
    void checkForSitesWithDifferentOfficesReachesOnlyTheirHost() {
        String path = "/v1/checks/" + UUID.randomUUID();
        String check = check("K1", NPIS.get(SOUTH), person);
        succeed(send(PLAN, "PUT " + path, check));

        eventually(() -> text(HOST, path));
        Stream.of(OFFICE, RIVAL_OFFICE).forEach(office -> expect(404, send(office, "GET " + path, "")));
        expect(403, send(SOUTH, "GET " + path, ""));
        Stream.of(SOUTH, EAST)
                .forEach(site -> assertThat(text(site, "/v1/checks")).doesNotContain("K1"));
    }

    @Test
    void checkWithTheHostsNpiReachesTheSiteWhoseClaimsItPays() {
        Person only = Person.next();
        Registration west = register(WEST, only);
        awaitAt(PLAN, nameOf(write(WEST, claim(west, npiOf(WEST), visit(WEST, west), 20))));

        succeed(send(PLAN, "PUT /v1/checks/" + UUID.randomUUID(), check("K2", "1457390016", only)));

        eventually(() -> assertThat(text(WEST, "/v1/checks")).contains("K2"));
        assertThat(text(SOUTH, "/v1/checks")).doesNotContain("K2");
    }

    private static String check(String number, String npi, Person patient) {
        return ("{'number':'%s','date':'2026-04-20','currency':'USD','total':10,'payer':{'id':'70001'},"
                        + "'payee':{'npi':'%s'},'lines':[{'kind':'claim','amount':10,'charge':20,'number':'C1',"
                        + "'patient':{'family':'%s'}}]}")
                .formatted(number, npi, patient.family());
    }

    @Test
    void onlyTheSitesOwnOfficeBillsItsRestrictedVisit() {
        Person shared = Person.next();
        Registration first = register(SOUTH, shared);
        Registration second = admit(EAST, shared, first);
        JsonObject visit = visit(SOUTH, first);
        JsonObject label = JsonObject.of("system", ConfidentialityCodes.SYSTEM, "code", "R");
        succeed(put(SOUTH, visit.put("meta", JsonObject.of("security", JsonArray.of(label)))));
        String search =
                "/v1/cards/%s/visits?from=2026-04-02&to=2026-04-02&zone=UTC&author=%s".formatted(first.card(), HOST);
        awaitAt(RIVAL_OFFICE, "Patient/" + first.id());

        assertThat(text(OFFICE, search)).contains("Encounter/");
        assertThat(text(RIVAL_OFFICE, search) + text(EAST, search)).doesNotContain("Encounter/");
        JsonObject claim = write(OFFICE, claim(first, npiOf(SOUTH), visit, 100));
        awaitAt(SOUTH, nameOf(claim));
        assertThat(text(SOUTH, "/fhir/" + nameOf(claim))).contains("confidential");
        expect(404, send(EAST, "GET /fhir/" + nameOf(claim), ""));
        assertThat(send(EAST, "POST /fhir/Claim", claim(second, npiOf(EAST), visit, 100))
                        .statusCode())
                .isEqualTo(422);
    }

    @Test
    void siteProfileIsValidatedLikeThatOfAMember() {
        String path = "PUT /fhir/Organization/hosted-site-fourth";
        for (ObjectNode invalid : List.of(
                withProfile(site("fourth", "Fourth"), "1000000004", PLAN),
                withProfile(site("fourth", "Fourth"), "1457390016", OFFICE))) {
            assertThat(expect(422, send(HOST, path, invalid.toString())).bodyAsString())
                    .contains("profile-invalid");
        }
    }
}

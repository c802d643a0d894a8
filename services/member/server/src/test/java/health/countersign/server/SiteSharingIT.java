package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteAdmission;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checks that a site gets and loses its patients' records as a member would. */
class SiteSharingIT extends SiteTestBase {
    private static final String PENICILLIN = "Penicillin";

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void secondSiteGetsTheAllergyWithItsSourceUntilThePatientExcludesIt() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        addAllergy(south, PENICILLIN);

        Registration east = register(EAST, person);
        addAllergy(east, "Latex");

        eventually(() -> assertThat(allergies(east)).contains(PENICILLIN));
        eventually(() -> assertThat(allergies(south)).contains("Latex"));
        assertThat(east.card()).isNotEqualTo(south.card());
        assertThat(text(EAST, "/v1/cards/" + east.card() + "/chart")).contains("\"source\":\"South Orthopedics\"");
        assertThat(accessLog(south)).contains("admission", "(site hospital-a/east)");

        succeed(deny(south, EAST));

        assertThat(allergies(east)).contains("Latex").doesNotContain(PENICILLIN);
        eventually(() -> expect(409, send(EAST, "POST /v1/cards/" + east.card() + "/changes", observation(east))));
        assertThat(allergies(south)).contains("Latex", PENICILLIN);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void siteAndMemberGetEachOthersRecordsButOtherSitesDoNot() {
        Person person = Person.next();
        Registration clinic = register(CLINIC, person);
        addAllergy(clinic, PENICILLIN);

        Registration south = register(SOUTH, person);
        addAllergy(south, "Latex");

        eventually(() -> assertThat(allergies(south)).contains(PENICILLIN));
        eventually(() -> assertThat(allergies(clinic)).contains("Latex"));
        assertThat(text(CLINIC, "/v1/cards/" + clinic.card() + "/chart")).contains("\"source\":\"South Orthopedics\"");
        expect(404, send(EAST, "GET /v1/cards/" + clinic.card(), ""));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void siteThatHasImportedThePatientFollowsAnotherSitesLink() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        String visit = ("{'request':{'method':'POST','url':'Encounter'},'resource':{'resourceType':'Encounter',"
                + "'status':'finished','class':{'code':'%s'},'subject':%s}}");
        succeed(send(
                SOUTH,
                "POST /fhir",
                "{'resourceType':'Bundle','type':'transaction','entry':[%s,%s]}"
                        .formatted(
                                visit.formatted("AMB", south.reference()),
                                visit.formatted("EMER", south.reference()))));

        addAllergy(register(EAST, person), PENICILLIN);

        eventually(() -> assertThat(allergies(south)).contains(PENICILLIN));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void hostRegistersItsSitesPatientOnACardOfItsOwn() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        addAllergy(south, PENICILLIN);
        String match = "{'resourceType':'Parameters','parameter':[{'name':'resource','resource':%s}]}";

        assertThat(text(HOST, "/fhir/Patient?identifier=" + person.ssn())).contains("\"total\":0");
        assertThat(succeed(send(HOST, "POST /fhir/Patient/$match", match.formatted(person.patient())))
                        .bodyAsString())
                .contains("\"total\":0");
        Registration host = register(HOST, person);
        addAllergy(host, "Latex");

        assertThat(host.card()).isNotEqualTo(south.card());
        eventually(() -> assertThat(allergies(host)).contains(PENICILLIN));
        eventually(() -> assertThat(allergies(south)).contains("Latex"));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void hostsStaffCannotAdmitASiteByHand() {
        Registration south = register(SOUTH, Person.next());
        Site east = new Site(new SiteId(new OrganizationId(HOST), EAST), "East Pediatrics");
        String admission =
                "{'entries':[{'resource':%s}]}".formatted(new SiteAdmission(east, CardId.random(), true).resource());

        assertThat(expect(403, send(HOST, "POST /v1/cards/" + south.card() + "/changes", admission))
                        .bodyAsString())
                .contains("Only the service can admit a site");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void importedPatientIsLookedUpOnlyAtHerNextVisit() {
        Person person = Person.next();
        addAllergy(register(SOUTH, person), PENICILLIN);
        String bundle = "{'resourceType':'Bundle','type':'batch','entry':[{'resource':%s,"
                + "'request':{'method':'POST','url':'Patient'}}]}";
        succeed(await(consortium
                .anonymous(HOST, HttpMethod.POST, "/fhir")
                .putHeader("prefer", "wait=60, handling=lenient")
                .bearerTokenAuthentication(consortium.siteToken(HOST, EAST, "site:read", "site:write"))
                .sendJson(new JsonObject(bundle.formatted(person.patient()).replace('\'', '"')))));
        JsonObject found = new JsonObject(text(EAST, "/fhir/Patient?identifier=" + person.ssn()));
        Registration east =
                registration(EAST, found.getJsonArray("entry").getJsonObject(0).getJsonObject("resource"));

        // Lookups run in order, so the import's would have run before this one.
        Registration later = register(EAST, Person.next());
        eventually(() -> assertThat(accessLog(later)).contains("TREAT"));
        assertThat(accessLog(east)).doesNotContain("TREAT");

        create(
                EAST,
                "{'resourceType':'Encounter','status':'arrived','class':{'code':'AMB'},'subject':%s}"
                        .formatted(east.reference()));
        eventually(() -> assertThat(allergies(east)).contains(PENICILLIN));
    }

    private static String accessLog(Registration at) {
        return text(HOST, "/v1/cards/" + at.card() + "/reads?writes=true&limit=999");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void siteDoesNotReturnWithItsHost() {
        Registration south = register(SOUTH, Person.next());
        String card = "/v1/cards/" + south.card();

        handOver(HOST, card, CLINIC, PARTNER);
        handOver(PARTNER, card, CLINIC, HOST, PARTNER);
        addAllergy(new Registration(PARTNER, south.id(), south.card()), PENICILLIN);

        eventually(() -> assertThat(text(HOST, card)).contains(PENICILLIN));
        assertThat(text(SOUTH, card)).doesNotContain(PENICILLIN);
        expect(409, send(SOUTH, "POST " + card + "/changes", observation(south)));
    }

    private static void handOver(String author, String card, String... parties) {
        JsonArray list = JsonArray.of((Object[]) parties);
        eventually(() -> succeed(send(
                author,
                "POST " + card + "/parties",
                JsonObject.of("parties", list, "history", true).encode())));
        eventually(() -> assertThat(new JsonObject(text(PARTNER, card)).getJsonArray("parties"))
                .isEqualTo(list));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void optOutAndExclusionLookLikeNoMatch() {
        for (String excluded : List.of("", EAST)) {
            Person person = Person.next();
            Registration south = register(SOUTH, person);
            succeed(deny(south, excluded));

            Registration east = register(EAST, person);

            assertThat(lookUp(east)).isZero();
            expect(404, decide(east, south, "same"));
            expect(404, send(EAST, "GET /v1/cards/" + south.card(), ""));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void personDecidesACloseMatchAndCanTakeTheDecisionBack() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        addAllergy(south, PENICILLIN);
        Registration east = register(EAST, person.withSsn(""));

        assertThat(lookUp(east)).isOne();
        assertThat(text(EAST, "/v1/possible-duplicates?card=" + east.card()))
                .contains("record-elsewhere", "South Orthopedics")
                .doesNotContain(person.ssn());
        assertThat(allergies(east)).contains("record-elsewhere").doesNotContain(PENICILLIN);

        expect(202, decide(east, south, "same"));
        eventually(() -> assertThat(allergies(east)).contains(PENICILLIN));

        expect(202, decide(east, south, "different"));
        eventually(() -> assertThat(
                        send(EAST, "GET /v1/cards/" + south.card(), "").bodyAsString())
                .doesNotContain(PENICILLIN));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void siteWithoutDiscoveryIsNotFound() {
        ObjectNode clinic = site("recovery", "Recovery Clinic");
        clinic.putArray("extension")
                .addObject()
                .put("url", "https://countersign.health/profile-sharing")
                .putArray("extension")
                .addObject()
                .put("url", "discovery")
                .put("valueString", "off");
        addSite(clinic);
        Person person = Person.next();
        register("recovery", person);

        assertThat(lookUp(register(EAST, person))).isZero();
        assertThat(lookUp(register(CLINIC, person.withSsn(""))))
                .as("only the card of east")
                .isOne();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void restrictedEntryStaysWithItsSiteOnASharedCard() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        JsonObject allergy = addAllergy(south, PENICILLIN);
        String label = "'meta':{'security':[{'system':'%s','code':'R'}]}".formatted(ConfidentialityCodes.SYSTEM);
        String condition =
                "{'resourceType':'Condition',%s'code':{'text':'HIV infection'},'subject':" + south.reference() + "}";
        JsonObject unlabeled = create(SOUTH, condition.formatted(""));
        String id = unlabeled.getString("id");
        JsonObject secret = succeed(send(
                        SOUTH, "PUT /fhir/Condition/" + id, condition.formatted("'id':'%s',%s,".formatted(id, label))))
                .bodyAsJsonObject();
        Registration east = register(EAST, person);
        eventually(() -> assertThat(allergies(east)).contains(PENICILLIN));

        assertThat(text(SOUTH, "/fhir/Condition?patient=" + south.id())).contains("HIV infection");
        assertHiddenFrom(east, south, List.of(unlabeled, secret));
        assertThat(text(EAST, "/v1/cards/" + south.card() + "/reads?writes=true"))
                .doesNotContain("south/nurse");
        String overwrite = "{'entries':[{'resource':{'resourceType':'Condition','id':'%s',%s,'subject':%s}}]}"
                .formatted(id, label, south.reference());
        expect(409, send(EAST, "POST /v1/cards/" + south.card() + "/changes", overwrite));
        String blind = "{'entries':[{'resource':{'resourceType':'AllergyIntolerance','id':'%s','patient':%s}}]}"
                .formatted(allergy.getString("id"), south.reference());
        assertThat(send(EAST, "POST /v1/cards/" + south.card() + "/changes", blind)
                        .bodyAsString())
                .contains("base-missing");
        assertImportGapStaysWith(south);
        expect(404, send(EAST, "DELETE /v1/proposals/" + versionOf(allergy), ""));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void correctionByAnotherSiteNeedsTheVersionAndNamesBothSites() {
        Person person = Person.next();
        Registration south = register(SOUTH, person);
        addAllergy(south, PENICILLIN);
        Registration east = register(EAST, person);
        eventually(() -> assertThat(allergies(east)).contains(PENICILLIN));
        JsonObject allergy = new JsonObject(allergies(east))
                .getJsonArray("entry").stream()
                        .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                        .filter(resource -> resource.containsKey("code"))
                        .findFirst()
                        .orElseThrow()
                        .put("criticality", "high");
        String update = "PUT /fhir/AllergyIntolerance/" + allergy.getString("id");

        JsonObject blind = allergy.copy();
        blind.remove("meta");
        assertThat(send(EAST, update, blind.encode()).bodyAsString()).contains("base-missing");
        succeed(send(EAST, update, allergy.encode()));

        assertThat(allergies(south)).contains("high", "East Pediatrics").doesNotContain("South Orthopedics");
        assertThat(text(SOUTH, "/v1/cards/" + south.card() + "/chart"))
                .contains("South Orthopedics (changed by East Pediatrics)");
    }

    private static void assertHiddenFrom(Registration east, Registration south, List<JsonObject> versions) {
        String card = "/v1/cards/" + south.card();
        for (String path : List.of("", "/history", "/proposals", "/chart", "/chart/history", "/warnings")) {
            assertThat(text(EAST, card + path)).as(path).doesNotContain("HIV infection");
        }
        assertThat(text(EAST, "/fhir/Patient/" + east.id() + "/$everything")).doesNotContain("HIV infection");
        for (JsonObject version : versions) {
            String proof = card + "/changes/" + versionOf(version) + "/proof";
            JsonObject change =
                    new JsonObject(text(EAST, proof)).getJsonArray("changes").getJsonObject(0);
            assertThat(change.getJsonArray("leaves")).isEmpty();
            assertThat(change.getJsonArray("maskedLeaves", new JsonArray()))
                    .as("only hashes, with which the browser accounts for the change")
                    .allMatch(leaf -> ((JsonArray) leaf).size() == 1);
            assertThat(text(SOUTH, proof)).doesNotContain("\"leaves\":[]");
            assertThat(send(EAST, "GET /v1/proposals/" + versionOf(version), "").bodyAsString())
                    .doesNotContain("HIV infection");
        }
    }

    private static void assertImportGapStaysWith(Registration south) {
        String card = "/v1/cards/" + south.card();
        String refused = "{'resourceType':'Condition','code':{'text':'Gout'},'subject':%s,'onsetDateTime':'never'}"
                .formatted(south.reference());
        succeed(send(
                SOUTH,
                "POST /fhir",
                "{'resourceType':'Bundle','type':'batch','entry':[{'request':{'method':'POST','url':'Condition'},"
                        + "'resource':%s}]}".formatted(refused)));

        assertThat(text(SOUTH, card)).contains("Gout");
        assertThat(text(EAST, card)).doesNotContain("Gout");
    }

    private static String observation(Registration at) {
        return "{'entries':[{'resource':{'resourceType':'Observation','id':'%s','status':'final','code':{'text':'x'},"
                        .formatted(UUID.randomUUID())
                + "'subject':%s}}]}".formatted(at.reference());
    }
}

package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.Site;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;

/**
 * Base class for the tests of sites. Hospital A hosts the sites south and east, and hospital B is its partner and that
 * of the clinic.
 */
abstract class SiteTestBase extends MemberApiTestBase {
    static final String HOST = "hospital-a";
    static final String PARTNER = "hospital-b";
    static final String CLINIC = "clinic";
    static final String SOUTH = "south";
    static final String EAST = "east";

    private static final Map<String, String> SITES = Map.of(SOUTH, "South Orthopedics", EAST, "East Pediatrics");

    /** A patient's registration at one provider. */
    record Registration(String provider, String id, String card) {
        String reference() {
            return "{'reference':'Patient/%s'}".formatted(id);
        }
    }

    /** The details of an invented person, who resembles no other. */
    record Person(String family, String ssn, LocalDate birthDate) {
        private static final AtomicInteger COUNT = new AtomicInteger();

        static Person next() {
            int number = COUNT.incrementAndGet();
            String family = new Random(number)
                    .ints(9, 'a', 'z' + 1)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining("", "Q", ""));
            return new Person(
                    family,
                    "%03d-%02d-%04d".formatted(101 + number * 37 % 500, 11 + number * 7 % 80, 1_001 + number * 397),
                    LocalDate.of(1950, 1, 3).plusDays(number * 401L));
        }

        Person withSsn(String other) {
            return new Person(family, other, birthDate);
        }

        String patient() {
            String identifier = "'identifier':[{'system':'http://hl7.org/fhir/sid/us-ssn','value':'%s'}],";
            return "{'resourceType':'Patient',%s'name':[{'family':'%s','given':['Ines']}],'birthDate':'%s'}"
                    .formatted(ssn.isEmpty() ? "" : identifier.formatted(ssn), family, birthDate);
        }
    }

    List<PlannedFoundingMember> founders() {
        return SampleTerms.DEFAULT.founders();
    }

    @Override
    EmbeddedConsortium found() throws Exception {
        OrganizationId host = new OrganizationId(HOST);
        OrganizationId partner = new OrganizationId(PARTNER);
        FoundingTerms terms = SampleTerms.withSharing(
                founders(),
                Map.of(host, List.of(partner), partner, List.of(host), new OrganizationId(CLINIC), List.of(partner)));
        EmbeddedConsortium founded = new EmbeddedConsortium(directory, stores(), true, terms);
        founded.reservePorts();
        return founded;
    }

    @BeforeAll
    @Override
    void start() throws Exception {
        super.start();
        SITES.forEach((id, name) -> addSite(site(id, name)));
    }

    static ObjectNode site(String id, String name) {
        return new Site(new SiteId(new OrganizationId(HOST), id), name).entry();
    }

    static void addSite(ObjectNode entry) {
        succeed(send(HOST, "PUT /fhir/Organization/" + entry.path("id").asText(), entry.toString()));
    }

    /**
     * Sends a request as a member or a site.
     *
     * @param request the method and the path
     * @param body JSON, which may have single quotes
     */
    static HttpResponse<Buffer> send(String provider, String request, String body) {
        boolean isMember = consortium.memberIds().contains(new OrganizationId(provider));
        String token = isMember
                ? consortium.tokenWithScopes(provider, "cards:read", "cards:write", "profile:write")
                : consortium.siteToken(HOST, provider, "site:read", "site:write");
        return sendWith(token, isMember ? provider : HOST, request, body);
    }

    static HttpResponse<Buffer> sendWith(String token, String service, String request, String body) {
        String[] parts = request.split(" ", 2);
        HttpRequest<Buffer> http = consortium
                .anonymous(service, HttpMethod.valueOf(parts[0]), parts[1])
                .putHeader("prefer", parts[0].equals("GET") ? "wait=0" : "wait=60")
                .bearerTokenAuthentication(token);
        String type = parts[0].equals("PATCH") ? "application/json-patch+json" : "application/json";
        return await(
                body.isEmpty()
                        ? http.send()
                        : http.putHeader("content-type", type).sendBuffer(Buffer.buffer(body.replace('\'', '"'))));
    }

    static HttpResponse<Buffer> succeed(HttpResponse<Buffer> response) {
        assertThat(response.statusCode()).as(response::bodyAsString).isBetween(200, 202);
        return response;
    }

    static String text(String provider, String path) {
        return succeed(send(provider, "GET " + path, "")).bodyAsString();
    }

    static JsonObject create(String provider, String resource) {
        String type = new JsonObject(resource.replace('\'', '"')).getString("resourceType");
        return succeed(send(provider, "POST /fhir/" + type, resource)).bodyAsJsonObject();
    }

    static Registration register(String provider, Person person) {
        return registration(provider, create(provider, person.patient()));
    }

    static Registration registration(String provider, JsonObject patient) {
        String card = new JsonObject(text(provider, "/v1/proposals/" + versionOf(patient))).getString("card");
        return new Registration(provider, patient.getString("id"), card);
    }

    static String versionOf(JsonObject resource) {
        return resource.getJsonObject("meta").getString("versionId");
    }

    static JsonObject addAllergy(Registration at, String substance) {
        return create(
                at.provider(),
                "{'resourceType':'AllergyIntolerance','code':{'text':'%s'},'patient':%s,'clinicalStatus':{'coding':[{"
                                .formatted(substance, at.reference())
                        + "'system':'http://terminology.hl7.org/CodeSystem/allergyintolerance-clinical',"
                        + "'code':'active'}]}}");
    }

    static String allergies(Registration at) {
        return text(at.provider(), "/fhir/AllergyIntolerance?patient=" + at.id());
    }

    /** Records an exclusion of a site, or an opt-out if the site is empty. */
    static HttpResponse<Buffer> deny(Registration at, String site) {
        String actor = (",'actor':[{'role':{'coding':[{'code':'IRCP'}]},'reference':{'identifier':"
                        + "{'system':'%s','value':'%s/%s'}}}]")
                .formatted(Site.SYSTEM, HOST, site);
        return send(
                at.provider(),
                "POST /fhir/Consent",
                ("{'resourceType':'Consent','status':'active','patient':%s,'category':[{'text':'x'}],"
                                + "'scope':{'coding':[{'code':'patient-privacy'}]},"
                                + "'policyRule':{'coding':[{'code':'%s'}]},'provision':{'type':'deny'%s}}")
                        .formatted(at.reference(), site.isEmpty() ? "OPTOUT" : "OPTIN", site.isEmpty() ? "" : actor));
    }

    /** Returns the number of other cards that a provider's lookup finds. */
    static int lookUp(Registration at) {
        String body = "{'reason':'is treated here','members':['%s']}".formatted(PARTNER);
        return succeed(send(at.provider(), "POST /v1/cards/%s/lookups".formatted(at.card()), body))
                .bodyAsJsonObject()
                .getInteger("matches");
    }

    static HttpResponse<Buffer> decide(Registration at, Registration other, String decision) {
        return send(
                at.provider(),
                "POST /v1/possible-duplicates/decisions",
                "{'cards':['%s','%s'],'decision':'%s'}".formatted(at.card(), other.card(), decision));
    }
}

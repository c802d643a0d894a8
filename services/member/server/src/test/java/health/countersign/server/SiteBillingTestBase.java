package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.CardId;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Participant;
import health.countersign.member.profile.ProfileResource;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;

/**
 * Base class for the tests of sites that bill. South and west share one billing office. East has the other, which also
 * works for their host.
 */
abstract class SiteBillingTestBase extends SiteTestBase {
    private static final String PAS = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/";

    static final String WEST = "west";
    static final String OFFICE = "billing-office";
    static final String RIVAL_OFFICE = "rival-office";
    static final String PLAN = "insurer";
    static final String OTHER_PLAN = "rival-insurer";
    static final Map<String, String> NPIS = Map.of(SOUTH, "1234567893", EAST, "1912301953", WEST, "1740283852");

    @Override
    List<PlannedFoundingMember> founders() {
        return FoundingTerms.networkExample().founders();
    }

    @BeforeAll
    @Override
    void start() throws Exception {
        super.start();
        addSite(withProfile(site(SOUTH, "South Orthopedics"), NPIS.get(SOUTH), OFFICE));
        addSite(withProfile(site(EAST, "East Pediatrics"), NPIS.get(EAST), RIVAL_OFFICE));
        addSite(withProfile(site(WEST, "West Dermatology"), NPIS.get(WEST), OFFICE));
        putProfile(HOST, withProfile(profile(HOST), "1457390016", RIVAL_OFFICE));
        putProfile(OFFICE, accepting(accepting(profile(OFFICE), SOUTH), WEST));
        putProfile(RIVAL_OFFICE, accepting(accepting(profile(RIVAL_OFFICE), SOUTH), EAST));
        for (String member : List.of(OFFICE, RIVAL_OFFICE, PLAN)) {
            eventually(() -> assertThat(text(member, "/fhir/Organization?_count=100"))
                    .contains(NPIS.get(WEST), "West Dermatology", "Profile of " + HOST, "Profile of " + RIVAL_OFFICE));
        }
    }

    static ObjectNode withProfile(ObjectNode organization, String npi, String office) {
        ArrayNode values = organization
                .withArrayProperty("extension")
                .addObject()
                .put("url", "https://countersign.health/profile")
                .putArray("extension");
        values.addObject().put("url", "npi").put("valueString", npi);
        values.addObject().put("url", "office").put("valueString", office);
        return organization;
    }

    private static ObjectNode profile(String member) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "Organization")
                .put("id", "profile-" + member)
                .put("name", "Profile of " + member);
    }

    private static ObjectNode accepting(ObjectNode profile, String site) {
        return new ProfileResource(profile)
                .accepting(
                        Participant.parse(HOST + "/" + site),
                        new MemberProfile(List.of(NPIS.get(site)), List.of(), List.of(), List.of()));
    }

    private static void putProfile(String member, ObjectNode profile) {
        succeed(send(member, "PUT /fhir/Organization/profile-" + member, profile.toString()));
    }

    /** Registers a known patient at another site, and returns her first card once that site is admitted to it. */
    static Registration admit(String site, Person person, Registration first) {
        register(site, person);
        String id = FhirIdAndSearchIndex.globalId(new CardId(first.card()), "Patient", first.id());
        awaitAt(site, "Patient/" + id);
        return new Registration(site, id, first.card());
    }

    /** Stores a resource, with a random id unless it has one. */
    static JsonObject write(String author, String resource) {
        JsonObject parsed = new JsonObject(resource.replace('\'', '"'));
        String id = parsed.getString("id", UUID.randomUUID().toString());
        return succeed(put(author, parsed.put("id", id))).bodyAsJsonObject();
    }

    static HttpResponse<Buffer> put(String author, JsonObject resource) {
        return send(author, "PUT /fhir/" + nameOf(resource), resource.encode());
    }

    static String nameOf(JsonObject resource) {
        return resource.getString("resourceType") + "/" + resource.getString("id");
    }

    static void awaitAt(String reader, String name) {
        eventually(() -> text(reader, "/fhir/" + name));
    }

    static JsonObject visit(String site, Registration card) {
        return write(
                site,
                ("{'resourceType':'Encounter','status':'finished','class':{'code':'AMB'},'subject':%s,"
                                + "'period':{'start':'2026-04-02','end':'2026-04-02'},'serviceProvider':%s}")
                        .formatted(card.reference(), npiOf(site)));
    }

    static String npiOf(String site) {
        return "{'identifier':{'system':'http://hl7.org/fhir/sid/us-npi','value':'%s'}}".formatted(NPIS.get(site));
    }

    /** Returns a claim to the sample insurer. All claims have the same number, as those of competitors can. */
    static String claim(Registration card, String provider, JsonObject visit, int charge) {
        return ("{'resourceType':'Claim','status':'active','use':'claim','type':{'text':'professional'},"
                        + "'created':'2026-04-10',"
                        + "'identifier':[{'system':'urn:claims','value':'C1'}],'priority':{"
                        + "'text':'normal'},'patient':%s,'provider':%s,"
                        + "'insurer':{'identifier':{'value':'70001'}},"
                        + "'insurance':[{'sequence':1,'focal':true,'coverage':{'identifier':{'value':'M1'}}}],"
                        + "'item':[{'sequence':1,'productOrService':{'text':'Visit'},'encounter':[{"
                        + "'reference':'%s'}]}],"
                        + "'total':{'value':%d,'currency':'USD'}}")
                .formatted(card.reference(), provider, nameOf(visit), charge);
    }

    static String response(Registration card, String claim, String use, String note) {
        return ("{'resourceType':'ClaimResponse','status':'active','use':'%s','type':{"
                        + "'text':'professional'},'created':'2026-04-20',"
                        + "'outcome':'complete','disposition':'%s','patient':%s,'request':{'reference':'%s'},"
                        + "'insurer':{'identifier':{'system':'%s','value':'%s'}}%s}")
                .formatted(
                        use,
                        note,
                        card.reference(),
                        claim,
                        MemberReferenceResolver.SYSTEM,
                        PLAN,
                        use.equals("claim")
                                ? ""
                                : ",'item':[{'itemSequence':1,'adjudication':[{'category':{"
                                        + "'text':'submitted'},'extension':[{'url':'"
                                        + PAS + "extension-reviewAction',"
                                        + "'extension':[{'url':'" + PAS
                                        + "extension-reviewActionCode','valueCodeableConcept':{'coding':[{"
                                        + "'system':'https://codesystem.x12.org/005010/306','code':'A1'}]}}]}]}]}]");
    }

    static String payment(String claim, int amount) {
        return ("{'resourceType':'PaymentNotice','status':'active','created':'2026-04-21','request':%s,"
                        + "'payment':{'display':'Check'},"
                        + "'recipient':{'display':'Practice'},'amount':{'value':%d,'currency':'USD'}}")
                .formatted(claim, amount);
    }

    /** Returns a PAS request. All requests have the same identifier and provider. */
    static String authorizationRequest(Person person, String note) {
        String claim =
                ("{'resourceType':'Claim','id':'c','status':'active','use':'preauthorization','created':'2026-04-01',"
                                + "'type':{'text':'professional'},'priority':{'text':'normal'},"
                                + "'identifier':[{'system':'urn:requests','value':'R1'}],"
                                + "'patient':{'reference':'Patient/p'},'provider':{'identifier':{'system':'http://hl7.org/fhir/sid/us-npi','value':'1999999984'}},"
                                + "'insurer':{'identifier':{'value':'70001'}},"
                                + "'insurance':[{'sequence':1,'focal':true,'coverage':{'identifier':{'value':'M1'}}}],"
                                + "'item':[{'sequence':1,'productOrService':{'text':'%s','coding':[{"
                                + "'system':'http://www.ama-assn.org/go/cpt','code':'72148'}]}}]}")
                        .formatted(note);
        return ("{'resourceType':'Bundle','type':'collection','entry':[{"
                        + "'fullUrl':'https://ehr.example/Claim/c','resource':%s},"
                        + "{'fullUrl':'https://ehr.example/Patient/p','resource':%s}]}")
                .formatted(claim, person.patient().replaceFirst("\\{", "{'id':'p',"));
    }

    static HttpResponse<Buffer> submit(String site, String request) {
        return await(consortium
                .anonymous(HOST, HttpMethod.POST, "/fhir/Claim/$submit")
                .putHeader("prefer", "wait=0")
                .putHeader("content-type", "application/fhir+json")
                .bearerTokenAuthentication(consortium.siteToken(HOST, site, "site:read", "site:write"))
                .sendBuffer(Buffer.buffer(request.replace('\'', '"'))));
    }
}

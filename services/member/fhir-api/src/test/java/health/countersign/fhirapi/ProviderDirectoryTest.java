package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.RequestSpan;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which resources go to a provider directory, and how they are found. JSON literals use single quotes. */
@Tag("campaign")
class ProviderDirectoryTest {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final CardId DIRECTORY = CardId.directoryOf(new OrganizationId(A));
    private static final String NPI = "'identifier':[{'system':'urn:npi','value':'17'}]";
    private static final String BY_NPI = "Practitioner?identifier=urn:npi|17";
    private static final String DOCTOR_ID = "7d0c1f0e-52b1-4d0c-8f43-7f2f4a6b9c11";
    private static final String DOCTOR = "Practitioner/" + DOCTOR_ID;

    @AutoClose
    private BundleTestDriver server;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = new BundleTestDriver(directory);
    }

    @Test
    void patientsShareOneDoctorWhomOlderOrBrieferMentionsDoNotChange() {
        List<ObjectNode> first = List.of(patient("ann"), doctor("1", "111"), visit("ann", "Practitioner/1"));
        server.send(A, first);
        server.send(A, List.of(patient("bea"), doctor("2", "222"), visit("bea", "Practitioner/2")));
        server.send(A, List.of(patient("cem"), entry("Practitioner", "3", NPI), visit("cem", BY_NPI)));

        assertUnchanged(server.send(A, first));
        assertThat(directory()).containsExactly("Practitioner/1");
        assertThat(server.stored("insurer", "/telecom/0/value")).contains("Practitioner 222 v2");
        assertThat(search("Encounter?participant=Practitioner/1").path("total").asInt())
                .isEqualTo(3);
        assertThat(search("Encounter?patient=bea&participant.identifier=17")
                        .path("total")
                        .asInt())
                .isOne();
        assertThat(page("PractitionerRole?practitioner=1").cards()).allMatch(CardId::isDirectory);
        assertThat(page("PractitionerRole?practitioner.identifier=17").cards()).allMatch(CardId::isDirectory);
    }

    @Test
    void mentionAddsToAnEntryAndAnUpdateReplacesIt() {
        ObjectNode listed = doctor("1", "111");
        listed.withArray("/resource/identifier")
                .addObject()
                .put("system", "urn:staff")
                .put("value", "5");
        server.send(A, List.of(listed));
        ObjectNode brief = entry("Practitioner", "1", NPI + ",'gender':'female'");

        server.send(A, List.of(patient("ann"), brief));

        assertUnchanged(server.send(A, List.of(patient("ann"), brief)));
        assertThat(server.stored(B, "/gender", "/telecom/0/value", "/identifier/1/value"))
                .contains("Practitioner female 111 5 v2");
        server.send(A, List.of(put(BY_NPI, brief)));
        assertThat(server.stored(B, "/gender", "/telecom/0/value")).contains("Practitioner female v3");
    }

    @Test
    void sharedIdentifiersAndIdsDoNotMergeDifferentProviders() {
        for (String name : List.of("Ito", "Okafor")) {
            List<ObjectNode> bundle = List.of(
                    patient(name),
                    entry("Practitioner", "1", NPI + ",'name':[{'family':'%s','given':['Jo']}]".formatted(name)),
                    entry("Location", "1", NPI + ",'name':'%s Wing'".formatted(name)),
                    visit(name, "Practitioner/1"));
            assertThat(server.send(A, bundle)).containsOnly("written");
            assertUnchanged(server.send(A, bundle));
        }

        assertThat(directory()).hasSize(4);
        assertThat(search("Encounter?patient=Ito&_include=Encounter:participant")
                        .findValuesAsText("family"))
                .containsExactly("Ito");
    }

    @Test
    void resourcesThatCanDescribeThePatientStayOnTheCard() {
        List<String> results = server.send(
                A,
                List.of(
                        patient("ann"),
                        entry("Medication", "drug", NPI),
                        entry("Location", "home", NPI + ",'type':[{'coding':[{'code':'PTRES'}]}]"),
                        entry("Organization", "unlisted", "'name':'Self-help group'"),
                        entry("Organization", "branch", NPI + ",'partOf':{'reference':'Organization/unlisted'}"),
                        entry("HealthcareService", "s", NPI + ",'providedBy':{'reference':'Organization/branch'}"),
                        entry(
                                "Practitioner",
                                "p",
                                NPI + ",'extension':[{'url':'urn:x','valueReference':{'reference':'Patient/ann'}}]")));
        BundleRequest.Sender createOnly = server.sender(A, "system/*.c");

        assertThat(results).containsOnly("written");
        assertThat(server.send(createOnly, List.of(patient("bea"), doctor("1", "111"))))
                .containsOnly("written");
        assertThat(directory()).isEmpty();
    }

    @Test
    void unreferencedRoleAmongSeveralPatientsIsRefusedWithAdviceThatWorks() {
        ObjectNode role =
                entry("PractitionerRole", "r", "'practitioner':{'identifier':{'system':'urn:npi','value':'17'}}");

        assertThat(server.send(A, List.of(patient("ann"), patient("bea"), role)))
                .last()
                .asString()
                .startsWith("422 patient-unknown")
                .contains("send it in a Bundle without patient data");
        assertThat(directory()).isEmpty();
        assertThat(server.send(A, List.of(role))).containsExactly("written");
        assertThat(directory()).containsExactly("PractitionerRole/r");
    }

    @Test
    void prescriptionNamesItsDrugFromTheDirectory() {
        server.send(A, List.of(entry("Medication", "m", "'code':{'coding':[{'code':'1','display':'Warfarin'}]}")));
        server.send(
                A,
                List.of(
                        patient("ann"),
                        entry(
                                "MedicationRequest",
                                "r",
                                "'status':'active','intent':'order','subject':{'reference':'Patient/ann'},"
                                        + "'medicationReference':{'reference':'Medication/m'}")));

        assertThat(directory()).containsExactly("Medication/m");
        assertThat(server.stored(B, "/medicationReference/display")).contains("MedicationRequest Warfarin v1");
    }

    @Test
    void eachOrganizationWritesOnlyItsOwnDirectory() {
        List<ObjectNode> bundle = List.of(patient("ann"), doctor(DOCTOR_ID, "111"), visit("ann", DOCTOR));
        server.send(A, bundle);

        assertThat(server.send(B, List.of(put(DOCTOR, doctor(DOCTOR_ID, "666"))))
                        .get(0))
                .startsWith("403")
                .contains("Only its owner");
        assertThat(server.send(B, bundle)).filteredOn("written"::equals).hasSize(1);
        assertThat(server.send(B, List.of(put(DOCTOR, doctor(DOCTOR_ID, "222")))))
                .containsExactly("written");
        assertThat(server.send("insurer", List.of(ifNoneExist(doctor("i", "333")))))
                .containsExactly("written");
        assertThat(server.send(A, List.of(ifNoneExist(doctor("x", "666"))))).containsExactly("200");
        assertThat(server.send(A, List.of(put(BY_NPI, doctor(DOCTOR_ID, "444")))))
                .containsExactly("written");
        assertThat(server.stored(B, "/telecom/0/value"))
                .containsExactlyInAnyOrder(
                        "Encounter v1",
                        "Patient v1",
                        "Practitioner 222 v2",
                        "Practitioner 333 v1",
                        "Practitioner 444 v2");
    }

    @Test
    void copiesFromBeforeTheAmendmentStayReadableAndAreNotImportedAgain() {
        server.consortium().disableFeatures(ProtocolFeature.DIRECTORY);
        server.consortium().signRegardless();
        List<ObjectNode> earlier = List.of(
                patient("ann"),
                patient("bea"),
                patient("cem"),
                doctor(DOCTOR_ID, "111"),
                visit("ann", DOCTOR),
                visit("bea", DOCTOR),
                visit("cem", BY_NPI));
        assertThat(server.send(A, earlier)).containsOnly("written");
        server.consortium().amend(members -> members);
        assertUnchanged(server.send(A, earlier));

        assertThat(server.send(A, List.of(ifNoneExist(doctor("alone", "222"))))).containsExactly("written");
        server.send(A, List.of(patient("dee"), visit("dee", DOCTOR)));

        assertUnchanged(server.send(A, earlier));
        assertThat(server.send(
                        A, List.of(patient("ann"), ifNoneExist(doctor("x", "111")), visit("ann", "Practitioner/x"))))
                .allMatch(result -> result.startsWith("200"));
        assertThat(search(BY_NPI).findValuesAsText("id")).containsExactly("alone");
        assertThat(server.read(A, "Practitioner", DOCTOR_ID)
                        .at("/telecom/0/value")
                        .asText())
                .isEqualTo("111");
        assertThat(search("Patient/dee/$everything").findValuesAsText("id"))
                .containsExactlyInAnyOrder("dee", "visit-dee", "alone");
    }

    @Test
    void provenanceRefersToTheMembersOrganization() {
        server.send(A, List.of(patient("ann")));

        JsonNode author = search("Patient?_revinclude=Provenance:target").findValue("who");

        assertThat(author.path("reference").asText()).isEqualTo("Organization/" + DIRECTORY);
        assertThat(page("Organization/" + DIRECTORY).cards()).containsExactly(DIRECTORY);
        for (String system : List.of(MemberReferenceResolver.SYSTEM, MemberReferenceResolver.ALIAS)) {
            assertThat(search("Organization?_revinclude=Provenance:target&identifier=" + system + "|" + A)
                            .findValuesAsText("name"))
                    .containsExactly(author.path("display").asText());
        }
        assertThat(server.send(
                                B,
                                List.of(put(
                                        "Organization/" + DIRECTORY, entry("Organization", DIRECTORY.value(), NPI))))
                        .get(0))
                .startsWith("403");
        JsonNode firstPage = search("Organization?_count=2&identifier=" + MemberReferenceResolver.SYSTEM + "|");
        assertThat(firstPage.path("entry")).hasSize(2);
        assertThat(firstPage.path("total").asInt()).isEqualTo(5);
    }

    @Test
    void reasonOfAPatientsBundleStaysOutOfTheDirectory() {
        BundleRequest.Sender sender = new BundleRequest.Sender(
                server.sender(A).caller(),
                "",
                Optional.empty(),
                0,
                Optional.empty(),
                "referral of Ann",
                BundleRequest.Sender.Handling.STRICT,
                false,
                ErasedDataCheckMode.EXISTING,
                Optional.empty(),
                RequestSpan.NONE,
                Cancellation.NEVER);
        ObjectNode batch = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "Bundle")
                .put("type", "batch");
        batch.putArray("entry").add(patient("ann")).add(doctor("1", "111"));
        BundleRequest request = BundleRequest.read(sender, FhirJsonCodec.bytes(batch));

        assertThat(request.reasonFor(CardId.random())).isEqualTo("referral of Ann");
        assertThat(request.reasonFor(DIRECTORY)).isEmpty();
    }

    private List<String> directory() {
        return server.consortium().member("insurer").names(DIRECTORY);
    }

    private JsonNode search(String url) {
        return FhirJsonCodec.read(FhirJsonCodec.bytes(page(url).bundle()));
    }

    private FhirReader.Page page(String url) {
        return BundleTestDriver.get(
                server.consortium().member(A), server.sender(A).caller(), url);
    }

    private static void assertUnchanged(List<String> results) {
        assertThat(results).isNotEmpty().allMatch(result -> result.startsWith("200 unchanged"));
    }

    private static ObjectNode patient(String id) {
        return entry(
                "Patient",
                id,
                "'identifier':[{'system':'urn:mrn','value':'%s'}],'name':[{'family':'%1$s'}],'birthDate':'1980-01-02'"
                        .formatted(id));
    }

    private static ObjectNode doctor(String id, String phone) {
        return entry(
                "Practitioner", id, NPI + ",'name':[{'family':'Ito'}],'telecom':[{'value':'%s'}]".formatted(phone));
    }

    private static ObjectNode visit(String patient, String doctor) {
        return entry("Encounter", "visit-" + patient, """
                'status':'finished','class':{'code':'AMB'},'subject':{'reference':'Patient/%s'},
                'participant':[{'individual':{'reference':'%s'}}]""".formatted(patient, doctor));
    }

    private static ObjectNode entry(String type, String id, String fields) {
        String json = "{'resourceType':'%s','id':'%s',%s}".formatted(type, id, fields);
        return BundleTestDriver.post("", BundleTestDriver.tree(json.replace('\'', '"')));
    }

    private static ObjectNode put(String url, ObjectNode entry) {
        return BundleTestDriver.request("PUT", "", entry.path("resource"), url);
    }

    private static ObjectNode ifNoneExist(ObjectNode entry) {
        entry.withObject("/request").put("ifNoneExist", BY_NPI);
        return entry;
    }
}

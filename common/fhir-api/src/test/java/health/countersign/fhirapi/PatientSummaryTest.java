package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code Patient/$summary} selects for different callers. */
class PatientSummaryTest {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String PATIENT = "5d0f6f0e-7b53-4c0a-9c58-1f2f7f1d0a01";
    private static final String SUMMARY = "Patient/" + PATIENT + "/$summary";
    private static final String PENICILLIN = "'code':{'text':'Penicillin'}";

    @AutoClose
    private BundleTestDriver server;

    @BeforeEach
    void register(@TempDir Path directory) throws Exception {
        server = new BundleTestDriver(directory);
        server.consortium().amend(members -> members);
        write(A, "Patient", PATIENT, "'identifier':[{'system':'urn:mrn','value':'7'}],'name':[{'family':'Rivera'}]");
    }

    @Test
    void anEmptyRecordHasTheRequiredSectionsAndClaimsNoAbsence() {
        JsonNode summary = get(staff(B), SUMMARY);

        assertThat(summary.at("/entry/0/resource/section"))
                .extracting(section -> section.at("/code/coding/0/code").asText() + " "
                        + section.at("/emptyReason/coding/0/code").asText())
                .containsExactly("11450-4 unavailable", "48765-2 unavailable", "10160-0 unavailable");
        assertThat(summary.toString()).doesNotContainIgnoringCase("no known");
    }

    @Test
    void selectsCurrentEntriesAndTheLatestResult() {
        write(A, "Condition", "c1", "'code':{'text':'Asthma <mild> & old'}");
        write(A, "Condition", "c2", "'code':{'text':'Embolism'}," + verification("refuted"));
        write(A, "Condition", "c3", "'code':{'text':'Mistake'}," + verification("entered-in-error"));
        write(A, "Medication", "drug", "'code':{'text':'Warfarin'}");
        write(
                A,
                "MedicationRequest",
                "m1",
                "'status':'active','intent':'order','medicationReference':{'reference':'Medication/drug'},"
                        + "'reasonReference':[{'reference':'Condition/c3'}]");
        write(
                A,
                "MedicationRequest",
                "m2",
                "'status':'stopped','intent':'order','medicationCodeableConcept':{'text':'Heparin'}");
        write(A, "Observation", "o1", potassium("2026-03-01T10:00:00+01:00", "4.1"));
        write(B, "Observation", "o2", potassium("2026-03-01T06:00:00-05:00", "6.8"));
        write(A, "Flag", "f", "'status':'active','code':{'text':'Difficult airway'}");

        JsonNode summary = get(staff(B), SUMMARY);

        assertThat(narrative(summary, 0)).contains("Asthma &lt;mild&gt; &amp; old");
        assertThat(narrative(summary, 2)).contains("Warfarin");
        assertThat(narrative(summary, 3)).contains("6.8").doesNotContain("4.1");
        assertThat(narrative(summary, 4)).contains("Difficult airway");
        assertThat(summary.toString()).doesNotContain("Embolism", "Heparin", "entered-in-error");
        assertSelfContained(summary);
    }

    @Test
    void equalEntriesShareALineAndAContradictionStaysVisible() {
        write(A, "AllergyIntolerance", "a1", PENICILLIN);
        write(B, "AllergyIntolerance", "a2", PENICILLIN);
        write(
                "clinic",
                "AllergyIntolerance",
                "a3",
                "'code':{'coding':[{'system':'http://snomed.info/sct','code':'716186003'}]}");

        JsonNode summary = get(staff(B), SUMMARY);

        assertThat(narrative(summary, 1))
                .containsOnlyOnce("Penicillin")
                .containsPattern("(?i)Penicillin.*hospital.a, hospital.b.*No known allergies");
        assertThat(summary.at("/entry/0/resource/section/1/entry")).hasSize(3);
    }

    @Test
    void restrictedEntriesReachOnlyTheirAudienceAndCanBeLeftOut() {
        write(A, "Condition", "c", "'meta':{'security':[{'code':'V'}]},'code':{'text':'Depression'}");
        write(
                A,
                "MedicationRequest",
                "m",
                "'status':'active','intent':'order','medicationCodeableConcept':{'text':'Sertraline'},"
                        + "'reasonReference':[{'reference':'Condition/c'}]");

        JsonNode own = get(staff(A), SUMMARY);
        assertThat(narrative(own, 0)).contains("Depression");
        assertThat(own.at("/entry/0/resource/confidentiality").asText()).isEqualTo("V");
        assertThat(get(staff(A), SUMMARY + "?restricted=false").toString())
                .contains("Sertraline", "were not requested")
                .doesNotContain("Depression");
        assertThat(get(staff(B), SUMMARY).toString())
                .contains("has restricted entries")
                .doesNotContain("Depression");
    }

    @Test
    void aLimitedTokenGetsOnlyItsTypesAndIsToldSo() {
        write(A, "Condition", "c", "'code':{'text':'Asthma'}");
        write(A, "AllergyIntolerance", "a", PENICILLIN);

        JsonNode summary = get(patient("patient/Patient.rs", "patient/AllergyIntolerance.rs"), SUMMARY);

        assertThat(summary.toString()).contains("Penicillin").doesNotContain("Asthma");
        assertThat(summary.at("/entry/0/resource/section/0/emptyReason/coding/0/code")
                        .asText())
                .isEqualTo("withheld");
        assertThat(narrative(summary, 0)).contains("access token");
        assertThat(narrative(summary, 1)).doesNotContain("access token");
    }

    @Test
    void findsExactlyOnePatientByIdentifier() {
        String other = UUID.randomUUID().toString();
        write(A, "Patient", other, "'identifier':[{'system':'urn:other','value':'7'}],'name':[{'family':'Quist'}]");

        assertThat(get(staff(B), "Patient/$summary?identifier=urn:mrn|7").toString())
                .contains("Rivera");
        assertThat(get(patient("patient/*.read"), "Patient/$summary?identifier=7")
                        .toString())
                .contains("Rivera");
        assertFails(staff(B), "Patient/$summary?identifier=7", 412);
        assertFails(staff(B), "Patient/$summary?identifier=8", 404);
        assertFails(patient("patient/*.read"), "Patient/$summary?identifier=urn:other|7", 404);
        assertFails(patient("patient/*.read"), "Patient/" + other + "/$summary", 404);
    }

    @Test
    void rejectsInvalidRequestsAndOrganizationsWithoutMedicalAccess() {
        Stream.of(
                        "Patient/$summary",
                        "Patient/$summary?identifier=urn:mrn|",
                        SUMMARY + "?identifier=7",
                        SUMMARY + "?_count=1",
                        SUMMARY + "?profile=urn:other",
                        SUMMARY + "?restricted=no")
                .forEach(url -> assertFails(staff(B), url, 400));
        assertFails(staff("insurer"), SUMMARY, 403);
    }

    private static void assertSelfContained(JsonNode summary) {
        List<String> names = summary.path("entry")
                .valueStream()
                .map(entry -> entry.path("fullUrl").asText().substring(BundleTestDriver.BASE.length() + 1))
                .toList();
        assertThat(names).doesNotHaveDuplicates().containsAll(summary.findValuesAsText("reference"));
    }

    private void assertFails(Caller caller, String url, int status) {
        assertThatThrownBy(() -> get(caller, url), "%s", url)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        failure ->
                                assertThat(failure.problem().status()).as(url).isEqualTo(status));
    }

    private static String narrative(JsonNode summary, int section) {
        return summary.at("/entry/0/resource/section/" + section + "/text/div").asText();
    }

    private static String verification(String code) {
        return "'verificationStatus':{'coding':[{'system':'http://terminology.hl7.org/CodeSystem/condition-ver-status',"
                + "'code':'" + code + "'}]}";
    }

    private static String potassium(String time, String value) {
        return "'status':'final','code':{'text':'Potassium'},'effectiveDateTime':'" + time + "',"
                + "'valueQuantity':{'value':" + value + ",'unit':'mmol/L'}";
    }

    private static Caller staff(String organization) {
        return new Caller(new OrganizationId(organization), Set.of("cards:read"), "nurse");
    }

    private static Caller patient(String... scopes) {
        return new Caller(new OrganizationId(A), Set.of(scopes), "self", Optional.of(PATIENT));
    }

    private JsonNode get(Caller caller, String url) {
        return FhirJsonCodec.read(BundleTestDriver.get(
                        server.consortium().member(caller.organization().value()), caller, url)
                .bundle()
                .toString()
                .getBytes(UTF_8));
    }

    private void write(String author, String type, String id, String fields) {
        String subject =
                switch (type) {
                    case "Patient", "Medication" -> "";
                    case "AllergyIntolerance" -> ",'patient':{'reference':'Patient/" + PATIENT + "'}";
                    default -> ",'subject':{'reference':'Patient/" + PATIENT + "'}";
                };
        JsonNode resource = BundleTestDriver.tree("{'resourceType':'%s','id':'%s',%s%s}"
                .formatted(type, id, fields, subject)
                .replace('\'', '"'));
        assertThat(server.send(author, List.of(BundleTestDriver.request("PUT", "", resource, type + "/" + id))))
                .containsExactly("written");
    }
}

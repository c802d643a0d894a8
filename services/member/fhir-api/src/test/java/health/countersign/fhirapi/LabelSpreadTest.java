package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.fhirapi.plan.BundlePlan;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.label.LabelEffect;
import health.countersign.member.label.LabelNotice;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests to which resources a label spreads, and what the sender is told. JSON literals use single quotes. */
@Tag("campaign")
class LabelSpreadTest {

    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String LABEL = "/meta/security/0/code";
    private static final String SUBJECT = "'subject':{'reference':'Patient/p1'}";
    private static final String SOURCE =
            ",'extension':[{'url':'" + OriginalLinks.SOURCE_DOCUMENT + "','valueReference':{'reference':'Media/%s'}}]";
    private static final String PLACE_ID = "'identifier':[{'system':'urn:places','value':'7'}],";
    private static final String ADDRESS = "'address':{'line':['9 Birch Lane'],'city':'Duluth'}";

    @AutoClose
    private BundleTestDriver server;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = new BundleTestDriver(directory);
        send(resource(
                "Patient", "p1", "'birthDate':'1980-01-01','address':[{'line':['21 Alder Court'],'city':'Duluth'}]"));
    }

    @Test
    void drugAndItsIngredientFollowTheOnlyPrescriptionAndSurviveAReimport() {
        ObjectNode[] bundle = {
            resource("Substance", "s", "'code':{'text':'base'}"),
            resource(
                    "Medication",
                    "m",
                    "'code':{'text':'Methadone'},'ingredient':[{'itemReference':{'reference':'Substance/s'}}]"),
            labeled("V", prescription("r"))
        };
        send(bundle);

        assertThat(server.stored(B)).containsExactly("Patient v1");
        assertThat(server.stored(A, LABEL)).contains("Medication V v1", "Substance V v1");
        assertUnchanged(bundle);
    }

    @Test
    void laterLabelReachesTheOriginalsOfAllVersionsAndIsRaisedWithTheEntry() {
        send(message("first", ""), result("o", SOURCE.formatted("first")), message("other", ""));
        send(message("second", ""), result("o", SOURCE.formatted("second")));
        send(message(
                "third",
                SOURCE.formatted("o")
                        .replace(OriginalLinks.SOURCE_DOCUMENT, OriginalLinks.DERIVED_ENTRY)
                        .replace("Media/", "Observation/")));

        Map<String, LabelNotice> notices = send(labeled("R", read("Observation", "o")));

        assertThat(server.stored(B, "/id")).containsExactly("Media other v1", "Patient p1 v1");
        assertThat(notices.get("label-extended").message()).contains("the original Media/first");
        assertThat(notices.get("label-extended").resources())
                .containsExactlyInAnyOrder("Media/first", "Media/second", "Media/third");
        assertThat(notices.get("label-not-retroactive").organizations()).containsExactly("clinic", B);

        send(labeled("V", read("Observation", "o")));
        assertThat(server.stored(A, "/id", LABEL)).contains("Media first V v3", "Media third V v3");
    }

    @Test
    void originalThatOnlyRepeatsTheFactIsFoundByItsText() {
        send(resource("Condition", "c", SUBJECT + ",'code':{'coding':[{'code':'B20','display':'HIV disease'}]}"));
        send(document("repeats", "<value code='B20' displayName='HIV disease'/>"), document("other", "Asthma J45"));

        send(labeled("R", read("Condition", "c")));

        assertThat(server.stored(B, "/id")).containsExactly("DocumentReference other v1", "Patient p1 v1");
    }

    @Test
    void reportTakesItsResultsSpecimenAndProvenanceEvenIfTheyFillSeveralChanges() {
        List<ObjectNode> all = new ArrayList<>(List.of(resource("Specimen", "s", SUBJECT)));
        ObjectNode report = resource("DiagnosticReport", "d", SUBJECT + ",'status':'final','code':{'text':'panel'}");
        for (int i = 0; i < Content.MAX_ENTRIES + 10; i++) {
            all.add(result("o" + i, ",'specimen':{'reference':'Specimen/s'}"));
            report.withArray("result").addObject().put("reference", "Observation/o" + i);
        }
        all.add(report);
        all.add(resource(
                "Provenance",
                "v",
                "'target':[{'reference':'DiagnosticReport/d'}],'recorded':'2026-01-01T00:00:00Z',"
                        + "'agent':[{'who':{'display':'lab'}}]"));
        send(all.toArray(ObjectNode[]::new));

        Map<String, LabelNotice> notices = send(labeled("R", report));

        assertThat(server.stored(B)).containsExactly("Patient v1");
        assertThat(notices.get("label-extended").message()).contains("242 more");
    }

    @Test
    void drugStaysSharedWhileASharedEntryUsesIt() {
        String suspect = ",'actuality':'actual','suspectEntity':[{'instance':{'reference':'Medication/m'}}]";
        send(drug(), prescription("r1"), resource("AdverseEvent", "a", SUBJECT + suspect));

        assertThat(send(labeled("R", read("MedicationRequest", "r1")))
                        .get("label-incomplete")
                        .resources())
                .containsExactly("Medication/m");
        assertThat(server.stored(B)).contains("Medication v1");

        send(labeled("V", read("AdverseEvent", "a")));
        assertThat(server.stored(A, LABEL)).contains("Medication R v2");
    }

    @Test
    void newUseOfARestrictedDrugIsRestrictedAndAnUnlabeledOneIsReported() {
        send(drug(), labeled("R", prescription("r1")));
        send(prescription("r2"));
        assertThat(server.stored(B)).containsExactly("Patient v1");

        assertThat(send(unlabeled("MedicationRequest", "r2"))
                        .get("label-remains")
                        .resources())
                .containsExactly("Medication/m");
        assertThat(server.stored(B)).containsExactly("MedicationRequest v1", "Patient v1");

        send(unlabeled("Medication", "m"));
        assertThat(server.stored(B, "/code/text")).contains("Medication Methadone v1");
    }

    @Test
    void entryOfAnotherOrganizationIsReportedAndNotLabeled() {
        send(result("o", ""));
        String card = server.card(A, "Observation", "o").value();
        String patient = server.read(A, "Patient", "p1").path("id").asText();
        server.write(
                B,
                InMemoryConsortium.change(
                        new CardId(card),
                        InMemoryConsortium.entry(
                                "DetectedIssue",
                                "i",
                                ("'status':'final','patient':{'reference':'Patient/%s'},'evidence':[{'detail':["
                                                + "{'identifier':{'system':'https://countersign.health/entry',"
                                                + "'value':'%s/Observation/o'}}]}]")
                                        .formatted(patient, card)
                                        .replace('\'', '"'))));

        LabelNotice notice = send(labeled("R", read("Observation", "o"))).get("label-incomplete");

        assertThat(notice.message()).startsWith("Not labeled, because another organization wrote it: DetectedIssue/");
    }

    @Test
    void sharedEntryLosesTheDisplayOfItsReference() {
        ObjectNode visit = visit("'diagnosis':[{'condition':{'reference':'Condition/c','display':'On Dr. Li ward'}}]");
        send(resource("Condition", "c", SUBJECT + ",'code':{'text':'Bulimia'}"), visit);

        Map<String, LabelNotice> notices = send(labeled("R", read("Condition", "c")));

        assertThat(server.stored(B, "/diagnosis/0/condition/display")).containsExactly("Encounter v2", "Patient v1");
        assertThat(notices.get("label-incomplete").resources()).containsExactly("Encounter/e");
        assertUnchanged(visit);
    }

    @Test
    void writeOnlyTokenProtectsAllCompanionsAndLearnsNothing() {
        send(message("first", ""), result("o", SOURCE.formatted("first")));

        assertThat(send(server.sender(A, "system/Observation.cu"), labeled("R", read("Observation", "o"))))
                .isEmpty();

        assertThat(server.stored(B)).containsExactly("Patient v1");
    }

    @Test
    void noticeDoesNotNameAResourceOutsideTheScopes() {
        send(message("first", ""), result("o", SOURCE.formatted("first")));

        LabelNotice notice = send(server.sender(A, "system/Observation.cruds"), labeled("R", read("Observation", "o")))
                .get("label-extended");

        assertThat(notice.resources()).isEmpty();
        assertThat(notice.message()).doesNotContain("Media");
    }

    @Test
    void providersOfALabeledVisitAreStoredOnlyInsideIt() {
        ObjectNode[] bundle = {
            resource("Organization", "g", PLACE_ID + "'name':'Detox Center'"),
            resource("Location", "l", PLACE_ID + ADDRESS + ",'managingOrganization':{'reference':'Organization/g'}"),
            labeled("R", visitAtPlace())
        };
        send(bundle);

        assertThat(server.stored(B)).containsExactly("Patient v1");
        assertThat(server.stored(A, "/contained/0/address/line/0", "/contained/1/name"))
                .containsExactly("Encounter 9 Birch Lane Detox Center v1", "Patient v1");
        assertUnchanged(bundle);
    }

    @Test
    void storedPlaceMovesIntoAVisitThatIsLabeledLater() {
        ObjectNode place = resource("Location", "l", ADDRESS);
        send(place, visitAtPlace());

        send(labeled("R", read("Encounter", "e")));

        assertUnchanged(place, visitAtPlace());
        assertUnchanged(visitAtPlace());
        assertThat(server.stored(B, "/address/line/0")).containsExactly("Location v2", "Patient v1");
        assertThat(server.stored(A, "/contained/0/address/line/0")).contains("Encounter 9 Birch Lane v2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "AMB | 'physicalType':{'coding':[{'code':'ho'}]}",
                "AMB | 'address':{'use':'home','city':'Duluth'}",
                "AMB | 'address':{'line':['21 ALDER COURT.'],'city':'duluth','postalCode':'55803'}",
                "AMB | 'name':'Patient home'",
                "HH  | 'name':'Second floor'"
            })
    void homeStaysOnTheCard(String visitClass, String fields) {
        ObjectNode visit = visitAtPlace();
        visit.withObject("/class").put("code", visitClass);

        send(resource("Location", "l", PLACE_ID + fields), visit);

        assertThat(server.card(A, "Location", "l")).isEqualTo(server.card(A, "Patient", "p1"));
    }

    @Test
    void homeWithoutAPatientIsRefused() {
        ObjectNode home = resource("Location", "l", PLACE_ID + "'type':[{'coding':[{'code':'PTRES'}]}]");

        assertThat(server.send(A, entries(home))).singleElement().asString().startsWith("422 patient-unknown");
    }

    @Test
    void nursingHomeGoesToTheDirectoryAlthoughThePatientLivesThere() {
        String fields = "'type':[{'coding':[{'code':'NCCF'}]}],'physicalType':{'coding':[{'code':'ho'}]}";
        send(resource("Location", "alone", fields));
        send(
                resource("Location", "l", PLACE_ID + fields + ",'address':{'line':['21 Alder Court'],'city':'Duluth'}"),
                visitAtPlace());

        assertThat(server.card(A, "Location", "alone").isDirectory()).isTrue();
        assertThat(server.card(A, "Location", "l").isDirectory()).isTrue();
    }

    @Test
    void entryThatArrivesLabeledReportsItsSharedCopies() {
        String diagnosis = SUBJECT + ",'code':{'text':'Bulimia'}";
        send(resource("Condition", "old", diagnosis), resource("Condition", "c", SUBJECT + ",'code':{'text':'Gout'}"));

        LabelNotice notice =
                send(labeled("R", resource("Condition", "new", diagnosis))).get("label-incomplete");

        assertThat(notice.resources()).containsExactly("Condition/old");
    }

    @Test
    void eachDuplicateIsLabeledForOnlyOneOfManyEqualEntries() {
        List<ObjectNode> equal = IntStream.range(0, 40)
                .mapToObj(index -> resource("Condition", "c" + index, SUBJECT + ",'code':{'text':'Bulimia'}"))
                .toList();
        send(equal.toArray(ObjectNode[]::new));

        BundlePlan plan = server.plan(
                server.sender(A),
                entries(equal.stream().limit(20).map(each -> labeled("R", each)).toArray(ObjectNode[]::new)));

        assertThat(plan.labelEffects().values())
                .flatMap(LabelEffect::companions)
                .hasSize(20);
    }

    @Test
    void updateOfAnotherOrganizationsEntryDoesNotFailBecauseOfALabel() {
        CardId card = server.card(A, "Patient", "p1");
        assertThat(server.write(
                        B,
                        InMemoryConsortium.change(
                                card, InMemoryConsortium.entry("Specimen", "theirs", "\"status\":\"available\""))))
                .isEqualTo("written");
        String id = FhirIdAndSearchIndex.globalId(card, "Specimen", "theirs");
        ObjectNode specimen = read("Specimen", id).put("status", "unavailable");

        Map<String, LabelNotice> notices =
                send(specimen, labeled("R", result("o", ",'specimen':{'reference':'Specimen/" + id + "'}")));

        assertThat(notices.get("label-incomplete").resources()).containsExactly("Specimen/" + id);
        assertThat(server.stored(B, "/status")).contains("Specimen unavailable v2");
    }

    @Test
    void placeholderForAnyHomeGoesToTheDirectory() {
        send(resource("Location", "l", "'mode':'kind','physicalType':{'coding':[{'code':'ho'}]}"));

        assertThat(server.card(A, "Location", "l").isDirectory()).isTrue();
    }

    @Test
    void homeThatAnEarlierReleaseListedIsVisibleOnlyToItsOwner() {
        CardId directory = CardId.directoryOf(new OrganizationId(A));
        AuthoredEntry home = new AuthoredEntry(
                directory,
                "Location",
                "l",
                new OrganizationId(A),
                Bytes.of(FhirJsonCodec.bytes(resource("Location", "l", "'type':[{'coding':[{'code':'PTRES'}]}]"))));

        assertThat(List.of(A, B))
                .filteredOn(organization -> {
                    InMemoryConsortium.MemberNode member = server.consortium().member(organization);
                    return member.read(session -> member.staffAccess(session).allows(home));
                })
                .containsExactly(A);
    }

    /** Writes resources, and returns the notices by code. */
    private Map<String, LabelNotice> send(ObjectNode... resources) {
        return send(server.sender(A), resources);
    }

    private Map<String, LabelNotice> send(BundleRequest.Sender sender, ObjectNode... resources) {
        BundlePlan plan = server.plan(sender, entries(resources));
        assertThat(server.write(sender, plan)).allMatch(result -> result.equals("written") || result.startsWith("200"));
        Map<String, LabelNotice> notices = new HashMap<>();
        plan.labelEffects()
                .values()
                .forEach(effect -> effect.notices().forEach(each -> notices.put(each.code(), each)));
        return notices;
    }

    private void assertUnchanged(ObjectNode... resources) {
        assertThat(server.send(A, entries(resources))).allMatch(result -> result.startsWith("200 unchanged"));
    }

    private ObjectNode read(String type, String id) {
        return (ObjectNode) server.read(A, type, id);
    }

    private ObjectNode unlabeled(String type, String id) {
        ObjectNode resource = read(type, id);
        resource.withObject("/meta").remove("security");
        return resource;
    }

    private static List<ObjectNode> entries(ObjectNode... resources) {
        return Stream.of(resources)
                .map(each -> BundleTestDriver.request(
                        "PUT",
                        "",
                        each,
                        each.path("resourceType").asText() + "/"
                                + each.path("id").asText()))
                .toList();
    }

    private static ObjectNode labeled(String code, ObjectNode resource) {
        return resource.set("meta", ConfidentialityCodes.labeledMeta(resource, code));
    }

    private static ObjectNode drug() {
        return resource("Medication", "m", "'code':{'text':'Methadone'}");
    }

    private static ObjectNode prescription(String id) {
        return resource(
                "MedicationRequest",
                id,
                SUBJECT + ",'status':'active','intent':'order','medicationReference':{'reference':'Medication/m'}");
    }

    private static ObjectNode result(String id, String more) {
        return resource("Observation", id, SUBJECT + ",'status':'final','code':{'text':'Screen'}" + more);
    }

    private static ObjectNode visitAtPlace() {
        return visit("'location':[{'location':{'reference':'Location/l'}}]");
    }

    private static ObjectNode visit(String more) {
        return resource("Encounter", "e", SUBJECT + ",'status':'finished','class':{'code':'AMB'}," + more);
    }

    private static ObjectNode message(String id, String more) {
        return resource("Media", id, SUBJECT + ",'status':'completed','content':{'title':'HL7'}" + more)
                .set("type", OriginalLinks.kind("message", "Original message"));
    }

    private static ObjectNode document(String id, String text) {
        String data = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        ObjectNode document = resource(
                "DocumentReference",
                id,
                SUBJECT + ",'status':'current','content':[{'attachment':{'contentType':'text/xml','data':'" + data
                        + "'}}]");
        document.putArray("category").add(OriginalLinks.kind("fhir-document", "Original document"));
        return document;
    }

    private static ObjectNode resource(String type, String id, String fields) {
        return (ObjectNode) BundleTestDriver.tree(
                "{'resourceType':'%s','id':'%s',%s}".formatted(type, id, fields).replace('\'', '"'));
    }
}

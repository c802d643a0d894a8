package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.plan.BundleRequest.Sender.Handling;
import health.countersign.fhirapi.response.ReferencedResourceLookup;
import health.countersign.rules.resource.ResourceVersionPolicy;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exports that use one UUID for different resources, and exports that give one resource new UUIDs. */
@Tag("campaign")
class ReusedAddressTest extends NightlyExportFixture {
    private static final String CLEO = patient("Cleo", "1952-06-16");
    private static final String DAGNY = patient("Dagny", "1987-12-04");
    private static final String DRUG = "/medicationCodeableConcept/text";
    private static final String WRITTEN = "written";

    @Test
    void eachPatientKeepsHerEntryIfOnlyItsUuidIsShared() {
        List<ObjectNode> cleo = List.of(post(1, CLEO), post(9, statement(1, "Levetiracetam")));
        List<ObjectNode> dagny = List.of(post(2, DAGNY), post(9, statement(2, "Levetiracetam")));

        assertThat(send(A, cleo)).containsOnly(WRITTEN);
        assertThat(send(A, dagny)).containsOnly(WRITTEN);

        assertThat(send(A, cleo)).containsOnly("200");
        assertThat(send(A, dagny)).containsOnly("200");
        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Levetiracetam", "Dagny Levetiracetam");
    }

    @Test
    void referencesStayWithTheirPatientIfAllUuidsAreShared() {
        for (String expected : List.of(WRITTEN, "200")) {
            assertThat(send(A, export(0, CLEO, "Levetiracetam"))).containsOnly(expected);
            assertThat(send(A, export(0, DAGNY, "Sertraline"))).containsOnly(expected);
        }

        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Levetiracetam", "Dagny Sertraline");
        assertThat(driver.send(A, List.of(post(7, statement(1, "Warfarin")))).get(0))
                .as("a later request that omits the Patient")
                .startsWith("422 reference-ambiguous");
        String relative = statement(1, "Warfarin").replace("urn:uuid:", "Patient/");
        assertThat(importFile(List.of(post(8, relative)))).containsExactly("422");
    }

    @Test
    void entriesOfARefusedPatientDoNotGoToAnotherPatientWithHerUuid() {
        send(A, export(0, CLEO, "Levetiracetam"));
        String invalid = "'unknown':1,'name'";

        assertThat(send(A, export(0, DAGNY.replace("'name'", invalid), "Sertraline")))
                .doesNotContain(WRITTEN);
        assertThat(drugsByPatient()).containsExactly("Cleo Levetiracetam");
        assertThat(send(A, export(0, CLEO.replace("'name'", invalid), "Warfarin")))
                .as("the same person")
                .endsWith(WRITTEN, WRITTEN);
    }

    @ParameterizedTest
    @CsvSource({
        // The address, then the code, time, value and status of the second result, and the number of entries.
        "urn, Potassium, 01T14, 6.9, final, 2",
        "urn, Potassium, 01T08, 6.9, final, 1",
        "urn, Sodium, 01T08, 4.0, final, 2",
        "urn, Sodium, 01T08, 4.0, corrected, 1",
        "uuid, Sodium, 01T08, 4.0, final, 1",
        "uuid, Potassium, 02T08, 4.0, final, 1",
        "uuid, Sodium, 01T08, 140, final, 2",
        "uuid, Potassium, 01T14, 6.9, final, 2",
        "url, Sodium, 02T08, 140, final, 1",
        "plain, Potassium, 02T08, 6.9, final, 2",
        "plain, Potassium, 02T08, 4.0, final, 1",
        "plain, Potassium, 02T08, 6.9, corrected, 1"
    })
    void tellsACorrectionFromAnotherResult(
            String address, String code, String time, String value, String status, int entries) {
        String id = address.equals("plain") ? "17" : uuid(9).replace("urn:uuid:", "");
        String url = Map.of("urn", uuid(9), "url", EHR + "Observation/" + id).getOrDefault(address, "");
        String first = potassium(1, "4.0")
                .replace("'status'", "'id':'" + id + "','status'")
                .replace("03-01", "03-01T08:00:00Z");
        String second = first.replace("Potassium", code)
                .replace("01T08", time)
                .replace("4.0", value)
                .replace("final", status);
        send(A, List.of(post(1, CLEO), post(url, first)));

        assertThat(send(A, List.of(post(1, CLEO), post(url, second)))).containsExactly("200", WRITTEN);
        assertThat(send(A, List.of(post(1, CLEO), post(url, second)))).containsOnly("200");
        assertThat(stored(A)).filteredOn(line -> line.startsWith("Observation")).hasSize(entries);
    }

    @Test
    void statementIsNotDuplicatedIfItsDrugCameInAnEarlierBundle() {
        ObjectNode drug = post("", "{'resourceType':'Medication','id':'m','code':{'text':'Warfarin'}}");
        ObjectNode undated = post(
                "",
                ("{'resourceType':'MedicationStatement','id':'s','status':'active',"
                                + "'medicationReference':{'reference':'Medication/m'},'subject':{'reference':'%s'}}")
                        .formatted(uuid(1).replace("urn:uuid:", "Patient/")));
        importFile(List.of(post(1, CLEO), drug, undated));

        assertThat(importFile(List.of(undated))).containsExactly("200");
        assertThat(drugsByPatient()).containsExactly("Cleo Warfarin");
    }

    @Test
    void identicalEntryOfAnotherPatientWithTheSameUrlsIsNotAMove() {
        for (String patient : List.of(CLEO, DAGNY)) {
            send(A, List.of(post(EHR + "Patient/1", patient)));
            String subject = driver.consortium()
                    .member(A)
                    .read(session -> new ResourceRepository(session)
                            .findByIdentifier("Patient", patient.equals(CLEO) ? "urn:mrn|Cleo-7" : "urn:mrn|Dagny-7")
                            .get(0)
                            .globalReference());
            String later = statement(1, "Warfarin").replace(uuid(1), subject);

            assertThat(send(A, List.of(post(EHR + "MedicationStatement/1", later))))
                    .containsOnly(WRITTEN);
        }

        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Warfarin", "Dagny Warfarin");
    }

    @Test
    void oneBundleMayUseAUuidForTwoPatientsEntries() {
        List<ObjectNode> both = List.of(
                post(1, CLEO), post(2, DAGNY), post(9, statement(1, "Warfarin")), post(9, statement(2, "Sertraline")));

        assertThat(send(A, both)).containsOnly(WRITTEN);
        assertThat(send(A, both)).containsOnly("200");
        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Warfarin", "Dagny Sertraline");
    }

    @Test
    void refusesReferenceToOneOfTwoPatientsWithTheSameUuid() {
        List<String> results =
                driver.send(A, List.of(post(1, CLEO), post(1, DAGNY), post(9, statement(1, "Warfarin"))));

        assertThat(results.get(2)).startsWith("422 reference-ambiguous");
    }

    @Test
    void differentFactsOfOnePatientStaySeparate() {
        List<ObjectNode> first = export(0, CLEO, "Warfarin");
        List<ObjectNode> second = export(0, CLEO, "Metformin");
        send(A, first);

        assertThat(send(A, second)).containsExactly("200", WRITTEN, WRITTEN);

        assertThat(send(A, first)).containsOnly("200");
        assertThat(send(A, second)).containsOnly("200");
        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Warfarin", "Cleo Metformin");
    }

    @Test
    void twoResultsWithOneUuidInOneBundleAreBothStored() {
        List<ObjectNode> entries = List.of(post(1, CLEO), post(9, potassium(1, "4.0")), post(9, potassium(1, "6.9")));

        assertThat(send(A, entries)).containsOnly(WRITTEN);
        assertThat(send(A, entries)).containsOnly("200");
    }

    @Test
    void laterPartOfAnExportIsNotComparedWithEarlierParts() {
        importFile(List.of(post(1, CLEO), post(2, potassium(1, "4.0"))));
        List<ObjectNode> laterPart = List.of(post(1, CLEO), post(3, potassium(1, "4.0")));

        assertThat(driver.send(driver.fileSender(A, Optional.empty(), Handling.CONTINUED_IMPORT), laterPart))
                .endsWith(WRITTEN);
        assertThat(importFile(List.of(post(1, CLEO), post(4, potassium(1, "4.0")))))
                .as("an export that was generated again")
                .containsOnly("200");
    }

    @Test
    void newStatusOfTheSameFactIsAVersion() {
        send(A, List.of(post(1, CLEO), post(9, statement(1, "Warfarin"))));
        send(A, List.of(post(1, CLEO), post(9, statement(1, "Warfarin").replace("active", "stopped"))));

        assertThat(stored(A, "/status")).contains("MedicationStatement stopped v2");
    }

    @Test
    void exportWithNewUuidsAddsOnlyWhatDiffers() {
        assertThat(importFile(export(10, CLEO, "Warfarin"))).containsOnly(WRITTEN);

        assertThat(importFile(export(20, CLEO, "Warfarin"))).containsOnly("200");
        assertThat(importFile(export(30, CLEO, "Metformin"))).containsExactly("200", WRITTEN, WRITTEN);
        assertThat(drugsByPatient()).containsExactlyInAnyOrder("Cleo Warfarin", "Cleo Metformin");
    }

    @Test
    void repeatedExportKeepsTheNumberOfIdenticalEvents() {
        String dose = statement(1, "Heparin")
                .replace("MedicationStatement", "MedicationAdministration")
                .replace("active", "completed");
        importFile(List.of(post(1, CLEO), post(2, potassium(1, "4.0")), post(3, dose)));

        assertThat(importFile(List.of(
                        post(1, CLEO), post(4, potassium(1, "4.0")), post(5, potassium(1, "4.0")), post(6, dose))))
                .containsExactly("200", "200", WRITTEN, WRITTEN);
    }

    @Test
    void drugThatIsListedAgainAfterItWasStoppedIsWrittenAgain() {
        String active = statement(1, "Warfarin");
        importFile(List.of(post(1, CLEO), post(2, active)));
        importFile(List.of(post(1, CLEO), post(3, active.replace("active", "stopped"))));

        assertThat(importFile(List.of(post(1, CLEO), post(4, active)))).containsExactly("200", WRITTEN);
        assertThat(importFile(List.of(post(1, CLEO), post(5, active)))).containsOnly("200");
    }

    @Test
    void oldDocumentThatIsImportedAgainDoesNotRestartAStoppedDrug() {
        String active = statement(1, "Warfarin");
        List<List<ObjectNode>> documents =
                List.of(document(1, active), document(2, active), document(3, active.replace("active", "stopped")));
        documents.forEach(this::importFile);

        assertThat(documents).allSatisfy(again -> assertThat(importFile(again)).containsOnly("200"));
        assertThat(importFile(document(4, active))).containsExactly("200", WRITTEN, WRITTEN);
    }

    @Test
    void restrictedDrugThatIsListedAgainStaysRestricted() {
        String open = statement(1, "Sertraline");
        String restricted = open.replace("'status'", "'meta':{'security':[{'code':'R'}]},'status'");
        importFile(List.of(post(1, CLEO), post(2, restricted)));
        importFile(List.of(post(1, CLEO), post(3, restricted.replace("active", "stopped"))));

        assertThat(importFile(List.of(post(1, CLEO), post(4, open)))).containsExactly("200", WRITTEN);
        assertThat(stored(A, "/meta/security/0/code")).containsOnly("MedicationStatement R v1", "Patient v1");
    }

    @Test
    void repeatedExportDoesNotUndoARestriction() {
        String open = statement(1, "Sertraline");
        importFile(List.of(post(1, CLEO), post(2, open)));
        String restricted = open.replace("'status'", "'meta':{'security':[{'code':'R'}]},'status'");

        assertThat(importFile(List.of(post(1, CLEO), post(3, restricted)))).containsExactly("200", WRITTEN);
        assertThat(importFile(List.of(post(1, CLEO), post(4, open)))).containsOnly("200");
        assertThat(stored(A, DRUG, "/meta/security/0/code"))
                .containsExactly("MedicationStatement Sertraline R v2", "Patient v1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'MedicationStatement','status':'active','medicationCodeableConcept':{'text':'Sertraline'}",
                "'Condition','code':{'text':'Depression'}",
                "'Observation','status':'final','code':{'text':'Potassium'},'valueQuantity':{'value':4.0}",
                "'Procedure','status':'completed','code':{'text':'Psychotherapy'}",
                "'Encounter','status':'finished','class':{'code':'AMB'},'period':{'start':'2026-03-01T08:00:00Z'}",
                "'CarePlan','status':'active','intent':'plan','title':'Counseling'",
                "'DocumentReference','status':'current','content':[{'attachment':{'data':'Tm90ZQ=='}}]"
            })
    void copyInALaterPartOfARepeatedExportInheritsTheRestriction(String elements) {
        String open = "{'resourceType':%s,'subject':{'reference':'%s'}}".formatted(elements, uuid(1));
        importFile(List.of(post(1, CLEO), post(2, open)));
        String restricted = open.replace("'subject'", "'meta':{'security':[{'code':'R'}]},'subject'");
        importFile(List.of(post(1, CLEO), post(3, restricted)));

        driver.send(
                driver.fileSender(A, Optional.empty(), Handling.CONTINUED_IMPORT),
                List.of(post(1, CLEO), post(4, open)));

        String type = elements.substring(1, elements.indexOf("',"));
        assertThat(stored(A, "/meta/security/0/code"))
                .containsExactlyInAnyOrder("Patient v1", type + " R v2", type + " R v1");
    }

    @Test
    void ordinaryBatchCreatesIdenticalResourceAgain() {
        send(A, List.of(post(1, CLEO), post(2, potassium(1, "4.0"))));

        assertThat(send(A, List.of(post(1, CLEO), post(3, potassium(1, "4.0")))))
                .containsExactly("200", WRITTEN);
    }

    private List<String> importFile(List<ObjectNode> entries) {
        return driver.send(driver.fileSender(A, Optional.empty()), entries).stream()
                .map(result -> result.split(" ", 2)[0])
                .toList();
    }

    private List<String> drugsByPatient() {
        return driver.consortium().member(B).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            return resources.changedAfter("MedicationStatement", Long.MIN_VALUE, new Version(0, 0), 99).stream()
                    .map(stored -> {
                        ReferencedResourceLookup links = new ReferencedResourceLookup(resources, stored.card());
                        Function<String, Optional<JsonNode>> find =
                                text -> links.find(text).map(resources::tree);
                        JsonNode tree = ResourceVersionPolicy.withDrug(resources.tree(stored), find);
                        JsonNode patient = find.apply(
                                        tree.at("/subject/reference").asText())
                                .orElseThrow();
                        return patient.at("/name/0/given/0").asText() + " "
                                + tree.at(DRUG).asText();
                    })
                    .toList();
        });
    }

    /** Returns a Patient, a Medication and a statement, whose UUIDs are numbered from {@code base + 1}. */
    private static List<ObjectNode> export(int base, String patient, String drug) {
        return List.of(
                post(base + 1, patient),
                post(base + 2, "{'resourceType':'Medication','code':{'text':'%s'}}".formatted(drug)),
                post(
                        base + 3,
                        statement(base + 1, "")
                                .replace(
                                        "CodeableConcept':{'text':''}",
                                        "Reference':{'reference':'%s'}".formatted(uuid(base + 2)))));
    }

    /** Returns Cleo's document of one day, in which all entries but the Patient have new UUIDs. */
    private static List<ObjectNode> document(int day, String statement) {
        String composition = ("{'resourceType':'Composition','status':'final','date':'2026-03-0%d',"
                        + "'subject':{'reference':'%s'},'section':[{'entry':[{'reference':'%s'}]}]}")
                .formatted(day, uuid(1), uuid(10 + day));
        return List.of(post(1, CLEO), post(10 + day, statement), post(20 + day, composition));
    }

    private static String patient(String given, String birthDate) {
        return ("{'resourceType':'Patient','identifier':[{'system':'urn:mrn','value':'%s-7'}],"
                        + "'name':[{'family':'Holm','given':['%s']}],'birthDate':'%s'}")
                .formatted(given, given, birthDate);
    }

    private static String statement(int patient, String drug) {
        return ("{'resourceType':'MedicationStatement','status':'active','medicationCodeableConcept':{'text':'%s'},"
                        + "'effectiveDateTime':'2026-03-01','subject':{'reference':'%s'}}")
                .formatted(drug, uuid(patient));
    }

    private static String potassium(int patient, String value) {
        return ("{'resourceType':'Observation','status':'final','code':{'text':'Potassium'},"
                        + "'effectiveDateTime':'2026-03-01','valueQuantity':{'value':%s},'subject':{'reference':'%s'}}")
                .formatted(value, uuid(patient));
    }

    private static ObjectNode post(int number, String resource) {
        return post(uuid(number), resource);
    }

    private static ObjectNode post(String fullUrl, String resource) {
        return BundleTestDriver.post(fullUrl, BundleTestDriver.tree(resource.replace('\'', '"')));
    }

    private static String uuid(int number) {
        return "urn:uuid:abcdef00-1111-4222-8333-" + (100_000_000_000L + number);
    }
}

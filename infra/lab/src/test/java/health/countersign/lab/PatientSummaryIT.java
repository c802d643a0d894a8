package health.countersign.lab;

import static health.countersign.lab.PackInspector.disclosed;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.proof.CliPackVerifier;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.ValidationIssue;
import health.countersign.fhir.value.FoundReference;
import health.countersign.hapi.BaseProfileValidator;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Vertx;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests patient summaries and downloads in a running consortium, from the request to both offline verifiers. */
class PatientSummaryIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId OTHER = new OrganizationId("hospital-b");
    private static final String PATIENT = UUID.randomUUID().toString();
    private static final String TWIN = UUID.randomUUID().toString();
    private static final String RECORD = """
            {'resourceType':'Bundle','type':'transaction','entry':[
             {'request':{'method':'PUT','url':'Patient/$P'},'resource':{'resourceType':'Patient','id':'$P',
              'identifier':[{'system':'urn:mrn','value':'4711'}],'name':[{'family':'Lindqvist','given':['Ada']}],
              'birthDate':'1970-03-04'}},
             {'request':{'method':'PUT','url':'Practitioner/d'},'resource':{'resourceType':'Practitioner','id':'d',
              'identifier':[{'system':'urn:npi','value':'1'}],'name':[{'family':'Roth'}]}},
             {'request':{'method':'PUT','url':'MedicationRequest/m'},'resource':{'resourceType':'MedicationRequest',
              'id':'m','status':'active','intent':'order','subject':{'reference':'Patient/$P'},
              'requester':{'reference':'Practitioner/d'},'medicationCodeableConcept':{'text':'Warfarin'},
              'dosageInstruction':[{'doseAndRate':[{'doseQuantity':{'value':2.50,'unit':'mg'}}]}]}},
             {'request':{'method':'POST','url':'DocumentReference'},'resource':{'resourceType':'DocumentReference',
              'status':'current','subject':{'reference':'Patient/$P'},'description':'kanarieletter',
              'content':[{'attachment':{'contentType':'text/plain','data':'$DATA'}}]}}]}""";

    @TempDir
    private static Path directory;

    @AutoClose
    private static LocalConsortium consortium;

    @AutoClose
    private static Chromium chromium;

    private static ConsortiumDirectoryLayout files;
    private static String card;

    /** Writes a record with a directory entry, a large attachment, a restricted entry and a linked card. */
    @BeforeAll
    static void start() throws Exception {
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        consortium = ConsortiumFixtures.startLocal(files);
        write("POST", "/fhir", RECORD.replace("$DATA", "QUJD".repeat(100_000)));
        write("POST", "/fhir/Condition", """
                {'resourceType':'Condition','meta':{'security':[{'code':'V'}]},'code':{'text':'kanariesecret'},
                 'subject':{'reference':'Patient/$P'}}""");
        write("PUT", "/fhir/Patient/" + TWIN, """
                {'resourceType':'Patient','id':'$T','name':[{'family':'Lindqvist','given':['Ada']}],
                 'birthDate':'1970-03-04'}""");
        write("POST", "/fhir/AllergyIntolerance", """
                {'resourceType':'AllergyIntolerance','code':{'text':'Penicillin'},
                 'patient':{'reference':'Patient/$T'}}""");
        card = cardOf(PATIENT);
        String twin = until(() -> cardOf(TWIN), id -> !id.isEmpty());
        write(
                "POST",
                "/v1/possible-duplicates/decisions",
                "{'cards':['%s','%s'],'decision':'same'}".formatted(card, twin));
        until(() -> send(OTHER, "GET", "/fhir/Patient/" + PATIENT + "/$summary", "")
                .body()
                .contains("Penicillin"));
        chromium = Chromium.start();
    }

    @Test
    void servesOneDocumentForLinkedCardsAndAuditsTheRead() throws Exception {
        HttpResponse<String> response = send(OTHER, "POST", "/fhir/Patient/$summary", """
                {"resourceType":"Parameters","parameter":[{"name":"identifier","valueString":"urn:mrn|4711"}]}""");

        assertThat(response.body())
                .contains("Warfarin", "Penicillin", "2.50", "Roth")
                .doesNotContain("kanariesecret");
        assertConforms(tree(response.body()));
        assertThat(send(OTHER, "GET", "/v1/cards/" + card + "/reads", "").body())
                .contains("fhir $summary");
    }

    @Test
    void bothVerifiersNameAChangedDoseInAnExportedSummary() throws Exception {
        Path pack = directory.resolve("summary.zip");
        assertThat(CommandResult.runIn(files, "export", "--card", card, "--summary", "--out", pack.toString())
                        .ok()
                        .lines())
                .anyMatch(line -> line.contains("reveals more than the summary"));
        assertThat(verify(pack).lines()).contains("summary.json: valid, 4 signed entries", "verified");
        assertThat(disclosed(pack)).doesNotContain("kanariesecret");

        try (FileSystem zip = FileSystems.newFileSystem(pack)) {
            Path summary = zip.getPath("summary.json");
            Files.writeString(summary, Files.readString(summary).replace("\"value\":2.50", "\"value\":25.0"));
        }

        assertThat(verify(pack).lines())
                .contains("NOT VERIFIED")
                .filteredOn(line -> line.startsWith("  "))
                .singleElement()
                .asString()
                .contains("(MedicationRequest/m): entry-differs");
    }

    @Test
    void patientDownloadsHerRecordAndHerSummaryWithProof() throws Exception {
        try (Page page = openSharingTab(card, LocalKeyTokenIssuer.of(files).patientToken(HOSPITAL, PATIENT))) {
            assertThat(download(page, "Download record"))
                    .content(UTF_8)
                    .contains("\"value\":2.50", "kanariesecret", "QUJDQUJD");
            assertThat(download(page, "Download summary")).content(UTF_8).contains("kanariesecret", "Penicillin");
            Path record = download(page, "Download record with proof");
            assertThat(verify(record).lines())
                    .contains("verified")
                    .anyMatch(line -> line.startsWith("record.json: valid"));

            page.getByLabel("Include restricted entries").uncheck();
            Path summary = download(page, "Download summary with proof");

            assertThat(verify(summary).lines()).contains("summary.json: valid, 4 signed entries", "verified");
            assertThat(disclosed(summary)).contains("Warfarin").doesNotContain("kanarieletter", "kanariesecret");
            assertThat(Chromium.a11yViolations(page)).isEmpty();
        }
    }

    @Test
    void guardiansAndLimitedTokensDownloadOnlyWhatTheyMayRead() throws Exception {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        List<Guardianship> wards =
                List.of(new Guardianship(PATIENT, Instant.now().plusSeconds(3600)));
        Map<String, List<String>> hiddenByToken = Map.of(
                issuer.guardianToken(HOSPITAL, "maria", wards, Set.of("patient/*.read")),
                        List.of("kanariesecret", "\"audience\""),
                issuer.patientToken(HOSPITAL, PATIENT, Set.of("patient/Patient.rs", "patient/MedicationRequest.rs")),
                        List.of("kanariesecret", "kanarieletter", "Penicillin", "Roth"));

        for (Map.Entry<String, List<String>> token : hiddenByToken.entrySet()) {
            try (Page page = openSharingTab(card, token.getKey())) {
                Path record = download(page, "Download record with proof");

                assertThat(CliPackVerifier.run(record, files.consortium()).lines())
                        .contains("verified");
                assertThat(disclosed(record)).contains("Warfarin").doesNotContain(token.getValue());
            }
        }
    }

    @Test
    void patientGetsTheProofOfHerDoctorWithoutTheRestOfItsTransaction() throws Exception {
        JsonNode doctor =
                tree(send(HOSPITAL, "GET", "/v1/cards/" + card, "").body()).at("/directory/0");
        String path = "/v1/cards/%s/changes/%s/proof"
                .formatted(doctor.path("card").asText(), doctor.path("version").asText());
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);

        JsonNode proof = tree(send(HOSPITAL, issuer.patientToken(HOSPITAL, PATIENT), "GET", path, "")
                .body());

        assertThat(proof.at("/transactions/0/metadata").fieldNames())
                .toIterable()
                .containsExactly("changes", "consortium");
        assertThat(proof.at("/transactions/0/metadata/changes")).hasSize(1);
        String limited = issuer.patientToken(HOSPITAL, PATIENT, Set.of("patient/Observation.rs"));
        assertThat(send(HOSPITAL, limited, "GET", path, "").statusCode()).isEqualTo(404);
    }

    /** Imports each public sample at one hospital, and checks its summary at another. */
    @LongRunning
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ips/Bundle-aups-noknownx.json",
                "ips/Bundle-aups-section-emptyreason.json",
                "ips/EU_Giorgio_Cangioli_02.json",
                "ips/US_Epic_Connectathon_Sept.json",
                "us-core/uscore_bundle_patient_85.json",
                "synthea/patient-1.json.gz",
                "synthea/patient-2.json.gz",
                "synthea/patient-3.json.gz",
                "synthea/patient-4.json.gz",
                "synthea/patient-5.json.gz"
            })
    void summaryOfAPublicSampleIsValidAndVerifies(String sample) throws Exception {
        Path source = SampleDataLocator.sharedPath("samples/" + sample);
        String imported =
                CommandResult.runIn(files, "submit", source.toString()).card();
        Path pack = directory.resolve("sample.zip");
        String written =
                send(HOSPITAL, "GET", "/v1/cards/" + imported + "/history", "").body();
        int changes = tree(written).path("changes").size();
        until(() -> tree(send(OTHER, "GET", "/v1/cards/" + imported + "/history", "")
                                .body())
                        .path("changes")
                        .size()
                >= changes);

        CommandResult.runIn(
                        files,
                        "export",
                        "--as",
                        OTHER.value(),
                        "--card",
                        imported,
                        "--summary",
                        "--out",
                        pack.toString())
                .ok();

        assertThat(CliPackVerifier.run(pack, files.consortium()).lines()).contains("verified");
        try (FileSystem zip = FileSystems.newFileSystem(pack)) {
            String summary = Files.readString(zip.getPath("summary.json"));
            assertConforms(tree(summary));
            assertThat(summary).doesNotContain("entered-in-error", "\"refuted\"");
            if (sample.startsWith("ips/")) {
                assertThat(activeEntries(tree(summary))).containsAll(activeEntries(tree(Files.readString(source))));
            }
            // The Patient in Epic's sample has malformed XHTML, which the summary must keep as it was signed.
            assertThat(hapiErrors(summary))
                    .allMatch(error ->
                            sample.contains("Epic") && error.expression().matches("Bundle.entry\\[1].*\\.text\\.div"));
        }
    }

    @LongRunning
    @ParameterizedTest
    @ValueSource(strings = {"us-core/uscore_bundle_patient_85.json", "synthea/patient-1.json.gz"})
    void staffDownloadAPublicSampleWithProof(String sample) throws Exception {
        Path source = SampleDataLocator.sharedPath("samples/" + sample);
        String imported =
                CommandResult.runIn(files, "submit", source.toString()).card();

        try (Page page = openSharingTab(
                imported, LocalKeyTokenIssuer.of(files).token(HOSPITAL, "clerk", LocalTokenScopes.ALL))) {
            assertThat(verify(download(page, "Download record with proof")).lines())
                    .contains("verified");
        }
    }

    private static List<String> activeEntries(JsonNode bundle) {
        return bundle.findValues("resource").stream()
                .filter(resource -> resource.path("resourceType")
                        .asText()
                        .matches("AllergyIntolerance|Condition|Medication(Request|Statement)"))
                .filter(resource -> resource.path("status")
                        .asText(resource.at("/clinicalStatus/coding/0/code").asText())
                        .equals("active"))
                .map(resource -> resource.path("resourceType").asText()
                        + resource.path("code")
                        + resource.path("medicationCodeableConcept")
                        + resource.path("dosage")
                        + resource.path("dosageInstruction"))
                .toList();
    }

    private static List<ValidationIssue> hapiErrors(String summary) {
        Vertx vertx = Vertx.vertx();
        try {
            BaseProfileValidator validator =
                    BaseProfileValidator.start(vertx, 1, 1).await();
            return validator.check(summary.getBytes(UTF_8)).eventually(validator::close).await().stream()
                    .filter(ValidationIssue::isError)
                    .toList();
        } finally {
            vertx.close().await();
        }
    }

    /** Checks the rules of the IPS profiles for Bundle and Composition, which HAPI's validator does not have. */
    private static void assertConforms(JsonNode summary) {
        assertThat(summary.path("type").asText()).isEqualTo("document");
        assertThat(summary.fieldNames()).toIterable().contains("identifier", "timestamp");
        List<String> names = summary.findValuesAsText("fullUrl").stream()
                .map(url -> url.replaceFirst(".*/fhir/", ""))
                .toList();
        assertThat(names).hasSize(summary.path("entry").size()).doesNotHaveDuplicates();
        assertThat(names)
                .filteredOn(name -> name.matches("(Composition|Patient)/.*"))
                .hasSize(2)
                .isEqualTo(names.subList(0, 2));
        assertThat(FoundReference.in(summary)
                        .map(found -> summary.at(found.pointer() + "/reference").asText()))
                .filteredOn(reference -> !reference.startsWith("#"))
                .isSubsetOf(names);
        JsonNode sections = summary.at("/entry/0/resource/section");
        assertThat(sections)
                .extracting(section -> section.at("/code/coding/0/code").asText())
                .contains("11450-4", "48765-2", "10160-0");
        assertThat(sections).allMatch(section -> section.has("title") && section.has("text"));
    }

    private static VerifierOutput verify(Path pack) throws Exception {
        return PackInspector.verify(pack, files);
    }

    private static Page openSharingTab(String cardId, String token) {
        Page page = chromium.page(Chromium.NARROW);
        // Small pages make even a short record span several of them.
        page.route(
                url -> url.endsWith("everything?_count=1000"),
                route -> route.resume(
                        new Route.ResumeOptions().setUrl(route.request().url().replace("_count=1000", "_count=5"))));
        page.navigate("%s/record/?card=%s&tab=sharing#token=%s"
                .formatted(consortium.addresses().services().get(HOSPITAL), cardId, token));
        return page;
    }

    private static Path download(Page page, String button) {
        return page.waitForDownload(() -> page.getByRole(
                                AriaRole.BUTTON,
                                new Page.GetByRoleOptions().setName(button).setExact(true))
                        .click())
                .path();
    }

    private static String cardOf(String patient) throws Exception {
        return tree(send(HOSPITAL, "GET", "/v1/cards?patient=" + patient, "").body())
                .at("/cards/0")
                .asText();
    }

    private static JsonNode tree(String json) {
        return FhirJsonCodec.read(json.getBytes(UTF_8));
    }

    /** Sends a write, and repeats it while its outcome is pending. */
    private static void write(String method, String path, String body) {
        String json = body.replace("$P", PATIENT).replace("$T", TWIN).replace('\'', '"');
        HttpResponse<String> response =
                until(() -> send(HOSPITAL, method, path, json), reply -> reply.statusCode() < 503);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    private static HttpResponse<String> send(OrganizationId organization, String method, String path, String body)
            throws Exception {
        return send(
                organization,
                LocalKeyTokenIssuer.of(files).token(organization, "clerk", LocalTokenScopes.ALL),
                method,
                path,
                body);
    }

    private static HttpResponse<String> send(
            OrganizationId organization, String token, String method, String path, String body) throws Exception {
        return ConsortiumFixtures.send(ConsortiumFixtures.request(
                        consortium.addresses().services().get(organization).resolve(path), token)
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }
}

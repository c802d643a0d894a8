package health.countersign.partners;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import health.countersign.lab.local.LocalPorts;
import health.countersign.lab.signin.SmartClients;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import health.countersign.processes.ThirdPartyScriptRunner;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests apps and backend services that use {@code fhirclient} against the sign-in of {@code countersign up}. */
@LongRunning
class SmartAppIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path directory;

    @AutoClose
    private static BrowserSmartApp app;

    @AutoClose
    private static LocalConsortium consortium;

    @AutoClose
    private static Chromium chromium;

    private static String fhir;
    private static String patient;
    private static String otherPatient;
    private static String laboratory;
    private static String vitalSign;

    @BeforeAll
    static void start() throws Exception {
        app = new BrowserSmartApp();
        JWKSet keys = new JWKSet(List.of(
                new RSAKeyGenerator(2048)
                        .keyID("rsa")
                        .algorithm(JWSAlgorithm.RS384)
                        .generate(),
                new ECKeyGenerator(Curve.P_384)
                        .keyID("ec")
                        .algorithm(JWSAlgorithm.ES384)
                        .generate()));
        Files.writeString(directory.resolve("keys.json"), keys.toString(false));
        SmartClients clients = new SmartClients(
                Map.of(BrowserSmartApp.CLIENT_ID, List.of(URI.create(app.origin() + "/"))),
                Map.of("backend", keys.toPublicJWKSet()));
        LocalConsortiumSettings settings = new LocalConsortiumSettings(
                new ConsortiumDirectoryLayout(directory.resolve("data")),
                LocalPorts.free(),
                FoundingTerms.localExample().withLanes(1));
        consortium = LocalConsortium.start(settings.withSmartClients(clients), (part, milliseconds) -> {});
        fhir = consortium.addresses().services().get(HOSPITAL) + "/fhir";
        createRecords();
        chromium = Chromium.start();
    }

    private static void createRecords() throws Exception {
        patient = create(json(
                "{resourceType: 'Patient', name: [{family: 'Varga', given: ['Ilona']}], birthDate: '1961-04-02'}"));
        otherPatient = create(json("{resourceType: 'Patient', name: [{family: 'Osei', given: ['Kwame']}]}"));
        laboratory = createObservation(patient, "laboratory");
        vitalSign = createObservation(patient, "vital-signs");
        createObservation(otherPatient, "laboratory");
        create(json("""
                {resourceType: 'DiagnosticReport', status: 'final', code: {text: 'Checkup'}, subject: {reference: ?},
                 result: [{reference: ?}, {reference: ?}], performer: [{display: 'Laboratory'}]}
                """, "Patient/" + patient, "Observation/" + laboratory, "Observation/" + vitalSign));
    }

    @Test
    void appReadsItsPatientAndNoOtherAlsoAfterARefresh() throws Exception {
        try (Page page = launch("launch/patient openid fhirUser offline_access patient/*.read")) {
            assertThat(Chromium.a11yViolations(page)).isEmpty();
            page.getByLabel("Patient name").fill("Varga, Ilona");
            page.keyboard().press("Enter");
            page.waitForURL("**/authorize/search");
            assertThat(page.getByRole(AriaRole.RADIO).count()).isEqualTo(1);
            allow(page);

            assertThat(app.evaluate(page, "(await client.patient.read()).id")).isEqualTo(patient);
            assertThat(app.evaluate(page, "(await client.user.read()).name[0].family"))
                    .isEqualTo("Varga");
            assertThat(verifyIdToken((String) app.evaluate(page, "client.state.tokenResponse.id_token"))
                            .getAudience())
                    .containsExactly(BrowserSmartApp.CLIENT_ID);
            Object firstToken = app.evaluate(page, "client.state.tokenResponse.access_token");
            assertThat(app.evaluate(page, "(await client.refresh()).tokenResponse.access_token"))
                    .isNotEqualTo(firstToken);
            assertThat(ids(page, "Patient", "Patient")).isEqualTo(List.of(patient));
            assertThat(ids(page, "Observation?patient=" + otherPatient, "Observation"))
                    .isEqualTo(List.of());
            assertThat(app.status(page, "Patient/" + otherPatient)).isIn(403, 404);
        }
    }

    @Test
    void categoryScopeHidesVitalSignsFromEveryWayOfReading() {
        try (Page page =
                launch("patient/Observation.rs?category=laboratory patient/Patient.rs patient/DiagnosticReport.rs")) {
            allow(page);

            for (String path : List.of(
                    "Observation",
                    "DiagnosticReport?_include=DiagnosticReport:result",
                    "Patient?_revinclude=Observation:subject",
                    "Patient/" + patient + "/$everything")) {
                assertThat(ids(page, path, "Observation")).as(path).isEqualTo(List.of(laboratory));
            }
            assertThat(app.status(page, "Observation/" + vitalSign)).isIn(403, 404);
        }
    }

    @Test
    void categoryScopeAloneReadsLaboratoryResults() {
        try (Page page = launch("patient/Observation.rs?category=laboratory")) {
            allow(page);

            assertThat(ids(page, "Observation", "Observation")).isEqualTo(List.of(laboratory));
            assertThat(ids(page, "Patient/" + patient + "/$everything", "Observation"))
                    .isEqualTo(List.of(laboratory));
        }
    }

    @Test
    void backendServiceReadsAtOneOrganizationWithEachAlgorithm() {
        String other = consortium.addresses().services().get(new OrganizationId("hospital-b")) + "/fhir";

        ThirdPartyScriptRunner.javascript()
                .run(
                        "fhirclient-backend.js",
                        fhir,
                        other,
                        directory.resolve("keys.json").toString(),
                        patient);
    }

    private static Page launch(String scope) {
        Page page = chromium.page(Chromium.NARROW);
        page.waitForResponse(
                response -> response.url().endsWith("/v1/consortium") && response.ok(),
                () -> page.navigate(consortium.page(HOSPITAL).toString()));
        app.launch(page, fhir, scope);
        return page;
    }

    private static void allow(Page page) {
        page.getByLabel("Ilona Varga, born 1961-04-02").check();
        page.click("button[value=allow]");
    }

    private static Object ids(Page page, String path, String type) {
        return app.evaluate(page, """
                ((await client.request('%s')).entry ?? []).map(({ resource }) => resource)
                  .filter((resource) => resource.resourceType === '%s').map(({ id }) => id)
                """.formatted(path, type));
    }

    /** Verifies an ID token in the way that SMART describes, starting from the service's configuration. */
    private static JWTClaimsSet verifyIdToken(String token) throws Exception {
        String issuer = get(fhir + "/.well-known/smart-configuration").getString("issuer");
        JWKSet keys = JWKSet.parse(
                get(get(issuer + "/.well-known/openid-configuration").getString("jwks_uri"))
                        .encode());
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, new ImmutableJWKSet<>(keys)));
        JWTClaimsSet claims = processor.process(token, null);
        assertThat(claims.getIssuer()).isEqualTo(issuer);
        return claims;
    }

    private static JsonObject get(String url) throws Exception {
        return new JsonObject(HTTP.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString())
                .body());
    }

    private static String createObservation(String subject, String category) throws Exception {
        return create(json("""
                {resourceType: 'Observation', status: 'final', code: {text: 'Test'}, subject: {reference: ?},
                 category: [{coding: [{system: 'http://terminology.hl7.org/CodeSystem/observation-category', code: ?}]}]}
                """, "Patient/" + subject, category));
    }

    private static String create(JsonObject resource) throws Exception {
        String token = LocalKeyTokenIssuer.of(consortium.files()).token(HOSPITAL, "test", LocalTokenScopes.ALL);
        HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(URI.create(fhir + "/" + resource.getString("resourceType")))
                        .header("authorization", "Bearer " + token)
                        .header("content-type", "application/fhir+json")
                        .header("prefer", "wait=25")
                        .POST(BodyPublishers.ofString(resource.encode()))
                        .build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return new JsonObject(response.body()).getString("id");
    }
}

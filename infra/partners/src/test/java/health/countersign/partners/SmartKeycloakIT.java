package health.countersign.partners;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.microsoft.playwright.Page;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.Uncheck;
import org.hl7.fhir.r4.model.Patient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Keycloak recipe in docs/authentication/guide.md, from which it reads the script and the settings. */
@LongRunning
@ExtendWith(ProxiedConsortiumExtension.class)
class SmartKeycloakIT {
    private static final String HOSPITAL = "hospital-a";
    private static final String REALM = "/portal";
    private static final String PASSWORD = "only-for-this-test";
    private static final String SCOPE = "openid fhirUser launch/patient patient/*.read";

    @TempDir
    static Path directory;

    @AutoClose
    private static KeycloakServer keycloak;

    @AutoClose
    private static BrowserSmartApp app;

    @AutoClose
    private static Chromium chromium;

    private static String recipe;
    private static String service;
    private static String patient;
    private static String otherPatient;

    @BeforeAll
    static void start(ProxiedConsortiumFixture organizations) throws IOException {
        String manual = Files.readString(Path.of("../../docs/authentication/guide.md"));
        recipe = manual.substring(manual.indexOf("## Use Keycloak"));
        keycloak = new KeycloakServer(directory, home -> Uncheck.run(() -> installScript(home)));
        app = new BrowserSmartApp();
        chromium = Chromium.start();
        patient = createPatient(organizations, "Varga");
        otherPatient = createPatient(organizations, "Osei");
        keycloak.awaitReady();
        createRealm();
        organizations.stop(HOSPITAL);
        organizations.start(HOSPITAL, settings -> {
            service = "http://127.0.0.1:" + settings.at("/http/port").asInt();
            settings.withObject("/auth/issuers").setAll((ObjectNode) Uncheck.get(SmartKeycloakIT::documentedIssuer));
        });
        createClient();
    }

    /** Restores the settings of the service, which other test classes use without Keycloak. */
    @AfterAll
    static void removeIssuer(ProxiedConsortiumFixture organizations) throws IOException {
        organizations.stop(HOSPITAL);
        organizations.start(
                HOSPITAL, settings -> settings.withObject("/auth/issuers").remove("keycloak"));
    }

    @Test
    void patientsAppGetsItsContextAndReadsNoOtherPatient() {
        try (Page page = signIn("ilona", JsonObject.of("fhirUser", JsonArray.of("Patient/" + patient)))) {
            assertThat(app.evaluate(page, "(await client.patient.read()).id")).isEqualTo(patient);
            assertThat(app.evaluate(page, "(await client.user.read()).id")).isEqualTo(patient);
            assertThat(app.status(page, "Patient/" + otherPatient)).isIn(403, 404);
        }
    }

    @Test
    void accountWithoutTheAttributeReadsNothing() {
        try (Page page = signIn("visitor", JsonObject.of())) {
            assertThat(app.evaluate(page, "client.patient.id")).isNull();
            assertThat(app.status(page, "Patient/" + patient)).isEqualTo(403);
        }
    }

    /** Follows steps 1 to 3. */
    private static void installScript(Path home) throws IOException {
        try (FileSystem jar =
                FileSystems.newFileSystem(home.resolve("providers/smart.jar"), Map.of("create", "true"))) {
            Files.writeString(jar.getPath("patient.js"), codeBlock("js"));
            Files.createDirectory(jar.getPath("META-INF"));
            Files.writeString(jar.getPath("META-INF/keycloak-scripts.json"), codeBlock("json"));
        }
        Files.writeString(home.resolve("conf/keycloak.conf"), "features=scripts\n");
    }

    /** Follows steps 4 and 5. */
    private static void createRealm() {
        keycloak.post("", json("{realm: ?, enabled: true}", REALM.substring(1)));
        JsonObject profile = new JsonObject(keycloak.get(REALM + "/users/profile"));
        profile.getJsonArray("attributes")
                .add(json("{name: 'fhirUser', permissions: {view: ['admin'], edit: ['admin']}}"));
        keycloak.put(REALM + "/users/profile", profile);
        createScope("launch/patient", json("""
                {name: 'patient', protocol: 'openid-connect', protocolMapper: 'script-patient.js',
                 config: {'claim.name': 'patient', 'access.token.claim': 'true', 'access.tokenResponse.claim': 'true'}}
                """), json("""
                {name: 'fhirUser', protocol: 'openid-connect', protocolMapper: 'oidc-usermodel-attribute-mapper',
                 config: {'user.attribute': 'fhirUser', 'claim.name': 'fhirUser', 'access.token.claim': 'true'}}
                """));
        createScope("fhirUser", json("""
                {name: 'fhirUser', protocol: 'openid-connect', protocolMapper: 'oidc-usermodel-attribute-mapper',
                 config: {'user.attribute': 'fhirUser', 'claim.name': 'fhirUser', 'id.token.claim': 'true'}}
                """));
        createScope("patient/*.read");
    }

    private static void createScope(String name, JsonObject... mappers) {
        keycloak.post(REALM + "/client-scopes", json("""
                {name: ?, protocol: 'openid-connect', attributes: {'include.in.token.scope': 'true'},
                 protocolMappers: ?}
                """, name, new JsonArray(List.of(mappers))));
    }

    /** Follows steps 6 and 7. */
    private static void createClient() {
        keycloak.post(
                REALM + "/clients",
                json("""
                {clientId: ?, publicClient: true, directAccessGrantsEnabled: false, consentRequired: true,
                 redirectUris: [?], webOrigins: [?], attributes: {'pkce.code.challenge.method': 'S256'},
                 defaultClientScopes: ['web-origins', 'acr', 'profile', 'roles', 'basic', 'email'],
                 optionalClientScopes: ['launch/patient', 'fhirUser', 'patient/*.read'],
                 protocolMappers: [{name: 'fhir', protocol: 'openid-connect', protocolMapper: 'oidc-audience-mapper',
                                    config: {'included.custom.audience': ?, 'access.token.claim': 'true'}}]}
                """, BrowserSmartApp.CLIENT_ID, app.origin() + "/", app.origin(), service + "/fhir"));
    }

    private static JsonNode documentedIssuer() throws IOException {
        return new YAMLMapper()
                .readTree(codeBlock("yaml")
                        .replace("https://login.example", keycloak.url())
                        .replace("https://YOUR-SERVICE", service)
                        .replace("/REALM", REALM));
    }

    private static String codeBlock(String language) {
        int start = recipe.indexOf('\n', recipe.indexOf("```" + language + "\n"));
        return recipe.substring(start, recipe.indexOf("```", start));
    }

    private static Page signIn(String user, JsonObject attributes) {
        keycloak.post(REALM + "/users", json("""
                {username: ?, enabled: true, email: ?, firstName: 'Test', lastName: 'User', attributes: ?,
                 credentials: [{type: 'password', value: ?}]}
                """, user, user + "@mail.example", attributes, PASSWORD));
        Page page = chromium.page(Chromium.WIDE);
        app.launch(page, service + "/fhir", SCOPE);
        page.fill("#username", user);
        page.fill("#password", PASSWORD);
        page.click("#kc-login");
        page.click("[name=accept]");
        return page;
    }

    private static String createPatient(ProxiedConsortiumFixture organizations, String family) {
        return HapiClientFactory.client(organizations, HOSPITAL)
                .create()
                .resource(new Patient().addName(GrowthChartFixture.name(family)))
                .execute()
                .getId()
                .getIdPart();
    }
}

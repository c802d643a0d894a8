package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.StructureValidator;
import health.countersign.member.InMemoryConsortium;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.auth.SmartSettings;
import health.countersign.platform.settings.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CapabilityStatementBuilderTest {
    @TempDir
    private Path directory;

    private Map<String, Object> settings = Map.of();

    @ParameterizedTest
    @ValueSource(strings = {"hospital-a", "billing-office", "insurer"})
    void statementOfEveryOrganizationIsValidFhir(String organization) throws Exception {
        assertThat(StructureValidator.r4().check(statement(organization))).isEmpty();
    }

    @Test
    void typesThatAnOrganizationNeitherReadsNorWritesAreLeftOut() throws Exception {
        assertThat(statement("insurer").at("/rest/0/resource").findValuesAsText("type"))
                .contains("Patient", "Claim")
                .doesNotContain("Observation");
    }

    @Test
    void declaresAllSupportedFeatures() throws Exception {
        JsonNode rest = statement("hospital-a").at("/rest/0");
        JsonNode patient = rest.path("resource")
                .valueStream()
                .filter(each -> each.path("type").asText().equals("Patient"))
                .findFirst()
                .orElseThrow();

        assertThat(rest.path("interaction").findValuesAsText("code")).containsExactly("batch", "transaction");
        assertThat(patient.path("interaction").findValuesAsText("code")).contains("patch");
        assertThat(patient.path("conditionalCreate").asBoolean()).isTrue();
        assertThat(patient.path("operation").findValuesAsText("name"))
                .containsExactly("validate", "meta", "everything", "match", "summary");
        assertThat(patient.path("searchParam").findValuesAsText("name")).contains("race", "death-date");
        assertThat(patient.path("searchRevInclude"))
                .extracting(JsonNode::asText)
                .contains("Observation:patient", "Provenance:target")
                .doesNotContain("Observation:encounter")
                .doesNotHaveDuplicates();
    }

    @Test
    void declaresOAuthUrisWhenConfigured() throws Exception {
        JsonNode security = statement("hospital-a").at("/rest/0/security");

        assertThat(security.at("/extension/0/url").asText())
                .isEqualTo("http://fhir-registry.smarthealthit.org/StructureDefinition/oauth-uris");
        assertThat(security.at("/extension/0/extension"))
                .extracting(address -> address.path("url").asText() + " "
                        + address.path("valueUri").asText())
                .containsExactly(
                        "authorize https://login.example.org/authorize", "token https://login.example.org/token");
    }

    @Test
    void omitsOAuthUrisWhenNotConfigured() throws Exception {
        assertThat(statement("hospital-a", Optional.empty())
                        .at("/rest/0/security")
                        .has("extension"))
                .isFalse();
    }

    @Test
    void declaresNoImplementationGuideByDefault() throws Exception {
        assertThat(statement("hospital-a").toString()).doesNotContain("instantiates", "supportedProfile");
    }

    @Test
    void declaresUsCoreIfConfigured() throws Exception {
        settings = Map.of("us-core", true);
        JsonNode statement = statement("hospital-a");

        assertThat(statement.at("/instantiates/0").asText()).endsWith("/CapabilityStatement/us-core-server");
        assertThat(statement.findValues("supportedProfile").stream().flatMap(JsonNode::valueStream))
                .extracting(JsonNode::asText)
                .contains("http://hl7.org/fhir/us/core/StructureDefinition/us-core-patient|6.1.0")
                .hasSize(49);
    }

    private JsonNode statement(String organization) throws Exception {
        SmartSettings login = new SmartSettings(
                URI.create("https://login.example.org/token"),
                Optional.of(URI.create("https://login.example.org/authorize")),
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO);
        return statement(
                organization,
                Optional.of(new SmartConfiguration("https://login.example.org", Optional.empty(), login)));
    }

    private JsonNode statement(String organization, Optional<SmartConfiguration> smart) throws Exception {
        try (InMemoryConsortium consortium = new InMemoryConsortium(directory)) {
            CapabilityStatementBuilder capabilities = new CapabilityStatementBuilder(
                    consortium.member(organization).self(), Settings.of(FhirSettings.class, settings));
            return capabilities.statement("https://records.example.org/fhir", smart);
        }
    }
}

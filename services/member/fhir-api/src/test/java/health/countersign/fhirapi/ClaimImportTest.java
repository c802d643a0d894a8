package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Organization;
import health.countersign.domain.Role;
import health.countersign.rules.resource.MemberReferenceResolver;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Bundles with claims in a consortium that has two insurers and all protocol features. */
class ClaimImportTest {
    private static final String HOSPITAL = "hospital-a";
    private static final String INSURER = "insurer";
    private static final String SECOND = "second-insurer";

    @AutoClose
    private BundleTestDriver server;

    @BeforeEach
    void addSecondInsurerAndPatient(@TempDir Path directory) throws Exception {
        server = new BundleTestDriver(directory);
        Organization keys = server.consortium().newcomer(SECOND);
        Organization second = new Organization(keys.id(), SECOND, Set.of(Role.INSURANCE), keys.keys());
        server.consortium().amend(members -> Stream.concat(members, Stream.of(second)));
        server.send(HOSPITAL, List.of(post("""
                {"resourceType":"Patient","id":"p1","name":[{"family":"Rivera"}],"birthDate":"1980-01-01"}""")));
    }

    @ParameterizedTest
    @ValueSource(strings = {HOSPITAL, "billing-office"})
    void importingTheSameClaimsAndResponsesAgainChangesNothing(String provider) {
        List<ObjectNode> claims = List.of(claim("c1", INSURER), claim("c2", SECOND));
        assertThat(server.send(provider, claims)).containsExactly("written", "written");
        assertThat(server.send(INSURER, List.of(response()))).containsExactly("written");

        assertThat(server.send(provider, claims)).hasSize(2).allMatch(result -> result.startsWith("200 unchanged"));
        assertThat(server.send(INSURER, List.of(response())).get(0)).startsWith("200 unchanged");
        assertThat(server.stored(INSURER, "/identifier/0/value"))
                .containsExactly("Claim c1 v1", "ClaimResponse r1 v1", "Patient v1");
        assertThat(server.stored(SECOND, "/identifier/0/value")).containsExactly("Claim c2 v1", "Patient v1");
    }

    @Test
    void hospitalIsToldToSendItsClaimSeparatelyFromMedicalEntries() {
        ObjectNode note = post("""
                {"resourceType":"Observation","id":"o1","status":"final","code":{"text":"note"},
                 "subject":{"reference":"Patient/p1"}}""");

        List<String> results = server.send(HOSPITAL, List.of(note, claim("c1", INSURER), response()));

        assertThat(results.get(0)).isEqualTo("written");
        assertThat(results.get(1)).startsWith("403").endsWith("Send the Claim in a separate request.");
        assertThat(results.get(2)).startsWith("403").endsWith("Send the ClaimResponse in a separate request.");
        assertThat(server.send(HOSPITAL, List.of(claim("c1", INSURER)))).containsExactly("written");
    }

    private static ObjectNode claim(String id, String payer) {
        return post("""
                {"resourceType":"Claim","id":"%1$s","identifier":[{"system":"urn:claims","value":"%1$s"}],
                 "status":"active","type":{"text":"professional"},"use":"claim","patient":{"reference":"Patient/p1"},
                 "created":"2026-01-02","provider":{"display":"Hospital A"},"priority":{"text":"normal"},
                 "insurer":{"identifier":{"system":"%2$s","value":"%3$s"}},"total":{"value":100,"currency":"USD"},
                 "insurance":[{"sequence":1,"focal":true,"coverage":{"display":"Plan"}}]}
                """.formatted(id, MemberReferenceResolver.SYSTEM, payer));
    }

    private static ObjectNode response() {
        return post("""
                {"resourceType":"ClaimResponse","id":"r1","identifier":[{"system":"urn:responses","value":"r1"}],
                 "status":"active","type":{"text":"professional"},"use":"claim","patient":{"reference":"Patient/p1"},
                 "created":"2026-01-03","insurer":{"display":"Insurer"},"outcome":"complete",
                 "request":{"identifier":{"system":"urn:claims","value":"c1"}}}""");
    }

    private static ObjectNode post(String json) {
        JsonNode resource = BundleTestDriver.tree(json);
        String name = resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
        return BundleTestDriver.post("https://source.example.org/fhir/" + name, resource);
    }
}

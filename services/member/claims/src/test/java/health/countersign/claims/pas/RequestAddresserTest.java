package health.countersign.claims.pas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestAddresserTest extends InMemoryConsortiumTestBase {
    private static final SourceResource NONE = new SourceResource("", "", "", "", List.of());
    private static final JsonNode NAIC_IDENTIFIER = JsonNodeFactory.instance
            .objectNode()
            .put("system", "urn:oid:2.16.840.1.113883.6.300")
            .put("value", "70002");
    private static final RequestSource WITH_NAIC_SYSTEM = new RequestSource(
            NONE,
            NONE,
            NONE,
            new SourceResource("Organization", "o", "", "Boreal PPO Gold", List.of(NAIC_IDENTIFIER)),
            NONE);

    @Test
    void numberUnderTheNaicSystemIsAPayerIdOnlyIfTheRegistrationHasIt() {
        assertThat(payerOfPatientRegisteredWith("70002").value()).isEqualTo("insurer");
        assertThatThrownBy(() -> payerOfPatientRegisteredWith("70009")).hasMessageContaining("payer-unknown");
    }

    private OrganizationId payerOfPatientRegisteredWith(String payerId) {
        CardId card =
                consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", "p1", """
                "contained": [{"resourceType": "Coverage", "id": "c", "payor": [{"identifier": {"value": "%s"}}]}]
                """.formatted(payerId)));
        return hospital.read(session -> new RequestAddresser(hospital.self(), session, List.of(card))
                .requirePayer(WITH_NAIC_SYSTEM, Optional.empty()));
    }
}

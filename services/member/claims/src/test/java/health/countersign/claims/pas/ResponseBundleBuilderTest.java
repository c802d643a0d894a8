package health.countersign.claims.pas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseBundleBuilderTest {
    private static final String BASE_URL = "https://hospital.example/fhir";

    @Test
    void makesReferencesAbsoluteWithoutModifyingPartsOfTheRequest() {
        JsonNode identifier =
                parse("{'system': 'urn:oid:2.999', 'value': '7', 'assigner': {'reference': 'Organization/o'}}");
        SourceResource sent = new SourceResource("Organization", "payer", "", "Payer", List.of(identifier));
        ObjectNode response = parse("{'resourceType': 'ClaimResponse', 'id': 'r'}");
        response.putArray("identifier").add(identifier);

        ObjectNode bundle = new ResponseBundleBuilder(
                        BASE_URL, new RequestSource(sent, sent, sent, sent, sent), response)
                .build("profile", MissingNode.getInstance(), Instant.EPOCH);

        assertThat(bundle.path("entry"))
                .extracting(entry ->
                        entry.at("/resource/identifier/0/assigner/reference").asText())
                .hasSize(3)
                .containsOnly(BASE_URL + "/Organization/o");
        assertThat(identifier.at("/assigner/reference").asText()).isEqualTo("Organization/o");
    }

    private static ObjectNode parse(String json) {
        return (ObjectNode) FhirJsonCodec.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}

package health.countersign.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Test data from one bundled Synthea patient: two unmodified encounters with their clinical resources, claims and
 * explanations of benefit.
 */
final class SyntheaPatientFixture {
    private static final JsonNode BUNDLE = InMemoryCardView.bundle(SyntheaPatientFixture.class, "patient.json");

    private SyntheaPatientFixture() {}

    /** Returns fresh copies of all resources, in bundle order. */
    static List<ObjectNode> resources() {
        List<ObjectNode> resources = new ArrayList<>();
        BUNDLE.path("entry")
                .forEach(entry -> resources.add(entry.path("resource").deepCopy()));
        return resources;
    }

    static ObjectNode first(String type, Predicate<JsonNode> filter) {
        return resources().stream()
                .filter(resource -> resource.path("resourceType").asText().equals(type))
                .filter(filter)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the sample claim that bills procedures and a vaccination. */
    static ObjectNode claim() {
        return first("Claim", claim -> claim.has("procedure"));
    }

    static ObjectNode pharmacyClaim() {
        return first("Claim", claim -> claim.has("prescription"));
    }

    static ObjectNode explanation() {
        String claim = claim().path("id").asText();
        return first(
                "ExplanationOfBenefit",
                answer -> answer.path("claim").path("reference").asText().endsWith(claim));
    }

    /**
     * Returns a PaymentNotice that pays the sample claim in full. It is built here, because Synthea generates no
     * payments.
     */
    static ObjectNode payment() {
        JsonNode claim = claim();
        ObjectNode payment = ((ObjectNode) BUNDLE).objectNode();
        payment.put("resourceType", "PaymentNotice").put("id", "payment-1").put("status", "active");
        payment.putObject("request")
                .put("reference", "urn:uuid:" + claim.path("id").asText());
        payment.putObject("payment").put("display", "bank transfer");
        payment.put("created", "2023-05-02T09:00:00Z").put("paymentDate", "2023-05-02");
        payment.putObject("recipient").put("display", "billing office");
        payment.set("amount", claim.path("total").deepCopy());
        return payment;
    }

    /** Returns the id of the change that created the named entry. */
    static ChangeId changeId(String name) {
        return new ChangeId(Digest.of(name.getBytes(UTF_8)).hex());
    }
}

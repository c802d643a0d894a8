package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.Optional;

/**
 * Maps the decision of an earlier payer (loops 2320 and 2430) to a ClaimResponse, for the coordination of
 * benefits. The caller adds the id, the payer and the patient.
 */
record PriorAdjudicationMapper(Parsed837Claim source) {
    /** Returns empty if the payer has not decided yet, or if one of its amounts or dates is invalid. */
    static Optional<ObjectNode> of(Parsed837Claim source, Loop payer, JsonNode claim) {
        return ElementParser.ifValid(() -> new PriorAdjudicationMapper(source).map(payer, claim));
    }

    private ObjectNode map(Loop payer, JsonNode claim) {
        ObjectNode response = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "ClaimResponse")
                .put("status", "active")
                .put("use", "claim")
                .put("outcome", "complete");
        response.set("type", claim.get("type"));
        response.putArray("total").add(benefit(payer.first("AMT", "D")));
        amounts().addAdjustments(payer, response);
        Segment decided = payer.first("DTP", "573");
        String payerId = payer.first("NM1", "PR").get(9);
        int sequence = 0;
        for (Loop line : source.lines()) {
            sequence++;
            for (Loop decision : line.split("SVD")) {
                if (decision.first("SVD", payerId).exists()) {
                    ObjectNode item = response.withArray("item").addObject().put("itemSequence", sequence);
                    item.putArray("adjudication").add(benefit(decision.first("SVD")));
                    amounts().addAdjustments(decision, item);
                    decided = decided.exists() ? decided : decision.first("DTP", "573");
                }
            }
        }
        return response.put(
                "created",
                decided.exists()
                        ? ElementParser.days(decided).from().toString()
                        : claim.path("created").asText());
    }

    private ObjectNode benefit(Segment paid) {
        return amounts().subtotal("benefit", ElementParser.amount(paid, 2));
    }

    private AdjudicationMapper amounts() {
        return AdjudicationMapper.of(source.provider());
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Maps the decision of an earlier payer (loops 2320 and 2430) to a ClaimResponse, for the coordination of
 * benefits. The caller adds the id, the payer and the patient.
 */
record PriorAdjudicationMapper(Parsed837Claim source) {
    private static final String CODES = "https://x12.org/codes/";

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
        addAdjustments(payer, response);
        Segment decided = payer.first("DTP", "573");
        String payerId = payer.first("NM1", "PR").get(9);
        int sequence = 0;
        for (Loop line : source.lines()) {
            sequence++;
            for (Loop decision : line.split("SVD")) {
                if (decision.first("SVD", payerId).exists()) {
                    ObjectNode item = response.withArray("item").addObject().put("itemSequence", sequence);
                    item.putArray("adjudication").add(benefit(decision.first("SVD")));
                    addAdjustments(decision, item);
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
        return adjudication(Claim837Mapper.HL7 + "adjudication", "benefit", ElementParser.amount(paid, 2));
    }

    /** Maps the CAS segments. Each has a group code, followed by triples of a reason, an amount and a quantity. */
    private void addAdjustments(Loop loop, ObjectNode holder) {
        for (Segment cas : loop.all("CAS").toList()) {
            for (int reason = 2; reason <= cas.elements().size(); reason += 3) {
                if (!cas.get(reason).isEmpty()) {
                    ObjectNode adjustment = adjudication(
                            CODES + "claim-adjustment-group-codes",
                            ElementParser.text(cas, 1),
                            ElementParser.amount(cas, reason + 1));
                    adjustment.set(
                            "reason", Claim837Mapper.concept(CODES + "claim-adjustment-reason-codes", cas.get(reason)));
                    holder.withArray("adjudication").add(adjustment);
                }
            }
        }
    }

    private ObjectNode adjudication(String system, String category, BigDecimal amount) {
        ObjectNode adjudication = JsonNodeFactory.instance.objectNode();
        adjudication.set("category", Claim837Mapper.concept(system, category));
        return adjudication.set("amount", Claim837Mapper.money(source, amount));
    }
}

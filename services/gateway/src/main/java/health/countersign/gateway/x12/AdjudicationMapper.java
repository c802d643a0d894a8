package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;

/** Maps X12 amounts and adjustments (CAS) to the adjudications of a ClaimResponse. */
public record AdjudicationMapper(String currency) {
    /** The start of the URLs of the code systems that X12 maintains. */
    public static final String CODES = "https://x12.org/codes/";

    /** Returns an adjudication with a FHIR category, such as {@code submitted} or {@code benefit}. */
    public ObjectNode subtotal(String category, BigDecimal amount) {
        return adjudication(Claim837Mapper.HL7 + "adjudication", category, amount);
    }

    /**
     * Adds the CAS segments of a loop to the holder's {@code adjudication}. Each segment has a group code, followed by
     * triples of a reason, an amount and a quantity.
     *
     * @throws X12Exception if a group code or an amount is missing or invalid
     */
    public void addAdjustments(Loop loop, ObjectNode holder) {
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

    public ObjectNode money(BigDecimal value) {
        ObjectNode money = JsonNodeFactory.instance.objectNode();
        money.set("value", DecimalNode.valueOf(value));
        return money.put("currency", currency);
    }

    /** Returns the mapper for the currency in a loop's CUR segment. The default is USD. */
    public static AdjudicationMapper of(Loop loop) {
        String currency = loop.first("CUR").get(2);
        return new AdjudicationMapper(currency.isEmpty() ? "USD" : currency);
    }

    private ObjectNode adjudication(String system, String category, BigDecimal amount) {
        ObjectNode adjudication = JsonNodeFactory.instance.objectNode();
        adjudication.set("category", Claim837Mapper.concept(system, category));
        return adjudication.set("amount", money(amount));
    }
}

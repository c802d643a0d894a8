package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.Map;

/** Maps the accident, the referral and the assignment of benefits of an X12 claim. */
final class ClaimCircumstanceMapper {
    private static final Map<String, String> CAUSES =
            Map.of("AA", "Auto accident", "EM", "Employment", "OA", "Other accident");
    private static final Map<String, String> PAYEES = Map.of("Y", "provider", "N", "subscriber");

    private ClaimCircumstanceMapper() {}

    static void add(Parsed837Claim source, ObjectNode claim) {
        Segment date = source.claimLevel().first("DTP", "439");
        ElementParser.ifValid(() -> ElementParser.days(date))
                .ifPresent(days -> describeAccident(
                        source.clm(),
                        claim.putObject("accident").put("date", days.from().toString())));
        String referral = source.claimLevel().first("REF", "9F").get(2);
        if (!referral.isEmpty()) {
            claim.withObject("/referral/identifier").put("value", referral);
        }
        String payee = PAYEES.get(source.clm().get(8));
        if (payee != null) {
            claim.putObject("payee").set("type", Claim837Mapper.concept(Claim837Mapper.HL7 + "payeetype", payee));
        }
    }

    private static void describeAccident(Segment clm, ObjectNode accident) {
        String cause = clm.get(11, 1);
        if (CAUSES.containsKey(cause)) {
            accident.set(
                    "type",
                    Claim837Mapper.concept(Claim837Mapper.OWN + "related-cause", cause)
                            .put("text", CAUSES.get(cause)));
        }
        if (!clm.get(11, 4).isEmpty()) {
            accident.putObject("locationAddress").put("state", clm.get(11, 4));
        }
    }
}

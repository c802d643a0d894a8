package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.Money;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the charge of a claim, which FHIR allows a claim to state only in its items, or not at all. */
public final class ClaimCharge {
    private ClaimCharge() {}

    /** Returns the claim's total, or else the sum of its items. Returns empty if the claim states no amount. */
    public static Optional<BigDecimal> of(JsonNode claim) {
        return cents(claim.path("total"))
                .or(() -> claim.path("item")
                        .valueStream()
                        .flatMap(item -> cents(item.path("net")).stream())
                        .reduce(BigDecimal::add));
    }

    /** Returns the value of a FHIR Money, rounded to cents. Returns empty if it is missing or has over 15 digits. */
    public static Optional<BigDecimal> cents(JsonNode money) {
        return Money.of(money)
                .map(Money::value)
                .filter(value -> value.precision() - value.scale() <= 15)
                .map(value -> value.setScale(2, RoundingMode.HALF_UP));
    }

    /** Returns the claim with a total. The default is the sum of its items. */
    public static JsonNode withTotal(JsonNode claim) {
        return withTotal(claim, List.of());
    }

    /** Returns the claim with a total. A claim that has neither a charge nor a currency takes its payer's currency. */
    public static JsonNode withTotal(JsonNode claim, List<JsonNode> responses) {
        if (cents(claim.path("total")).isPresent()) {
            return claim;
        }
        Optional<BigDecimal> charge = of(claim);
        String currency = Stream.concat(
                        Stream.of(claim.path("total"), claim.path("item")),
                        responses.stream().filter(response -> charge.isEmpty()))
                .flatMap(element -> element.findValuesAsText("currency").stream())
                .findFirst()
                .orElse("");
        ObjectNode copy = claim.deepCopy();
        copy.putObject("total").put("currency", currency).put("value", charge.orElse(BigDecimal.ZERO));
        return copy;
    }
}

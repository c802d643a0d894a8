package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.math.BigDecimal;
import java.util.Optional;

/** An amount in a currency; a FHIR Money. */
public record Money(BigDecimal value, String currency) {
    private static final int MAX_DIGITS = 30;

    /** Parses a FHIR Money. Returns empty if the value is missing, is not a number or is out of range. */
    public static Optional<Money> of(JsonNode money) {
        return number(money.path("value"))
                .map(value -> new Money(value, money.path("currency").asText("")));
    }

    /**
     * Parses a number that is safe for arithmetic. A value such as {@code 1e999999999} is rejected, because subtracting
     * from it would take practically forever.
     */
    public static Optional<BigDecimal> number(JsonNode node) {
        return Optional.of(node)
                .filter(value -> value instanceof NumericNode number && !number.isNaN())
                .map(JsonNode::decimalValue)
                .filter(value -> value.precision() <= MAX_DIGITS && Math.abs(value.scale()) <= MAX_DIGITS);
    }

    public Money plus(Money other) {
        return new Money(value.add(other.value), currency);
    }

    /** Returns whether both amounts have the same currency, or at least one has none. */
    public boolean isComparable(Money other) {
        return currency.isEmpty() || other.currency.isEmpty() || currency.equals(other.currency);
    }

    /** Returns whether the amounts have opposite signs, as a payment and a refund do. */
    public boolean hasOppositeSign(Money other) {
        return value.signum() * other.value.signum() < 0;
    }

    public boolean exceeds(Money other, BigDecimal tolerance) {
        return value.subtract(other.value).compareTo(tolerance) > 0;
    }

    public boolean differs(Money other, BigDecimal tolerance) {
        return !isComparable(other) || exceeds(other, tolerance) || other.exceeds(this, tolerance);
    }
}

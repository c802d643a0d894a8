package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Money;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.RuleSettings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Review rules that check that monetary amounts add up. A sum is checked only if all of its parts are present. */
public final class AmountRules {
    private static final Map<String, Sum> SUMS = Map.of(
            "Claim", new Sum("item", "net", "total"),
            "PaymentReconciliation", new Sum("detail", "amount", "paymentAmount"));
    private static final Map<String, List<String>> AMOUNTS = Map.of(
            "Claim", List.of("total"),
            "Invoice", List.of("totalNet", "totalGross"),
            "PaymentNotice", List.of("amount"),
            "PaymentReconciliation", List.of("paymentAmount"),
            "ExplanationOfBenefit", List.of("total.amount", "payment.amount"),
            "ClaimResponse", List.of("total.amount", "payment.amount"));

    private AmountRules() {}

    /**
     * Creates the rule that the net amounts of a resource's items must add up to its total. The rule is skipped if any
     * item has no net amount, as in synthetic test claims.
     */
    public static ReviewRule itemsAddUp(RuleSettings settings) {
        return perEntry(
                "items-do-not-add-up",
                "The items' net amounts in the total's currency do not add up to the total.",
                (entry, change, card) -> Optional.ofNullable(SUMS.get(entry.type())).stream()
                        .filter(sum -> sum.isWrong(entry.resource(), settings.cents()))
                        .map(sum -> "/" + sum.total()));
    }

    /**
     * Creates the rule that totals and payments must be numbers within a range that is safe for arithmetic. Negative
     * amounts are allowed, because they represent refunds.
     */
    public static ReviewRule inRange() {
        return perEntry(
                "amount-out-of-range",
                "A total or payment amount is not a number, or is out of range.",
                (entry, change, card) -> AMOUNTS.getOrDefault(entry.type(), List.of()).stream()
                        .flatMap(path -> FieldPath.of(path).locate(entry.resource()))
                        .filter(amount -> amount.node().hasNonNull("value")
                                && Money.of(amount.node()).isEmpty())
                        .map(FieldPath.LocatedNode::pointer));
    }

    /**
     * Creates the rule that an item's net amount must equal unit price times quantity times factor. The rule is skipped
     * if the net amount or the unit price is missing.
     */
    public static ReviewRule netOfItem(RuleSettings settings) {
        return perEntry(
                "item-net-differs",
                "An item's net amount does not equal its unit price times its quantity and any factor.",
                (entry, change, card) -> entry.type().equals("Claim")
                        ? FieldPath.of("item")
                                .locate(entry.resource())
                                .filter(item -> netDiffers(item.node(), settings.cents()))
                                .map(item -> item.pointer() + "/net")
                        : Stream.empty());
    }

    private static boolean netDiffers(JsonNode item, BigDecimal tolerance) {
        Optional<Money> net = Money.of(item.path("net"));
        Optional<Money> price = Money.of(item.path("unitPrice"));
        if (net.isEmpty() || price.isEmpty()) {
            return false;
        }
        BigDecimal multiplier = factor(item.path("quantity").path("value")).multiply(factor(item.path("factor")));
        Money expected =
                new Money(price.get().value().multiply(multiplier), price.get().currency());
        return net.get().differs(expected, tolerance);
    }

    private static BigDecimal factor(JsonNode node) {
        return Money.number(node).orElse(BigDecimal.ONE);
    }

    /**
     * The names of the FHIR elements that are used to check a total. {@code parts} is the element that holds a list of
     * items, and {@code amount} is the element that holds each item's amount. {@code total} is the element that holds
     * the expected sum.
     */
    private record Sum(String parts, String amount, String total) {
        boolean isWrong(JsonNode resource, BigDecimal tolerance) {
            List<Optional<Money>> amounts = FieldPath.of(parts)
                    .all(resource)
                    .map(part -> Money.of(part.path(amount)))
                    .toList();
            Optional<Money> declared = Money.of(resource.path(total));
            return !amounts.isEmpty()
                    && amounts.stream().allMatch(Optional::isPresent)
                    && declared.isPresent()
                    && sumDiffers(amounts.stream().flatMap(Optional::stream).toList(), declared.get(), tolerance);
        }

        /**
         * Returns whether the sum of the amounts differs from the total. If the total has a currency, amounts in other
         * currencies are ignored. If the total has no currency, the amounts are added up per currency, and it is enough
         * for one of those sums to match the total.
         */
        private static boolean sumDiffers(List<Money> amounts, Money total, BigDecimal tolerance) {
            Stream<String> currencies = total.currency().isEmpty()
                    ? amounts.stream().map(Money::currency).distinct()
                    : Stream.of(total.currency());
            return currencies
                    .map(currency -> amounts.stream()
                            .filter(new Money(BigDecimal.ZERO, currency)::isComparable)
                            .reduce(new Money(BigDecimal.ZERO, currency), Money::plus))
                    .allMatch(sum -> sum.differs(total, tolerance));
        }
    }
}

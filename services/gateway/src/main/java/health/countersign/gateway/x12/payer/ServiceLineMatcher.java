package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns the service lines of an 835 to the items of their claim. */
final class ServiceLineMatcher {
    private ServiceLineMatcher() {}

    /**
     * Returns the item of each line, in the order of the lines. Returns empty unless each item has exactly one line
     * with its charge. Payers can bundle, split and omit lines.
     */
    static Optional<List<JsonNode>> match(RemittedClaim payment, PayerClaim claim) {
        List<JsonNode> open =
                claim.resource().path("item").valueStream().collect(Collectors.toCollection(ArrayList::new));
        if (open.size() != payment.lines().size()) {
            return Optional.empty();
        }
        Map<String, JsonNode> byNumber = new HashMap<>();
        open.forEach(item -> byNumber.put(claim.lineNumber(item), item));

        List<JsonNode> items = new ArrayList<>();
        for (Loop line : payment.lines()) {
            BigDecimal stated = ElementParser.amount(line.first("SVC"), 2);
            BigDecimal charge = payment.isReversal() ? stated.negate() : stated;
            Optional<JsonNode> item = Stream.concat(
                            Stream.ofNullable(
                                            byNumber.get(line.first("REF", "6R").get(2)))
                                    .filter(open::contains),
                            open.stream().filter(each -> hasCodeAndDate(line, each)))
                    .filter(each -> each.at("/net/value").decimalValue().compareTo(charge) == 0)
                    .findFirst();
            if (item.isEmpty()) {
                return Optional.empty();
            }
            open.remove(item.get());
            items.add(item.get());
        }
        return Optional.of(items).filter(found -> !found.isEmpty());
    }

    /** SVC06 holds the billed code if the payer has changed it. */
    private static boolean hasCodeAndDate(Loop line, JsonNode item) {
        Segment svc = line.first("SVC");
        String code = svc.get(svc.get(6).isEmpty() ? 1 : 6, 2);
        String day = line.first("DTM").get(2);
        return Stream.of("productOrService", "revenue")
                        .anyMatch(field ->
                                item.path(field).findValuesAsText("code").contains(code))
                && (day.isEmpty()
                        || !item.has("servicedDate")
                        || day.equals(ElementParser.formatDay(item.path("servicedDate"))));
    }
}

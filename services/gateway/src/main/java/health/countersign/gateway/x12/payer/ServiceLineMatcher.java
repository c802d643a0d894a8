package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns the service lines of an 835 to the items of their claim. */
final class ServiceLineMatcher {

    private final List<Loop> lines;
    private final List<JsonNode> items;
    private final Map<String, List<JsonNode>> byNumber;

    ServiceLineMatcher(List<Loop> lines, PayerClaim claim) {
        this.lines = lines;
        this.items = claim.resource().path("item").valueStream().toList();
        this.byNumber = items.stream().collect(Collectors.groupingBy(claim::lineNumber));
    }

    /** Returns whether a line has the control number of an item, or its code and date. */
    boolean namesAnyItem() {
        return lines.stream()
                .anyMatch(line ->
                        !numbered(line).isEmpty() || items.stream().anyMatch(item -> hasCodeAndDate(line, item)));
    }

    /**
     * Returns the item of each line, in the order of the lines. An item can have several lines. Returns empty if there
     * are no lines, or if one of them fits into no item's open charge.
     *
     * @param available the Claim, or the part of it that a decision covers
     * @param decided the parts of the Claim whose charges are no longer open
     */
    Optional<List<JsonNode>> match(JsonNode available, List<JsonNode> decided) {
        Map<JsonNode, BigDecimal> open = new HashMap<>();
        available.path("item").forEach(item -> open.put(item.path("sequence"), net(item)));
        decided.stream().flatMap(part -> part.path("item").valueStream()).forEach(item -> take(open, item, net(item)));
        List<JsonNode> matched = new ArrayList<>();
        for (Loop line : lines) {
            Optional<JsonNode> item = select(line, open);
            if (item.isEmpty()) {
                return Optional.empty();
            }
            take(open, item.get(), charge(line));
            matched.add(item.get());
        }
        return Optional.of(matched).filter(found -> !found.isEmpty());
    }

    private static void take(Map<JsonNode, BigDecimal> open, JsonNode item, BigDecimal charge) {
        open.computeIfPresent(
                item.path("sequence"), (sequence, rest) -> rest.compareTo(charge) == 0 ? null : rest.subtract(charge));
    }

    /** A line belongs to the item whose control number it has, even if another item with its code is still open. */
    private Optional<JsonNode> select(Loop line, Map<JsonNode, BigDecimal> open) {
        BigDecimal charge = charge(line);
        List<JsonNode> numbered =
                numbered(line).stream().filter(item -> fits(charge, net(item))).toList();
        return (numbered.isEmpty() ? items.stream().filter(item -> hasCodeAndDate(line, item)) : numbered.stream())
                .filter(item ->
                        open.containsKey(item.path("sequence")) && fits(charge, open.get(item.path("sequence"))))
                .min(Comparator.comparing(
                        item -> open.get(item.path("sequence")).compareTo(charge) != 0));
    }

    private List<JsonNode> numbered(Loop line) {
        return byNumber.getOrDefault(line.first("REF", "6R").get(2), List.of());
    }

    private static boolean fits(BigDecimal charge, BigDecimal open) {
        return charge.compareTo(open) == 0 || (charge.signum() > 0 && charge.compareTo(open) < 0);
    }

    /** Returns SVC02. */
    static BigDecimal charge(Loop line) {
        return ElementParser.amount(line.first("SVC"), 2);
    }

    static BigDecimal net(JsonNode item) {
        return ClaimCharge.cents(item.path("net")).orElse(BigDecimal.ZERO);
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

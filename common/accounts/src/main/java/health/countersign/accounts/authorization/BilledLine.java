package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.AuthorizationNumbers;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One item of a bill.
 *
 * @param numbers the normalized authorization numbers of the item, or else those of the bill
 */
record BilledLine(JsonNode bill, int sequence, ServiceScope service, List<String> numbers, boolean hasOwnNumber) {
    private static final Set<String> FACILITY_MODIFIERS = Set.of("TC", "SG");
    private static final Set<String> ASSISTANT_MODIFIERS = Set.of("80", "81", "82", "AS");

    /** The parties that each bill the same approved service. */
    enum Component {
        PROFESSIONAL,
        FACILITY,
        ASSISTANT
    }

    static List<BilledLine> of(JsonNode bill) {
        AuthorizationNumbers numbers = new AuthorizationNumbers(bill);
        return bill.path("item")
                .valueStream()
                .map(item -> new BilledLine(
                        bill,
                        item.path("sequence").asInt(),
                        readService(bill, item),
                        normalize(numbers.of(item).stream()),
                        !numbers.statedBy(item).isEmpty()))
                .toList();
    }

    /** A line also matches an approval of its revenue code, or of the drug in its detail. */
    private static ServiceScope readService(JsonNode bill, JsonNode item) {
        ServiceScope stated = ServiceScope.ofItem(item);
        return new ServiceScope(
                Stream.concat(item.findValues("productOrService").stream(), Stream.of(item.path("revenue")))
                        .flatMap(concept -> ServiceCode.of(concept).stream())
                        .toList(),
                stated.modifiers(),
                stated.days().isStated() ? stated.days() : ServiceDays.firstOf(bill.path("billablePeriod")),
                stated.quantity().or(() -> Optional.of(BigDecimal.ONE)),
                stated.unit());
    }

    /** X12 systems often pad a number, or write it in capitals. */
    static List<String> normalize(Stream<String> numbers) {
        return numbers.map(number -> number.strip().toUpperCase(Locale.ROOT))
                .filter(number -> !number.isEmpty())
                .distinct()
                .toList();
    }

    BigDecimal quantity() {
        return service.quantity().orElseThrow();
    }

    /** Returns the first day of service, or else the day of the bill. */
    String day() {
        return (service.days().start().isEmpty() ? ServiceDays.firstOf(bill.path("created")) : service.days()).start();
    }

    Component component() {
        if (!Collections.disjoint(service.modifiers(), ASSISTANT_MODIFIERS)) {
            return Component.ASSISTANT;
        }
        boolean isFacility = bill.path("type").findValuesAsText("code").contains("institutional")
                || !Collections.disjoint(service.modifiers(), FACILITY_MODIFIERS);
        return isFacility && !service.modifiers().contains("26") ? Component.FACILITY : Component.PROFESSIONAL;
    }
}

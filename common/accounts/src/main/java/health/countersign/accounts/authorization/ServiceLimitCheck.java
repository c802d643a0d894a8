package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.TimeRange;
import java.util.stream.Stream;

/** Finds limits that no bill could meet, anywhere in a requested item or in a decision. */
public final class ServiceLimitCheck {
    private ServiceLimitCheck() {}

    public static boolean hasNegativeQuantity(JsonNode element) {
        return find(element, "quantity", "valueQuantity")
                .anyMatch(quantity -> quantity.path("value").decimalValue().signum() < 0);
    }

    public static boolean hasReversedPeriod(JsonNode element) {
        return find(element, "servicedPeriod", "preAuthPeriod", "valuePeriod").anyMatch(ServiceLimitCheck::isReversed);
    }

    /** A contained resource is evidence, in which a measurement can be negative. */
    private static Stream<JsonNode> find(JsonNode element, String... fields) {
        Stream<JsonNode> nested = element.propertyStream()
                .filter(property -> !property.getKey().equals("contained"))
                .flatMap(
                        property -> Stream.of(fields).flatMap(field -> property.getValue().findValues(field).stream()));
        return Stream.concat(Stream.of(fields).map(element::path), nested);
    }

    private static boolean isReversed(JsonNode period) {
        String start = period.path("start").asText();
        String end = period.path("end").asText();
        if (start.contains("T") && end.contains("T")) {
            return TimeRange.of(period)
                    .filter(range -> range.latest().isBefore(range.earliest()))
                    .isPresent();
        }
        return ServiceDays.isBefore(end, start);
    }
}

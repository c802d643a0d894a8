package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** Normalizes observation times, so that two results of the same instant compare equal whatever their UTC offsets. */
final class ObservationTime {
    private ObservationTime() {}

    /** Returns the normalized {@code effectiveDateTime} of a resource, or an empty string if it has none. */
    static String of(JsonNode resource) {
        return inUtc(resource.path("effectiveDateTime").asText());
    }

    static boolean isSame(JsonNode one, JsonNode other) {
        return of(one).equals(of(other));
    }

    /** Converts a FHIR dateTime to UTC. A value without a time of day is returned unchanged. */
    static String inUtc(String dateTime) {
        try {
            return dateTime.contains("T")
                    ? OffsetDateTime.parse(dateTime).toInstant().toString()
                    : dateTime;
        } catch (DateTimeParseException leapSecond) {
            return dateTime;
        }
    }
}

package health.countersign.fhir.search;

import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Builds the index key of an Observation, which consists of its series and its time. The Observations of a series
 * repeat one measurement, as a monitor does: they have the same status, code, specimen, components, labels and
 * textual values. The keys of a series sort from the oldest to the newest.
 *
 * <p>A reader skips the rest of a series once one of its results is outdated. Every element that decides whether a
 * result can be outdated must therefore be part of the series. Stored keys need a migration if the series changes.
 */
public final class ObservationSeriesKey {
    /** The key of an Observation that is in no series. It sorts before all other keys. */
    public static final String NO_SERIES = "-";

    private static final int SERIES_LENGTH = 24;

    /** Added to epoch milliseconds, so that the times of all FHIR years have the same number of digits. */
    private static final long TIME_BIAS = 200_000_000_000_000L;

    private static final Pattern DAY_OR_TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?(Z|[+-]\\d\\d:\\d\\d))?");
    private static final Set<String> VERBATIM = Set.of(
            "status",
            "code",
            "focus",
            "bodySite",
            "specimen",
            "dataAbsentReason",
            "valueCodeableConcept",
            "valueString",
            "valueBoolean");

    /**
     * A time as the key has it.
     *
     * @param instant the start of the recorded day in UTC, if there is no time of day or the time is midnight
     * @param offset the recorded offset, or an empty string for a day
     */
    private record Time(Instant instant, String offset) {
        static Optional<Time> parse(String date) {
            if (!DAY_OR_TIME.matcher(date).matches()) {
                return Optional.empty();
            }
            try {
                if (!date.contains("T")) {
                    return Optional.of(of(LocalDate.parse(date)));
                }
                OffsetDateTime time = OffsetDateTime.parse(date).truncatedTo(ChronoUnit.MILLIS);
                return Optional.of(
                        time.toLocalTime().equals(LocalTime.MIDNIGHT)
                                ? of(time.toLocalDate())
                                : new Time(time.toInstant(), time.getOffset().getId()));
            } catch (DateTimeParseException impossible) {
                return Optional.empty();
            }
        }

        static Time of(LocalDate day) {
            return new Time(day.atStartOfDay(ZoneOffset.UTC).toInstant(), "");
        }
    }

    private ObservationSeriesKey() {}

    /**
     * Returns the key of an Observation. It is {@link #NO_SERIES} if the day is unknown, or if the Observation
     * qualifies or is qualified by another one, as with an organism and its susceptibilities.
     */
    public static String of(JsonNode observation) {
        List<String> effective = observation
                .propertyStream()
                .map(field -> field.getKey())
                .filter(name -> name.startsWith("effective"))
                .toList();
        if (effective.size() != 1 || isLinked(observation)) {
            return NO_SERIES;
        }
        JsonNode period = observation.path("effectivePeriod");
        Optional<Time> start = Time.parse(
                switch (effective.getFirst()) {
                    case "effectiveDateTime", "effectiveInstant" -> text(observation, effective.getFirst());
                    default -> text(period, "start");
                });
        Optional<Time> end = has(period, "end") ? Time.parse(text(period, "end")) : start;
        return start.isPresent() && end.isPresent() ? of(observation, start.get(), end.get()) : NO_SERIES;
    }

    private static String of(JsonNode observation, Time start, Time end) {
        ArrayNode series = JsonNodeFactory.instance
                .arrayNode()
                .add(start.offset())
                .add(end.offset())
                .add(Duration.between(start.instant(), end.instant()).toMillis())
                .add(observation.path("meta").path("security").toString())
                .add(
                        has(observation, "specimen")
                                ? observation.path("contained").toString()
                                : "")
                .add(withoutNumbers(observation));
        // A component without a code is known by its id.
        many(observation, "component")
                .forEach(each -> series.add(withoutNumbers(each)).add(text(each, "id")));
        return at(DigestUtils.sha256Hex(series.toString()), start.instant());
    }

    /** Returns the key that a result of the same series as {@code key} has at a time within the years of FHIR. */
    public static String at(String key, Instant time) {
        return seriesOf(key) + (time.toEpochMilli() + TIME_BIAS);
    }

    /** Returns the series of a key other than {@link #NO_SERIES}. It sorts directly before the keys of the series. */
    public static String seriesOf(String key) {
        return key.substring(0, SERIES_LENGTH);
    }

    private static boolean isLinked(JsonNode observation) {
        return has(observation, "derivedFrom")
                || (has(observation, "hasMember")
                        && (has(observation, "valueCodeableConcept") || has(observation, "valueString")));
    }

    private static ObjectNode withoutNumbers(JsonNode result) {
        ObjectNode shape = JsonNodeFactory.instance.objectNode();
        result.forEachEntry((name, value) -> {
            if (VERBATIM.contains(name)) {
                shape.set(name, value);
            } else if (name.startsWith("value")) {
                shape.put(name, text(value, "value").isEmpty());
            }
        });
        return shape;
    }
}

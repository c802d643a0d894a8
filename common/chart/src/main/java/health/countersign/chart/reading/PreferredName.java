package health.countersign.chart.reading;

import static health.countersign.chart.reading.DataTypeFormatter.formatName;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the name by which a person is identified. A nickname or a former name is the last resort. */
public final class PreferredName {
    /** The uses of a name, best first. A name without one of these uses ranks as the empty string. */
    private static final List<String> USES =
            List.of("official", "usual", "", "temp", "anonymous", "old", "maiden", "nickname");

    private PreferredName() {}

    /** Returns the HumanName that is preferred at an instant, or empty if none has any text. */
    public static Optional<JsonNode> among(List<JsonNode> names, Instant now) {
        return among(names, ReadingContext.of(Clock.fixed(now, ZoneOffset.UTC)));
    }

    /** A name that is not valid today ranks with the old ones, of which the one that ended last is preferred. */
    private static Optional<JsonNode> among(List<JsonNode> names, ReadingContext context) {
        return names.stream()
                .filter(name -> !formatName(name).isEmpty())
                .min(Comparator.comparingInt((JsonNode name) -> rank(name, context))
                        .thenComparingDouble(name -> context.hasEnded(name.path("period"))
                                ? context.daysSinceEnd(text(name, "period", "end"))
                                : Double.MAX_VALUE));
    }

    /** Formats the preferred name of a Patient, a Practitioner or a RelatedPerson. */
    static String format(JsonNode person, ReadingContext context) {
        return among(many(person, "name"), context)
                .map(DataTypeFormatter::formatName)
                .orElse("");
    }

    private static int rank(JsonNode name, ReadingContext context) {
        String use = text(name, "use");
        boolean isInvalid = context.hasEnded(name.path("period")) || context.isFuture(text(name, "period", "start"));
        return Math.max(USES.indexOf(USES.contains(use) ? use : ""), isInvalid ? USES.indexOf("old") : 0);
    }
}

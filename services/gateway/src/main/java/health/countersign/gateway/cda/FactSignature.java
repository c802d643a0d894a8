package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The criteria by which an entry is recognized as a stored one, from the strictest to the weakest. Two entries meet a
 * criterion if they have equal signatures. An empty signature matches nothing.
 */
enum FactSignature {
    /** Matches entries with an equal entry id, code and date. */
    IDENTIFIER,
    /** Matches entries with equal content, apart from their ids, author and recording time. */
    CONTENT,
    /** Matches entries with an equal code and date, and an equal dosage or value. */
    DETAILS,
    /** Matches entries with an equal code and date. */
    DATED_FACT,
    /** Matches entries about one allergen, problem or drug, regardless of their dates. */
    FACT;

    /** The types that describe a lasting state, as opposed to an event that can happen twice on one day. */
    private static final Set<String> STATES =
            Set.of("AllergyIntolerance", "Condition", "MedicationStatement", "MedicationRequest", "Device");

    private static final List<String> BOOKKEEPING = List.of(
            "id",
            "meta",
            "extension",
            "identifier",
            "subject",
            "patient",
            "recorder",
            "recordedDate",
            "dateAsserted",
            "authoredOn");

    /** The elements that distinguish two facts with the same code and date. */
    private static final List<String> DISTINCTIONS = List.of(
            "/bodySite",
            "/site",
            "/method",
            "/lotNumber",
            "/udiCarrier",
            "/participant",
            "/location",
            "/period/end",
            "/dosage/0/route/coding/0/code",
            "/dosageInstruction/0/route/coding/0/code");

    /** Returns whether the criterion is so weak that it applies only if no other entry has the same signature. */
    boolean needsUniqueMatch() {
        return this == DATED_FACT || this == FACT;
    }

    List<Object> of(ObjectNode entry) {
        boolean isState = STATES.contains(entry.path("resourceType").asText());
        String date = EntryUpdates.date(entry);
        String time = isState ? EntryStatus.day(date) : instant(date);
        return switch (this) {
            case IDENTIFIER -> entry.has("identifier") ? List.of(EntryUpdates.key("", entry)) : List.of();
            case CONTENT -> List.of(canonical(entry.deepCopy().without(BOOKKEEPING)));
            case DETAILS ->
                List.of(
                        fact(entry),
                        time,
                        details(entry),
                        DISTINCTIONS.stream().map(entry::at).toList());
            case DATED_FACT -> isState || !date.isEmpty() ? List.of(fact(entry), time) : List.of();
            case FACT -> isState ? List.of(fact(entry)) : List.of();
        };
    }

    private static List<Object> fact(ObjectNode entry) {
        String type = entry.path("resourceType").asText();
        return List.of(
                type,
                type.equals("Condition") ? entry.at("/category/0/coding/0/code").asText() : "",
                entry.has("udiCarrier")
                        ? ""
                        : EntryUpdates.codeKey(EntryUpdates.code(entry)).toLowerCase(Locale.ROOT),
                entry.path("udiCarrier"));
    }

    /** Returns whether both entries state a detail, such as the route or the site, and differ in it. */
    static boolean areDistinct(ObjectNode one, ObjectNode other) {
        return DISTINCTIONS.stream()
                .anyMatch(pointer -> !one.at(pointer).isMissingNode()
                        && !other.at(pointer).isMissingNode()
                        && !one.at(pointer).equals(other.at(pointer)));
    }

    private static List<Object> details(ObjectNode entry) {
        JsonNode dosage = entry.has("dosage") ? entry.at("/dosage/0") : entry.at("/dosageInstruction/0");
        ObjectNode repeat = dosage.at("/timing/repeat") instanceof ObjectNode timing
                ? timing.deepCopy().without("boundsPeriod")
                : FhirJsonBuilder.object();
        return Stream.concat(
                        Stream.of(
                                dosage.path("doseAndRate"),
                                dosage.has("doseAndRate") ? MissingNode.getInstance() : dosage.path("text"),
                                repeat,
                                entry.path("component"),
                                entry.path("outcome")),
                        entry.propertyStream()
                                .filter(field -> field.getKey().startsWith("value"))
                                .map(Map.Entry::getValue))
                .map(FactSignature::canonical)
                .toList();
    }

    /** Converts JSON to values that are equal whatever the type of a number and the order of the fields. */
    private static Object canonical(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .collect(Collectors.toMap(Map.Entry::getKey, field -> canonical(field.getValue())));
        }
        if (node.isArray()) {
            return node.valueStream().map(FactSignature::canonical).toList();
        }
        return node.isNumber() ? node.decimalValue().stripTrailingZeros() : node.asText();
    }

    private static String instant(String time) {
        return time.contains("T") ? OffsetDateTime.parse(time).toInstant().toString() : time;
    }
}

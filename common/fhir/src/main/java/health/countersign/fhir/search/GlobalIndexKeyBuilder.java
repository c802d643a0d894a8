package health.countersign.fhir.search;

import health.countersign.fhir.value.FhirReference;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the index keys for searches across all patients. Business identifiers are always indexed. Resources that
 * describe a person or a place are also indexed by name, contact details and birth date. The index orders the keys by
 * comparing their bytes.
 */
public final class GlobalIndexKeyBuilder {
    /**
     * The highest Unicode character. A prefix followed by this character is an upper bound for all keys that start with
     * the prefix, when keys are ordered by their UTF-8 bytes.
     */
    private static final String LAST = Character.toString(Character.MAX_CODE_POINT);

    private static final Set<String> PEOPLE_AND_PLACES = Set.of(
            "Patient",
            "RelatedPerson",
            "Practitioner",
            "PractitionerRole",
            "Organization",
            "Location",
            "HealthcareService");
    private static final Set<String> PEOPLE = Set.of("Patient", "RelatedPerson", "Practitioner");
    private static final Set<String> NAMES = Set.of("name", "family", "given");

    /** Marks the keys of names without their separators. A search that matches names as written does not read them. */
    private static final String JOINED = "joined ";

    private static final Set<String> IDENTIFIERS = Set.of("identifier", "subscriberid", "payment-identifier");
    private static final Set<String> INDEXED =
            Set.of("identifier", "name", "family", "given", "birthdate", "phone", "email");
    private static final Pattern CROSS_CARD = Pattern.compile("=([A-Z][A-Za-z]+/[0-9a-f]{32})(?=\n|$)");
    private static final int GLOBAL_ID_LENGTH = 32;
    private static final String CROSS_CARD_PREFIX = "-> ";
    private static final long DAY_OFFSET = 10_000_000;

    private GlobalIndexKeyBuilder() {}

    /** A range of keys with an inclusive start and an exclusive end. */
    public record Range(String start, String end) {
        static Range withPrefix(String text) {
            return new Range(text, text + LAST);
        }

        /**
         * Returns one index key range for each value of the search criterion. The function {@code range} converts a
         * value to a key range, and {@code prefix} is prepended to the start and end keys. Returns empty if any value
         * cannot be converted.
         */
        static Optional<List<Range>> all(Criterion criterion, Function<String, Optional<Range>> range, String prefix) {
            List<Range> ranges = criterion.values().stream()
                    .flatMap(value -> range.apply(value).stream())
                    .map(found -> new Range(prefix + found.start, prefix + found.end))
                    .toList();
            return ranges.size() == criterion.values().size() ? Optional.of(ranges) : Optional.empty();
        }
    }

    /** Returns the index keys of a resource. */
    public static Stream<String> of(String type, IndexedSearchValues values) {
        return SearchParameterRegistry.r4().of(type).values().stream()
                .filter(parameter -> isIndexed(type, parameter))
                .flatMap(parameter ->
                        values.of(parameter.name()).stream().flatMap(value -> keys(type, parameter, value)))
                .distinct();
    }

    private static Stream<String> keys(String type, SearchParameter parameter, String value) {
        String key = key(parameter.kind(), value);
        Stream<String> laterWords =
                parameter.kind() == SearchParamType.STRING ? SearchValueSyntax.fromLaterWords(key) : Stream.empty();
        boolean personName = isPersonName(type, parameter);
        return Stream.concat(
                spellings(keyPrefix(type, parameter), key, personName),
                laterWords.flatMap(rest -> spellings(laterWordPrefix(type, parameter), rest, personName)));
    }

    /** Returns the key of a value. A person's name that contains separators gets a second key without them. */
    private static Stream<String> spellings(String prefix, String value, boolean personName) {
        String joined = personName ? SearchValueSyntax.join(value) : value;
        return joined.equals(value) ? Stream.of(prefix + value) : Stream.of(prefix + value, JOINED + prefix + joined);
    }

    static boolean isPersonName(String type, SearchParameter parameter) {
        return PEOPLE.contains(type) && NAMES.contains(parameter.name());
    }

    /**
     * Returns an index key for each reference that might point to another card. References between cards use ids of 32
     * hex digits, so every reference with such an id gets a key.
     */
    public static Stream<String> crossCard(IndexedSearchValues values) {
        return mayHaveGlobalId(values.text())
                ? CROSS_CARD
                        .matcher(values.text())
                        .results()
                        .map(found -> CROSS_CARD_PREFIX + found.group(1))
                        .distinct()
                : Stream.empty();
    }

    /** Rules out most resources cheaply, by looking for a slash that a global id follows. */
    private static boolean mayHaveGlobalId(String text) {
        int last = text.length() - 1 - GLOBAL_ID_LENGTH;
        for (int slash = text.indexOf('/'); slash >= 0 && slash <= last; slash = text.indexOf('/', slash + 1)) {
            if (FhirReference.isGlobalId(text.substring(slash + 1, slash + 1 + GLOBAL_ID_LENGTH))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the index key for finding the resources that refer to a target from other cards. The target is
     * given as {@code Type/id}.
     */
    public static String crossCard(String reference) {
        return CROSS_CARD_PREFIX + reference;
    }

    /**
     * Returns the index key ranges to scan for a search criterion, or empty if the criterion is not indexed. The ranges
     * cover all matches, but may also cover resources that do not match.
     */
    public static Optional<List<Range>> of(String type, Criterion criterion) {
        SearchParameter parameter = criterion.parameter();
        if (!isIndexed(type, parameter) || !Set.of("", "exact", "text").contains(criterion.modifier())) {
            return Optional.empty();
        }
        String prefix = keyPrefix(type, parameter);
        return switch (parameter.kind()) {
            case TOKEN -> Range.all(criterion, GlobalIndexKeyBuilder::token, prefix);
            case DATE -> Range.all(criterion, GlobalIndexKeyBuilder::date, prefix);
            default -> Optional.of(stringRanges(type, criterion));
        };
    }

    private static List<Range> stringRanges(String type, Criterion criterion) {
        SearchParameter parameter = criterion.parameter();
        List<String> prefixes = criterion.modifier().equals("text")
                ? List.of(keyPrefix(type, parameter), laterWordPrefix(type, parameter))
                : List.of(keyPrefix(type, parameter));
        Set<String> starts = new LinkedHashSet<>();
        for (String prefix : prefixes) {
            for (String value : criterion.values()) {
                String folded = SearchValueSyntax.fold(SearchValueSyntax.unescape(value));
                starts.add(prefix + folded);
                criterion
                        .joined(folded)
                        .ifPresent(joined -> starts.addAll(List.of(prefix + joined, JOINED + prefix + joined)));
            }
        }
        return starts.stream().map(Range::withPrefix).toList();
    }

    /** Returns the resource type of the keys in a range that {@link #of(String, Criterion)} has returned. */
    public static String typeOf(Range range) {
        int start = range.start().startsWith(JOINED) ? JOINED.length() : 0;
        return range.start().substring(start, range.start().indexOf(' ', start));
    }

    /** Returns the index key of one business identifier. */
    public static String ofIdentifier(String type, String system, String value) {
        return type + " identifier=" + IndexedSearchValues.token(system, value);
    }

    private static boolean isIndexed(String type, SearchParameter parameter) {
        return IDENTIFIERS.contains(parameter.name())
                || (PEOPLE_AND_PLACES.contains(type) && INDEXED.contains(parameter.name()));
    }

    private static String keyPrefix(String type, SearchParameter parameter) {
        return type + " " + parameter.name() + "=";
    }

    /** Later words have their own keys, so that a search without {@code :text} does not read them. */
    private static String laterWordPrefix(String type, SearchParameter parameter) {
        return type + " " + parameter.name() + ":text=";
    }

    private static String key(SearchParamType kind, String value) {
        return switch (kind) {
            case DATE -> day(DateInterval.decode(value).low());
            case STRING -> SearchValueSyntax.fold(value);
            default -> value;
        };
    }

    static Optional<Range> token(String value) {
        List<String> parts = SearchValueSyntax.split(value, '|');
        String code = SearchValueSyntax.unescape(
                parts.size() == 1 ? value : String.join("|", parts.subList(1, parts.size())));
        // A tab separates the code from its system, so the range excludes longer codes that start with this one.
        String stored = IndexedSearchValues.toStored(code);
        return code.isEmpty()
                ? Optional.empty()
                : Optional.of(new Range(stored, stored + IndexedSearchValues.TAB + LAST));
    }

    private static Optional<Range> date(String value) {
        DateCondition condition = DateCondition.of(value);
        DateInterval days = condition.interval();
        return condition.prefix() == DateCondition.Prefix.EQ
                ? Optional.of(new Range(day(days.low()), day(days.high() - 1) + LAST))
                : Optional.empty();
    }

    /**
     * Encodes the day of a timestamp as a positive decimal number for use in an index key. Days before 1970 have seven
     * digits, and later days have eight. The strings therefore sort in date order within each of these two periods, but
     * not across them.
     */
    private static String day(long millis) {
        long days = Math.floorDiv(millis, TimeUnit.DAYS.toMillis(1));
        return String.valueOf(DAY_OFFSET + Math.max(-DAY_OFFSET / 10, Math.min(DAY_OFFSET, days)));
    }
}

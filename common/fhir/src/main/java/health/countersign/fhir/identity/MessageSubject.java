package health.countersign.fhir.identity;

import health.countersign.fhir.value.Identifier;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The patient whom a part of an HL7 v2, X12 or CDA message is about, as the message states it. A missing value is an
 * empty string.
 *
 * @param identifiers record numbers, member ids and claim numbers. The system is empty if the message names none.
 * @param given the first given name
 * @param birthDate a FHIR date
 */
public record MessageSubject(List<Identifier> identifiers, String family, String given, String birthDate) {
    public static final MessageSubject NONE = new MessageSubject(List.of(), "", "", "");

    /** The maximum number of identifiers. Further ones are ignored. */
    public static final int MAX_IDENTIFIERS = 50;

    private static final int MAX_LENGTH = 200;
    private static final Pattern NOT_ALPHANUMERIC = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Omits placeholder identifiers, and cuts each value to 200 characters. */
    public MessageSubject {
        identifiers = identifiers.stream()
                .map(each -> new Identifier(cut(each.system()), cut(each.value())))
                .filter(each -> !PlaceholderDetector.isPlaceholderIdentifier(each.system(), each.value()))
                .distinct()
                .limit(MAX_IDENTIFIERS)
                .toList();
        family = cut(family);
        given = cut(given);
        birthDate = cut(birthDate);
    }

    /** Returns a subject of whom only some strings are known, any of which may be an identifier. */
    public static MessageSubject ofValues(Stream<String> values) {
        return new MessageSubject(values.map(value -> new Identifier("", value)).toList(), "", "", "");
    }

    /** Returns the keys by which a gateway finds the messages about this subject. */
    public List<String> searchKeys() {
        return searchKeys(
                family,
                given,
                Stream.concat(Stream.of(birthDate), identifiers.stream().map(Identifier::value)));
    }

    /** Returns one key for the name together with each value, such as a birth date or a member id. */
    public static List<String> searchKeys(String family, String given, Stream<String> values) {
        String name = normalize(family) + " " + normalize(given);
        return values.map(MessageSubject::normalize)
                .filter(value -> !value.isEmpty() && !name.isBlank())
                .map(value -> "person " + name + " " + value)
                .distinct()
                .toList();
    }

    private static String normalize(String text) {
        String decomposed = Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
        return NOT_ALPHANUMERIC.matcher(decomposed.replace("ß", "ss")).replaceAll("");
    }

    private static String cut(String text) {
        // PostgreSQL refuses a query that has a NUL character, which would fail the check of a whole page of messages.
        String stripped = text.replace('\0', ' ').strip();
        return stripped.codePointCount(0, stripped.length()) <= MAX_LENGTH
                ? stripped
                : stripped.substring(0, stripped.offsetByCodePoints(0, MAX_LENGTH));
    }
}

package health.countersign.fhir.identity;

import static health.countersign.fhir.identity.PersonName.elements;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values of a Patient that are compared to find duplicates, in normalized form. Placeholders, such as the name
 * Unknown, are left out. The number and the length of the values are limited, so that a very large Patient does not
 * slow down every comparison.
 */
public final class NormalizedPatientProfile {
    /**
     * The elements of a Patient that are compared to find duplicates. {@code Patient.link} is excluded, because its
     * references are valid only within one card.
     */
    public static final List<String> ELEMENTS = List.of(
            "identifier",
            "name",
            "birthDate",
            "gender",
            "multipleBirthBoolean",
            "multipleBirthInteger",
            "address",
            "telecom");

    private static final int MAX_VALUES = 6;
    private static final int MAX_IDENTIFIERS = 50;
    private static final int MAX_LENGTH = 80;
    private static final int PHONE_DIGITS = 7;
    private static final Pattern FULL_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern NON_DIGITS = Pattern.compile("\\D+");
    private static final Pattern EXTENSION = Pattern.compile("(?i)(x|ext|#).*");
    private static final Pattern ZIP_PLUS_FOUR = Pattern.compile("^(\\d{5})\\d{4}$");
    private static final Pattern FILLER =
            Pattern.compile("|(\\d)\\1{4,}|unknown|unk|none|na|homeless|nofixedabode|nofixedaddress|generaldelivery");
    private static final Set<String> GENERATIONS = Set.of("jr", "sr", "ii", "iii", "iv", "v");
    /**
     * Generic words, such as "street" and "apt", that are ignored when addresses are compared. They are ignored because
     * many unrelated addresses share them, and because senders abbreviate them differently.
     */
    private static final Set<String> STREET_WORDS = Set.of(("street st avenue ave road rd drive dr lane ln boulevard"
                    + " blvd court ct place pl way parkway pkwy apartment apt suite ste unit po box")
            .split(" ", -1));

    private final ObjectNode demographics = JsonNodeFactory.instance.objectNode();
    private final List<PersonName> names;
    private final List<Identifier> identifiers;
    private final Set<String> identifierTexts;
    private final Set<String> streets;
    private final Set<String> postalCodes;
    private final Set<String> cities;
    private final Set<String> phones;

    /** An identifier whose value has no punctuation. The system may be empty. */
    record Identifier(String system, String value) {
        /**
         * The minimum length that an identifier value must have to be compared regardless of its system. Ignoring the
         * system helps because senders often use different names for the same system. It is safe because values of this
         * length are rarely equal by chance.
         */
        private static final int MIN_LENGTH_WITHOUT_SYSTEM = 9;

        String key() {
            return isLong() ? value : system + "|" + value;
        }

        boolean isTypingErrorOf(Identifier other) {
            return isLong()
                    && other.isLong()
                    && system.equals(other.system)
                    && NameVariantMatcher.isOneEditApart(value, other.value, true);
        }

        private boolean isLong() {
            return value.length() >= MIN_LENGTH_WITHOUT_SYSTEM;
        }
    }

    private NormalizedPatientProfile(JsonNode patient) {
        ELEMENTS.stream().filter(patient::has).forEach(element -> demographics.set(element, patient.get(element)));
        names = PersonName.of(patient).stream()
                .flatMap(name -> name.withoutPlaceholders().stream())
                .limit(MAX_VALUES)
                .toList();
        identifiers = elements(patient.path("identifier"))
                .limit(MAX_IDENTIFIERS)
                .map(node -> new Identifier(node.path("system").asText(""), compact(node.path("value"))))
                .filter(identifier ->
                        !PlaceholderDetector.isPlaceholderIdentifier(identifier.system(), identifier.value()))
                .filter(identifier -> !identifier.key().startsWith("|"))
                .toList();
        identifierTexts = identifierTexts(patient).collect(toSet());
        streets = streetsOf(patient);
        postalCodes = values(patient.path("address"), NormalizedPatientProfile::postalCode);
        cities = values(patient.path("address"), address -> compact(address.path("city")));
        phones = values(patient.path("telecom"), NormalizedPatientProfile::phone);
    }

    /** Extracts the profile of a FHIR Patient. Malformed elements are ignored. */
    public static NormalizedPatientProfile of(JsonNode patient) {
        return new NormalizedPatientProfile(patient);
    }

    /**
     * Returns whether the Patient has enough data for matching. The check compares the Patient with itself. If even
     * that comparison scores too low for a match, the data is insufficient.
     */
    public boolean isSufficient() {
        return PatientSimilarityScorer.compare(this, this).grade() != MatchGrade.CERTAINLY_NOT;
    }

    /**
     * Returns whether the Patient has a given name, a family name and a complete birth date (year, month and day).
     * Placeholders such as "Unknown" do not count.
     */
    public boolean hasFullNameAndBirthDate() {
        return names.stream().anyMatch(PersonName::isFull) && birthDate().isPresent();
    }

    JsonNode demographics() {
        return demographics;
    }

    Optional<String> birthDate() {
        return BirthDateComparator.birthDate(demographics).filter(FULL_DATE.asMatchPredicate());
    }

    /** Returns the first given name from each of the Patient's names. */
    Set<String> givenNames() {
        return limited(names.stream().flatMap(name -> name.given().stream().limit(1)));
    }

    /**
     * Returns the family names. For a multi-word name, the result contains each word and the words joined together. For
     * example, "garcia lopez" yields "garcia", "lopez" and "garcialopez".
     */
    Set<String> familyNames() {
        return limited(names.stream()
                .flatMap(name -> Stream.concat(Stream.of(String.join("", name.family())), name.family().stream()))
                .filter(word -> word.length() > 1 && !NameVariantMatcher.isParticle(word)));
    }

    /**
     * Returns the generational name suffixes, such as {@code jr}. Academic suffixes such as PhD are ignored, because
     * they do not help to tell people apart.
     */
    Set<String> suffixes() {
        return limited(elements(demographics.path("name"))
                .flatMap(name -> elements(name.path("suffix")))
                .map(NormalizedPatientProfile::compact)
                .filter(GENERATIONS::contains));
    }

    List<Identifier> identifiers() {
        return identifiers;
    }

    Set<String> identifierSystems() {
        return identifiers.stream()
                .map(Identifier::system)
                .filter(system -> !system.isEmpty())
                .collect(toSet());
    }

    Set<String> identifierValues(String system) {
        return identifiers.stream()
                .filter(identifier -> identifier.system().equals(system))
                .map(Identifier::value)
                .collect(toSet());
    }

    Set<String> streets() {
        return streets;
    }

    Set<String> postalCodes() {
        return postalCodes;
    }

    Set<String> cities() {
        return cities;
    }

    Set<String> phones() {
        return phones;
    }

    /** Returns whether a Patient shares a phone number or the value of an identifier with this one. */
    boolean sharesPhoneOrIdentifier(JsonNode other) {
        return identifierTexts(other).anyMatch(identifierTexts::contains)
                || !Collections.disjoint(phones, values(other.path("telecom"), NormalizedPatientProfile::phone));
    }

    private static Stream<String> identifierTexts(JsonNode patient) {
        return elements(patient.path("identifier")).map(identifier -> compact(identifier.path("value")));
    }

    /** Returns the normalized streets of a Patient, without extracting the rest of its profile. */
    static Set<String> streetsOf(JsonNode patient) {
        return values(patient.path("address"), NormalizedPatientProfile::street);
    }

    private static String street(JsonNode address) {
        return elements(address.has("line") ? address.path("line") : address.path("text"))
                .limit(MAX_VALUES)
                .flatMap(line -> PersonName.normalize(line.asText("")).stream())
                .filter(word -> !STREET_WORDS.contains(word))
                .collect(joining());
    }

    private static String postalCode(JsonNode address) {
        return ZIP_PLUS_FOUR.matcher(compact(address.path("postalCode"))).replaceFirst("$1");
    }

    /** Returns only the last digits of a phone number, because senders write country and area codes inconsistently. */
    private static String phone(JsonNode contact) {
        String number = EXTENSION.matcher(contact.path("value").asText("")).replaceFirst("");
        String digits = NON_DIGITS.matcher(number).replaceAll("");
        boolean phone = Set.of("phone", "sms").contains(contact.path("system").asText("phone"));
        return phone && digits.length() >= PHONE_DIGITS ? digits.substring(digits.length() - PHONE_DIGITS) : "";
    }

    private static String compact(JsonNode text) {
        return String.join("", PersonName.normalize(text.asText("")));
    }

    private static Set<String> values(JsonNode repeating, Function<JsonNode, String> value) {
        return limited(elements(repeating).map(value));
    }

    private static Set<String> limited(Stream<String> values) {
        return values.map(value -> value.substring(0, Math.min(value.length(), MAX_LENGTH)))
                .filter(value -> !FILLER.matcher(value).matches())
                .distinct()
                .limit(MAX_VALUES)
                .collect(toSet());
    }
}

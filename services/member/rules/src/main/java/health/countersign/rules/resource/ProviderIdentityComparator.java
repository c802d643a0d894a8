package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether two directory resources of one type describe the same provider, place or product. A shared identifier
 * is not enough: the sites of a hospital share its NPI, and exports use placeholders for unknown doctors.
 */
public final class ProviderIdentityComparator {
    private static final String NPI = "http://hl7.org/fhir/sid/us-npi";
    private static final FieldPath FAMILY = FieldPath.of("name.family");
    private static final FieldPath FAMILY_OR_TEXT = FieldPath.of("name.family|name.text");
    private static final FieldPath GIVEN = FieldPath.of("name.given");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern MARKS = Pattern.compile("\\p{M}");

    private ProviderIdentityComparator() {}

    /** Returns the identifiers that have a system. The NPI of a PractitionerRole is omitted: it names the person. */
    public static List<Identifier> identifiers(JsonNode resource) {
        boolean isRole = type(resource).equals("PractitionerRole");
        return Identifier.at(resource, "identifier").stream()
                .filter(identifier -> !identifier.system().isEmpty())
                .filter(identifier -> !(isRole && identifier.system().equals(NPI)))
                .toList();
    }

    /** Returns whether the resources have one of their {@link #identifiers} in common. */
    public static boolean shareIdentifier(JsonNode one, JsonNode other) {
        return !Collections.disjoint(identifiers(one), identifiers(other));
    }

    /** Returns whether the resources share an identifier, and their names and codes do not contradict that. */
    public static boolean isSame(JsonNode one, JsonNode other) {
        if (!shareIdentifier(one, other)) {
            return false;
        }
        if (type(one).equals("Practitioner")) {
            return mayBeSamePerson(one, other);
        }
        if (one.has("code") && other.has("code") && !ResourceIdCollisionDetector.sameCode(one, other)) {
            return false;
        }
        List<String> name = words(one.path("name")).toList();
        List<String> otherName = words(other.path("name")).toList();
        return !hasConflictingIdentifier(one, other)
                && (name.isEmpty() || otherName.isEmpty() || name.equals(otherName));
    }

    /** Returns whether both resources have values in one system, but none in common. */
    private static boolean hasConflictingIdentifier(JsonNode one, JsonNode other) {
        List<Identifier> others = identifiers(other);
        return identifiers(one).stream().collect(Collectors.groupingBy(Identifier::system)).values().stream()
                .anyMatch(ofSystem -> Collections.disjoint(ofSystem, others)
                        && others.stream().anyMatch(ofSystem.get(0)::contradicts));
    }

    /** Compares family names, and the initials of given names. Names that are only text must have the same words. */
    private static boolean mayBeSamePerson(JsonNode one, JsonNode other) {
        if (FAMILY.first(one).isEmpty() && FAMILY.first(other).isEmpty()) {
            Set<String> text = words(one, FAMILY_OR_TEXT);
            Set<String> otherText = words(other, FAMILY_OR_TEXT);
            return text.containsAll(otherText) || otherText.containsAll(text);
        }
        return overlapOrUnknown(words(one, FAMILY_OR_TEXT), words(other, FAMILY_OR_TEXT))
                && overlapOrUnknown(initials(one), initials(other));
    }

    private static boolean overlapOrUnknown(Set<String> one, Set<String> other) {
        return one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other);
    }

    private static Set<String> initials(JsonNode practitioner) {
        return words(practitioner, GIVEN).stream()
                .map(word -> word.substring(0, 1))
                .collect(Collectors.toSet());
    }

    private static Set<String> words(JsonNode resource, FieldPath path) {
        return path.all(resource).flatMap(ProviderIdentityComparator::words).collect(Collectors.toSet());
    }

    private static Stream<String> words(JsonNode text) {
        String decomposed = Normalizer.normalize(text.asText(), Normalizer.Form.NFD);
        return WORD.matcher(MARKS.matcher(decomposed).replaceAll("").toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group);
    }

    private static String type(JsonNode resource) {
        return resource.path("resourceType").asText();
    }
}

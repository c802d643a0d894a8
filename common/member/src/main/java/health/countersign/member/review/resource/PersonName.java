package health.countersign.member.review.resource;

import com.fasterxml.jackson.databind.JsonNode;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words of a FHIR HumanName without accents and capitals; systems differ in which word is whose.
 *
 * @param given the given names; empty if they are not said apart
 * @param all every word, family names included
 * @param full whether given and family names are said
 */
public record PersonName(Set<String> given, Set<String> all, boolean full) {
    /** What hospitals call a child that has no name yet. */
    private static final Set<String> NEWBORN =
            Set.of("baby", "babyboy", "babygirl", "boy", "girl", "infant", "newborn", "unnamed");

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** All names that a Patient goes by, or went by. */
    public static List<PersonName> of(JsonNode patient) {
        return FhirPath.of("name").all(patient).map(PersonName::read).toList();
    }

    private static PersonName read(JsonNode name) {
        Set<String> given = words(FhirPath.of("given").all(name));
        Set<String> family = words(FhirPath.of("family").all(name));
        boolean parted = !given.isEmpty() || !family.isEmpty();
        Set<String> all = parted
                ? Stream.concat(given.stream(), family.stream()).collect(Collectors.toSet())
                : words(FhirPath.of("text").all(name));
        return new PersonName(given, all, !given.isEmpty() && !family.isEmpty());
    }

    private static Set<String> words(Stream<JsonNode> texts) {
        return split(texts.map(JsonNode::asText));
    }

    private static Set<String> split(Stream<String> texts) {
        return texts.map(text -> Normalizer.normalize(
                        text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT), Normalizer.Form.NFD))
                .map(text -> ACCENTS.matcher(text).replaceAll(""))
                .flatMap(BETWEEN::splitAsStream)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Whether two people share a full name; one may have more of it. Twins may differ in that only. */
    public static boolean agree(List<PersonName> one, List<PersonName> other, boolean exactly) {
        return one.stream()
                .anyMatch(name -> other.stream()
                        .anyMatch(theirs -> name.within(theirs, exactly) || theirs.within(name, exactly)));
    }

    private boolean within(PersonName other, boolean exactly) {
        return full && (exactly ? other.all.equals(all) : other.all.containsAll(all));
    }

    /**
     * Of two people: 1 if they share a full name, -1 if they have nothing of it in common, or two given names, and 0 if
     * that may be one person, such as a newborn that was called Baby or a woman who took another family name.
     */
    public static int likeness(List<PersonName> one, List<PersonName> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return 0;
        }
        if (agree(one, other, false) || one.stream().anyMatch(other::contains)) {
            return 1;
        }
        boolean apart = one.stream()
                .allMatch(name -> other.stream().allMatch(theirs -> Collections.disjoint(name.all, theirs.all)));
        boolean newborn = isNewborn(one) || isNewborn(other);
        return apart || (!newborn && differ(one, other)) ? -1 : 0;
    }

    private static boolean isNewborn(List<PersonName> names) {
        return names.stream().flatMap(name -> name.given.stream()).anyMatch(NEWBORN::contains);
    }

    /** Whether a text has all of this name, or a given name and a family name and nothing else. */
    public boolean isMeantBy(String text) {
        return isMeantBy(split(Stream.of(text)));
    }

    public boolean isMeantBy(PersonName other) {
        return isMeantBy(other.all);
    }

    private boolean isMeantBy(Set<String> words) {
        return all.size() > 1
                && (words.containsAll(all)
                        || (all.containsAll(words)
                                && words.stream().anyMatch(given::contains)
                                && !given.containsAll(words)));
    }

    /** Whether two people have given names, and not one of them in common, be it as an initial. */
    public static boolean differ(List<PersonName> one, List<PersonName> other) {
        Set<String> given = given(one);
        Set<String> theirs = given(other);
        return !given.isEmpty()
                && !theirs.isEmpty()
                && one.stream().noneMatch(name -> name.hasOneOf(theirs))
                && other.stream().noneMatch(name -> name.hasOneOf(given));
    }

    private static Set<String> given(List<PersonName> names) {
        return names.stream().flatMap(name -> name.given.stream()).collect(Collectors.toSet());
    }

    private boolean hasOneOf(Set<String> words) {
        return words.stream()
                .anyMatch(word -> all.stream().anyMatch(own -> own.startsWith(word) || word.startsWith(own)));
    }
}

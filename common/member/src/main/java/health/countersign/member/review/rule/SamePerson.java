package health.countersign.member.review.rule;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.member.review.resource.FhirPath;
import health.countersign.member.review.resource.Identifier;
import health.countersign.member.review.resource.PersonName;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Whether two Patient resources are about one person. Each organization has its own; a second person on a card is worse
 * than a second card, so whatever is not certain counts as another person.
 */
public final class SamePerson {
    private static final int DAY = "1980-02-03".length();
    private static final Set<String> SEXES = Set.of("male", "female");
    private static final String BIRTH_ORDER = "multipleBirthInteger";
    private static final String BORN = "birthDate";
    private static final String NUMBERS = "identifier";

    private SamePerson() {}

    /**
     * Whether it is certain: one links to the other, or nothing contradicts it and they share an identifier, or birth
     * date and full name.
     */
    public static boolean certainly(JsonNode one, JsonNode other) {
        return byNumber(one, other)
                || (!contradict(one, other) && shareBirthAndName(one, other) && !haveTwoNumbers(one, other));
    }

    /**
     * Whether one links to the other, or they share an identifier and nothing contradicts it. Where nobody says that
     * two are one person, birth date and name are not enough: large hospitals know many namesakes born on one day.
     */
    public static boolean byNumber(JsonNode one, JsonNode other) {
        return links(one, other) || links(other, one) || (!contradict(one, other) && shareIdentifier(one, other));
    }

    /**
     * Whether a Patient can be a newer version of another one: more speaks for one person than against it. Ordinary
     * corrections change one thing at a time: a name after a marriage, a birth date, a number. Some systems tell of a
     * merged record by its links alone.
     */
    public static boolean canFollow(JsonNode later, JsonNode earlier) {
        int likeness = Identifier.likeness(Identifier.at(earlier, NUMBERS), Identifier.at(later, NUMBERS))
                + PersonName.likeness(PersonName.of(earlier), PersonName.of(later))
                + likeness(earlier.path(BORN).asText(""), later.path(BORN).asText(""))
                - (differ(earlier, later, BIRTH_ORDER) ? 1 : 0);
        return likeness > 0 || (saysNothing(later) && (saysNothing(earlier) || later.has("link")));
    }

    /**
     * Whether a Patient is a newer version of one that has the same id in a file. Separate exports count alike, so that
     * they must share a number, or name and birth date; the rest may have been corrected.
     */
    public static boolean underOneId(JsonNode later, JsonNode earlier) {
        boolean mayBeOne = canFollow(later, earlier)
                && !differ(earlier, later, BIRTH_ORDER)
                && PersonName.likeness(PersonName.of(earlier), PersonName.of(later)) >= 0;
        return certainly(earlier, later)
                || (mayBeOne && (shareIdentifier(earlier, later) || shareBirthAndName(earlier, later)));
    }

    /** Whether a Patient has neither name nor number nor birth date. */
    public static boolean saysNothing(JsonNode patient) {
        return PersonName.of(patient).isEmpty()
                && Identifier.at(patient, NUMBERS).isEmpty()
                && !patient.has(BORN);
    }

    /** Of two birth dates: 1 for one day, -1 for two, and 0 if nobody knows or one may be a slip of the other. */
    private static int likeness(String born, String other) {
        if (born.isEmpty() || other.isEmpty()) {
            return 0;
        }
        if (born.startsWith(other) || other.startsWith(born)) {
            return 1;
        }
        String[] parts = born.split("-", -1);
        String[] others = other.split("-", -1);
        long same = IntStream.range(0, Math.min(parts.length, others.length))
                .filter(part -> parts[part].equals(others[part]))
                .count();
        boolean swapped = Arrays.equals(
                born.chars().sorted().toArray(), other.chars().sorted().toArray());
        return same > 1 || swapped ? 0 : -1;
    }

    /** Whether a text is a Patient's full name, in any order, perhaps with a title or without some given names. */
    public static boolean isCalled(JsonNode patient, String text) {
        return PersonName.of(patient).stream().anyMatch(name -> name.isMeantBy(text));
    }

    /** Whether a Patient is called as another one, and nothing that they say contradicts it. */
    public static boolean isNamesake(JsonNode one, JsonNode other) {
        return !contradict(one, other)
                && PersonName.of(one).stream()
                        .anyMatch(name -> PersonName.of(other).stream().anyMatch(name::isMeantBy));
    }

    /** Whether they say what is hardly true of one person. */
    public static boolean contradict(JsonNode one, JsonNode other) {
        String born = one.path(BORN).asText("");
        String otherBorn = other.path(BORN).asText("");
        return (!born.startsWith(otherBorn) && !otherBorn.startsWith(born))
                || (differ(one, other, "gender") && SEXES.containsAll(List.of(gender(one), gender(other))))
                || differ(one, other, BIRTH_ORDER)
                || PersonName.differ(PersonName.of(one), PersonName.of(other));
    }

    private static boolean differ(JsonNode one, JsonNode other, String field) {
        return one.hasNonNull(field)
                && other.hasNonNull(field)
                && !one.get(field).equals(other.get(field));
    }

    private static String gender(JsonNode patient) {
        return patient.path("gender").asText("");
    }

    private static boolean links(JsonNode from, JsonNode to) {
        return FhirPath.of("link.other").all(from).anyMatch(link -> new CardPerson(List.of(to)).is(link));
    }

    private static boolean shareIdentifier(JsonNode one, JsonNode other) {
        return Identifier.any(one, other, Identifier::equalsSurely);
    }

    /** Whether one system gave them two numbers, as it does to namesakes. */
    private static boolean haveTwoNumbers(JsonNode one, JsonNode other) {
        return Identifier.any(one, other, Identifier::contradicts);
    }

    private static boolean shareBirthAndName(JsonNode one, JsonNode other) {
        String born = one.path(BORN).asText("");
        return born.length() == DAY
                && born.equals(other.path(BORN).asText(""))
                && PersonName.agree(PersonName.of(one), PersonName.of(other), twin(one) || twin(other));
    }

    private static boolean twin(JsonNode patient) {
        return patient.path("multipleBirthBoolean").asBoolean() || patient.has(BIRTH_ORDER);
    }
}

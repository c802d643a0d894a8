package health.countersign.fhir.identity;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.MatchScoreFactor.Kind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.text.similarity.JaroWinklerSimilarity;

/**
 * Scores how similar two Patients are, in order to warn about possible duplicates. A score never links cards and never
 * selects a card for a write: only {@link PatientIdentityComparator} and people do that.
 *
 * <pre>{@code
 * PatientMatch match = PatientSimilarityScorer.compare(stored, incoming);
 * if (match.grade() != MatchGrade.CERTAINLY_NOT) {
 *     warn(match.score(), match.reasons());
 * }
 * }</pre>
 */
public final class PatientSimilarityScorer {
    /**
     * The minimum number of points for a possible match. For example, two Patients get exactly this many points if
     * their full names are identical and their birth dates differ by a typing error.
     */
    private static final int POSSIBLE_POINTS = 22;
    /**
     * The minimum number of points for a probable match. Two Patients with the same full name and the same birth date
     * get exactly this many points.
     */
    private static final int PROBABLE_POINTS = 28;
    /**
     * The maximum points that household data, such as address and phone, can contribute. Without this cap, relatives
     * who live together would be reported as duplicates even if their given names and birth dates differ.
     */
    private static final int MAX_HOUSEHOLD_POINTS = 17;

    private static final double POINTS_TO_DOUBLE_THE_ODDS = 4;
    private static final double MIN_NAME_SIMILARITY = 0.85;
    private static final double MIN_STREET_SIMILARITY = 0.6;
    private static final JaroWinklerSimilarity JARO_WINKLER = new JaroWinklerSimilarity();

    private PatientSimilarityScorer() {}

    /** Compares two Patients. The order of the arguments does not matter. Malformed elements cause no exception. */
    public static PatientSimilarity compare(JsonNode one, JsonNode other) {
        return compare(NormalizedPatientProfile.of(one), NormalizedPatientProfile.of(other));
    }

    /** Compares two Patients whose profiles are already extracted. */
    public static PatientSimilarity compare(NormalizedPatientProfile one, NormalizedPatientProfile other) {
        IdentityDecision identity = PatientIdentityComparator.compare(one.demographics(), other.demographics());
        Set<MatchScoreFactor> evidence = EnumSet.noneOf(MatchScoreFactor.class);
        identity.reasons().forEach(reason -> MatchScoreFactor.of(reason).ifPresent(evidence::add));
        addResemblingNames(evidence, one, other);
        addContactDetails(evidence, one, other);
        addIdentifiers(evidence, identity, one, other);
        if (differ(one.suffixes(), other.suffixes())) {
            evidence.add(MatchScoreFactor.DIFFERENT_SUFFIX);
        }
        return identity.isSameByIdentifier()
                ? new PatientSimilarity(MatchGrade.CERTAIN, 1, List.copyOf(evidence))
                : grade(List.copyOf(evidence));
    }

    /**
     * Returns the similarity of two Patients, or empty if its grade is {@link MatchGrade#CERTAINLY_NOT}. This method is
     * faster than {@link #compare} for strangers who only share a name or a postal code, as most candidates do.
     */
    public static Optional<PatientSimilarity> match(NormalizedPatientProfile wanted, JsonNode candidate) {
        return isStranger(wanted, candidate)
                ? Optional.empty()
                : Optional.of(compare(wanted, NormalizedPatientProfile.of(candidate)))
                        .filter(similarity -> similarity.grade() != MatchGrade.CERTAINLY_NOT);
    }

    /**
     * Returns true only if the Patients cannot reach {@link #POSSIBLE_POINTS}, whatever their names are. With different
     * birth dates, that takes a shared identifier, phone number or street.
     */
    private static boolean isStranger(NormalizedPatientProfile wanted, JsonNode candidate) {
        return BirthDateComparator.finding(wanted.demographics(), candidate)
                        .equals(Optional.of(IdentityReason.BIRTH_DATE_DIFFERS))
                && !wanted.sharesPhoneOrIdentifier(candidate)
                && !shareStreet(wanted.streets(), NormalizedPatientProfile.streetsOf(candidate));
    }

    private static boolean shareStreet(Set<String> streets, Set<String> others) {
        return streets.stream().anyMatch(street -> others.stream().anyMatch(other -> areSimilarStreets(street, other)));
    }

    private static PatientSimilarity grade(List<MatchScoreFactor> evidence) {
        int household = evidence.stream()
                .filter(finding -> finding.kind() == Kind.HOUSEHOLD)
                .mapToInt(MatchScoreFactor::points)
                .sum();
        int points = evidence.stream().mapToInt(MatchScoreFactor::points).sum()
                - Math.max(0, household - MAX_HOUSEHOLD_POINTS);
        Set<Kind> kinds = evidence.stream().map(MatchScoreFactor::kind).collect(Collectors.toSet());
        if (points < POSSIBLE_POINTS || !kinds.contains(Kind.PERSONAL)) {
            return new PatientSimilarity(
                    MatchGrade.CERTAINLY_NOT, score(Math.min(points, POSSIBLE_POINTS - 1)), evidence);
        }
        boolean probable = points >= PROBABLE_POINTS && !kinds.contains(Kind.DOUBT);
        return new PatientSimilarity(probable ? MatchGrade.PROBABLE : MatchGrade.POSSIBLE, score(points), evidence);
    }

    private static double score(int points) {
        double odds = Math.pow(2, (points - POSSIBLE_POINTS) / POINTS_TO_DOUBLE_THE_ODDS);
        return Math.min(99, Math.round(100 * odds / (1 + odds))) / 100.0;
    }

    /**
     * Treats similar names, such as Mika and Mila, as resembling rather than different when scoring a match. {@link
     * PatientIdentityComparator} reports such names as different, because they might belong to siblings. This class can
     * be more tolerant, because it only warns of possible duplicates.
     */
    private static void addResemblingNames(
            Set<MatchScoreFactor> evidence, NormalizedPatientProfile one, NormalizedPatientProfile other) {
        if (evidence.contains(MatchScoreFactor.DIFFERENT_GIVEN_NAME)
                && resemble(one, other, NormalizedPatientProfile::givenNames)) {
            evidence.remove(MatchScoreFactor.DIFFERENT_GIVEN_NAME);
            evidence.add(MatchScoreFactor.RESEMBLING_GIVEN_NAME);
        }
        if (evidence.contains(MatchScoreFactor.DIFFERENT_FAMILY_NAME)
                && resemble(one, other, NormalizedPatientProfile::familyNames)) {
            evidence.remove(MatchScoreFactor.DIFFERENT_FAMILY_NAME);
            evidence.add(MatchScoreFactor.RESEMBLING_FAMILY_NAME);
        }
    }

    /**
     * Returns whether the Patients are similar in the selected name part (given or family). Also returns true if their
     * given and family names appear to be swapped.
     */
    private static boolean resemble(
            NormalizedPatientProfile one,
            NormalizedPatientProfile other,
            Function<NormalizedPatientProfile, Set<String>> part) {
        return resemble(part.apply(one), part.apply(other))
                || (resemble(one.givenNames(), other.familyNames()) && resemble(one.familyNames(), other.givenNames()));
    }

    private static boolean resemble(Set<String> words, Set<String> others) {
        return words.stream()
                .anyMatch(word -> others.stream()
                        .anyMatch(other -> NameVariantMatcher.isOneEditApart(word, other, true)
                                || Math.max(JARO_WINKLER.apply(word, other), JARO_WINKLER.apply(other, word))
                                        >= MIN_NAME_SIMILARITY));
    }

    private static void addContactDetails(
            Set<MatchScoreFactor> evidence, NormalizedPatientProfile one, NormalizedPatientProfile other) {
        if (!one.streets().isEmpty() && !other.streets().isEmpty()) {
            boolean same = shareStreet(one.streets(), other.streets());
            evidence.add(same ? MatchScoreFactor.SAME_STREET : MatchScoreFactor.DIFFERENT_STREET);
        }
        if (!Collections.disjoint(one.postalCodes(), other.postalCodes())) {
            evidence.add(MatchScoreFactor.SAME_POSTAL_CODE);
        }
        if (!Collections.disjoint(one.cities(), other.cities())) {
            evidence.add(MatchScoreFactor.SAME_CITY);
        }
        if (!Collections.disjoint(one.phones(), other.phones())) {
            evidence.add(MatchScoreFactor.SAME_PHONE);
        }
    }

    /**
     * Returns whether two street addresses are similar. The similarity is the share of letter pairs that the addresses
     * have in common (the Dice coefficient). This measure tolerates typing errors and reordered address lines.
     */
    private static boolean areSimilarStreets(String one, String other) {
        Set<String> pairs = letterPairs(one);
        Set<String> otherPairs = letterPairs(other);
        long shared = pairs.stream().filter(otherPairs::contains).count();
        return shared > 0 && 2.0 * shared / (pairs.size() + otherPairs.size()) >= MIN_STREET_SIMILARITY;
    }

    private static Set<String> letterPairs(String text) {
        return IntStream.range(1, text.length())
                .mapToObj(end -> text.substring(end - 1, end + 1))
                .collect(Collectors.toSet());
    }

    private static void addIdentifiers(
            Set<MatchScoreFactor> evidence,
            IdentityDecision identity,
            NormalizedPatientProfile one,
            NormalizedPatientProfile other) {
        boolean shared = one.identifiers().stream()
                .anyMatch(own -> other.identifiers().stream()
                        .anyMatch(theirs -> own.key().equals(theirs.key())));
        if (identity.has(IdentityReason.IDENTIFIER_SHARED)
                || (shared && !identity.has(IdentityReason.FAMILY_IDENTIFIER_SHARED))) {
            evidence.add(MatchScoreFactor.SAME_IDENTIFIER);
        }
        Set<String> systems = new HashSet<>(one.identifierSystems());
        systems.retainAll(other.identifierSystems());
        if (systems.stream().anyMatch(system -> differ(one.identifierValues(system), other.identifierValues(system)))) {
            boolean similar = one.identifiers().stream()
                    .anyMatch(own -> other.identifiers().stream().anyMatch(own::isTypingErrorOf));
            evidence.add(similar ? MatchScoreFactor.SIMILAR_IDENTIFIER : MatchScoreFactor.DIFFERENT_IDENTIFIER);
        }
    }

    private static boolean differ(Set<String> one, Set<String> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }
}

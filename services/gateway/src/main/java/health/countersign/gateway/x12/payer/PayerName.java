package health.countersign.gateway.x12.payer;

import health.countersign.accounts.claim.Payer;
import health.countersign.fhir.identity.PersonName;
import health.countersign.gateway.x12.syntax.Loop;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One spelling of a payer's identity.
 *
 * @param id the payer id, or an empty string
 */
record PayerName(String id, String name) {

    private static final Set<String> FILLERS =
            Set.of("inc", "incorporated", "co", "company", "corp", "corporation", "llc", "ltd", "the", "of", "and");

    static PayerName of(Payer payer) {
        return new PayerName(payer.id(), payer.name());
    }

    /** Reads the payer of an 835 (loop 1000A). */
    static PayerName of(Loop heading) {
        Loop payer = heading.split("N1").stream()
                .filter(party -> party.first("N1", "PR").exists())
                .findFirst()
                .orElse(Loop.NONE);
        String id = payer.first("REF", "2U").get(2);
        return new PayerName(
                id.isEmpty() ? payer.first("N1").get(4) : id, payer.first("N1").get(2));
    }

    /** Compares the ids without regard to case, punctuation and leading zeros. */
    boolean hasIdOf(PayerName other) {
        return !significantId().isEmpty() && significantId().equals(other.significantId());
    }

    private String significantId() {
        return String.join("", PersonName.normalize(id)).replaceFirst("^0+", "");
    }

    /**
     * Returns whether the names differ only in spelling, abbreviations or the legal form. A name with further words can
     * be another plan of one company, so it agrees only if no ids tell the two apart.
     */
    boolean hasNameOf(PayerName other) {
        List<String> ours = words();
        List<String> theirs = other.words();
        if (ours.isEmpty() || theirs.isEmpty()) {
            return false;
        }
        boolean allowsFurtherWords = id.isEmpty() || other.id.isEmpty();
        return String.join("", ours).equals(String.join("", theirs))
                || initials(ours).equals(theirs)
                || initials(theirs).equals(ours)
                || ((allowsFurtherWords || ours.size() == theirs.size())
                        && IntStream.range(0, Math.min(ours.size(), theirs.size()))
                                .allMatch(index -> abbreviates(ours.get(index), theirs.get(index))
                                        || abbreviates(theirs.get(index), ours.get(index))));
    }

    private List<String> words() {
        return PersonName.normalize(name).stream()
                .filter(word -> !FILLERS.contains(word))
                .toList();
    }

    private static List<String> initials(List<String> words) {
        return List.of(words.stream().map(word -> word.substring(0, 1)).collect(Collectors.joining()));
    }

    /** An abbreviation keeps the first letter and the order of the others, as in HLTH. */
    private static boolean abbreviates(String abbreviation, String word) {
        int position = 0;
        for (int index = 1; index < abbreviation.length() && position >= 0; index++) {
            position = word.indexOf(abbreviation.charAt(index), position + 1);
        }
        return position >= 0 && abbreviation.charAt(0) == word.charAt(0);
    }
}

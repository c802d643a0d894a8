package health.countersign.member.emergency;

import java.util.stream.IntStream;

/** Validates the reason that a clinician gives for emergency access. */
public final class EmergencyReason {
    /** The prefix of a reason in the audit log: the HL7 purpose-of-use code for emergency treatment. */
    public static final String PURPOSE_PREFIX = "ETREAT: ";

    /** The maximum length of a reason, in characters. */
    public static final int MAX_LENGTH = 190;

    private static final int MIN_LETTERS = 3;

    private EmergencyReason() {}

    /** Returns whether a reason is one line of 1 to 190 characters. */
    public static boolean isOneLine(String reason) {
        return !reason.isEmpty()
                && reason.length() <= MAX_LENGTH
                && reason.chars().noneMatch(Character::isISOControl);
    }

    /**
     * Returns whether a reason is more than a placeholder such as "." or "xxx". It needs at least three letters that
     * are not all the same. A character of a script that writes a whole syllable or word counts as two letters.
     */
    public static boolean hasWords(String reason) {
        int[] letters = reason.codePoints()
                .filter(Character::isLetter)
                .map(Character::toLowerCase)
                .toArray();
        return IntStream.of(letters).map(letter -> isSyllabic(letter) ? 2 : 1).sum() >= MIN_LETTERS
                && IntStream.of(letters).distinct().count() > 1;
    }

    private static boolean isSyllabic(int letter) {
        return Character.isIdeographic(letter) || Character.UnicodeScript.of(letter) == Character.UnicodeScript.HANGUL;
    }
}

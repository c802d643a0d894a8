package health.countersign.chart.warning;

import health.countersign.fhir.value.BidiText;
import java.util.List;

/**
 * A fact that a clinician should know before acting on an order or a measurement. The texts are English, contain text
 * from the record, and are not escaped.
 *
 * @param <T> the caller's type of entry
 * @param reason a stable code within the kind, such as {@code same-class}
 * @param summary one line, which is shortened to {@value #MAX_SUMMARY_LENGTH} characters
 * @param detail the complete text, which names the evidence with its organization and date
 * @param evidence the stored entries on which the warning rests. It is empty if the warning rests only on drafts.
 */
public record ClinicalWarning<T>(
        WarningKind kind, Level level, String reason, String summary, String detail, List<Evidence<T>> evidence) {
    /** CDS Hooks requires the summary of a card to have fewer than 140 characters. */
    public static final int MAX_SUMMARY_LENGTH = 139;

    public ClinicalWarning {
        summary = shorten(summary.replaceAll("(?U)\\s+", " "), MAX_SUMMARY_LENGTH);
        evidence = List.copyOf(evidence);
    }

    /** Shortens a text to a number of UTF-16 units, without splitting a character or leaving an isolate open. */
    public static String shorten(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength - 2;
        String start = text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end);
        boolean isOpen = start.lastIndexOf(BidiText.START) > start.lastIndexOf(BidiText.END);
        return start + (isOpen ? BidiText.END : "") + "…";
    }
}

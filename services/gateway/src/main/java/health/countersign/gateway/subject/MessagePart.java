package health.countersign.gateway.subject;

import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A part of a message that can be erased separately.
 *
 * @param sections the card sections whose content the part carries
 * @param isMention whether the part is only a string that may name a patient, such as the reference of an adjustment
 */
public record MessagePart(MessageSubject subject, Set<Section> sections, boolean isMention) {
    private static final Pattern WORD_SEPARATOR = Pattern.compile("[\\s,;:()']+|\\.(?!\\S)");

    /** Returns the part for a free text about a claim, in which each word may be an identifier. */
    static MessagePart mention(String text) {
        return new MessagePart(
                MessageSubject.ofValues(Stream.concat(Stream.of(text), WORD_SEPARATOR.splitAsStream(text))),
                Set.of(Section.BILLING, Section.INSURANCE),
                true);
    }

    /** Converts a date that starts with {@code YYYYMMDD} to a FHIR date. Returns an empty string for other input. */
    static String date(String compact) {
        String digits = compact.strip();
        return digits.matches("(?s)\\d{8}.*")
                ? digits.substring(0, 4) + "-" + digits.substring(4, 6) + "-" + digits.substring(6, 8)
                : "";
    }
}

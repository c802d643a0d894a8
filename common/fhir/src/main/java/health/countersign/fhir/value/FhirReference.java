package health.countersign.fhir.value;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed FHIR reference (R4, 2.3.0.1). Its kind tells whether it is a reference within the card, a reference to a
 * contained resource, a conditional reference, or a reference to another server.
 *
 * @param type the target's resource type, if the reference states it
 * @param id the target's id; empty for conditional references
 */
public record FhirReference(Kind kind, Optional<String> type, String id) {
    /** The way in which a reference identifies its target. */
    public enum Kind {
        /** A reference that identifies a resource on the same card by its id: {@code urn:uuid:…} or {@code Type/id}. */
        LOCAL,
        /** A reference to a contained resource: {@code #…}. */
        FRAGMENT,
        /** A conditional reference, which identifies its target by a search: {@code Practitioner?identifier=…}. */
        CONDITIONAL,
        /** A reference to a resource on another server. */
        EXTERNAL
    }

    private static final String UUID_PREFIX = "urn:uuid:";
    private static final String HISTORY = "/_history/";
    private static final int MAX_NAME_LENGTH = 64;
    private static final int UUID_LENGTH = 36;
    private static final int GLOBAL_ID_LENGTH = 32;
    private static final Pattern SEARCH = Pattern.compile("([A-Z][A-Za-z]{1,63})\\?.*", Pattern.DOTALL);
    private static final Pattern ABSOLUTE =
            Pattern.compile("https?://.*?([A-Z][A-Za-z]{1,63})/[A-Za-z0-9.-]{1,64}(/_history/[A-Za-z0-9.-]{1,64})?");

    private static final Pattern PATIENT_AT_SERVER =
            Pattern.compile("https?://.*/Patient/([A-Za-z0-9.-]{1,64})(/_history/.*)?");

    /** Parses and classifies a reference. A string in an unknown format is classified as EXTERNAL without a type. */
    public static FhirReference of(String text) {
        if (text.startsWith(UUID_PREFIX)) {
            return new FhirReference(Kind.LOCAL, Optional.empty(), text.substring(UUID_PREFIX.length()));
        }
        if (text.startsWith("#")) {
            return new FhirReference(Kind.FRAGMENT, Optional.empty(), text.substring(1));
        }
        return parseRelative(text).orElseGet(() -> parseNonLocal(text));
    }

    /**
     * Parses {@code Type/id}, with an optional version. An import parses each reference many times, and a regular
     * expression would be several times slower.
     */
    private static Optional<FhirReference> parseRelative(String text) {
        int slash = text.indexOf('/');
        int history = text.indexOf('/', slash + 1);
        int end = history < 0 ? text.length() : history;
        boolean valid = isTypeName(text, slash)
                && isId(text, slash + 1, end)
                && (history < 0
                        || (text.startsWith(HISTORY, history)
                                && isId(text, history + HISTORY.length(), text.length())));
        return valid
                ? Optional.of(new FhirReference(
                        Kind.LOCAL, Optional.of(text.substring(0, slash)), text.substring(slash + 1, end)))
                : Optional.empty();
    }

    private static boolean isTypeName(String text, int end) {
        boolean valid = end >= 2 && end <= MAX_NAME_LENGTH && text.charAt(0) <= 'Z';
        for (int i = 0; valid && i < end; i++) {
            valid = isLetter(text.charAt(i));
        }
        return valid;
    }

    /** Returns whether a string is a valid FHIR id: 1 to 64 letters, digits, hyphens and periods. */
    public static boolean isId(String text) {
        return isId(text, 0, text.length());
    }

    private static boolean isId(String text, int start, int end) {
        boolean valid = end > start && end - start <= MAX_NAME_LENGTH;
        for (int i = start; valid && i < end; i++) {
            char c = text.charAt(i);
            valid = isLetter(c) || (c >= '0' && c <= '9') || c == '-' || c == '.';
        }
        return valid;
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static FhirReference parseNonLocal(String text) {
        Matcher search = SEARCH.matcher(text);
        if (search.matches()) {
            return new FhirReference(Kind.CONDITIONAL, Optional.of(search.group(1)), "");
        }
        Matcher absolute = ABSOLUTE.matcher(text);
        return new FhirReference(
                Kind.EXTERNAL, absolute.matches() ? Optional.of(absolute.group(1)) : Optional.empty(), text);
    }

    /** Formats a reference within the card as {@code Type/id}, or as {@code urn:uuid:id} if it has no type. */
    public String text() {
        return type.map(known -> known + "/").orElse(UUID_PREFIX) + id;
    }

    public boolean isLocal() {
        return kind == Kind.LOCAL;
    }

    /**
     * Returns whether the reference might point to a resource on another card. This is possible only for a {@code
     * Type/id} reference whose id is global. A global id consists of 32 hex digits and is valid on every organization's
     * server.
     */
    public boolean mayReferToAnotherCard() {
        return isLocal() && type.isPresent() && isGlobalId(id);
    }

    /**
     * Returns whether an id has the format of a global id: 32 lowercase hex digits. Every organization's server
     * resolves such an id to the same resource.
     */
    public static boolean isGlobalId(String id) {
        boolean valid = id.length() == GLOBAL_ID_LENGTH;
        for (int i = 0; valid && i < id.length(); i++) {
            valid = HexFormat.isHexDigit(id.charAt(i)) && !Character.isUpperCase(id.charAt(i));
        }
        return valid;
    }

    /**
     * Returns whether an id means the same resource at every organization. UUIDs and ids of 32 hex digits do. Any other
     * id can mean different resources at different organizations.
     */
    public static boolean isGloballyUnique(String id) {
        return isGlobalId(id) || isUuid(id);
    }

    /** Returns whether an id is a UUID. */
    public static boolean isUuid(String id) {
        boolean valid = id.length() == UUID_LENGTH;
        for (int i = 0; valid && i < id.length(); i++) {
            boolean separator = i == 8 || i == 13 || i == 18 || i == 23;
            valid = separator ? id.charAt(i) == '-' : HexFormat.isHexDigit(id.charAt(i));
        }
        return valid;
    }

    /** Returns whether this reference points to the entry with the given type and id on the same card. */
    public boolean refersTo(String entryType, String entryId) {
        return isLocal() && id.equals(entryId) && type.map(entryType::equals).orElse(true);
    }

    /** Returns the id in an absolute reference to a Patient, or empty for any other reference. */
    public static Optional<String> patientIdInUrl(String text) {
        return Optional.of(PATIENT_AT_SERVER.matcher(text))
                .filter(Matcher::matches)
                .map(url -> url.group(1));
    }

    /** Percent-decodes a part of a URL. Returns the input unchanged if its encoding is invalid. */
    public static String urlDecode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return text;
        }
    }
}

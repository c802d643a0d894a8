package health.countersign.fhir.value;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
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
    private static final Pattern RELATIVE =
            Pattern.compile("([A-Z][A-Za-z]{1,63})/([A-Za-z0-9.-]{1,64})(/_history/[A-Za-z0-9.-]{1,64})?");
    private static final Pattern SEARCH = Pattern.compile("([A-Z][A-Za-z]{1,63})\\?.*", Pattern.DOTALL);
    private static final Pattern ABSOLUTE =
            Pattern.compile("https?://.*?([A-Z][A-Za-z]{1,63})/[A-Za-z0-9.-]{1,64}(/_history/[A-Za-z0-9.-]{1,64})?");

    private static final Pattern PATIENT_AT_SERVER =
            Pattern.compile("https?://.*/Patient/([A-Za-z0-9.-]{1,64})(/_history/.*)?");
    private static final Pattern UUID_PATTERN = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    private static final Pattern GLOBAL_ID = Pattern.compile("[0-9a-f]{32}");

    /** Parses and classifies a reference. A string in an unknown format is classified as EXTERNAL without a type. */
    public static FhirReference of(String text) {
        if (text.startsWith(UUID_PREFIX)) {
            return new FhirReference(Kind.LOCAL, Optional.empty(), text.substring(UUID_PREFIX.length()));
        }
        if (text.startsWith("#")) {
            return new FhirReference(Kind.FRAGMENT, Optional.empty(), text.substring(1));
        }
        Matcher relative = RELATIVE.matcher(text);
        if (relative.matches()) {
            return new FhirReference(Kind.LOCAL, Optional.of(relative.group(1)), relative.group(2));
        }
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
        return GLOBAL_ID.matcher(id).matches();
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
        return UUID_PATTERN.matcher(id).matches();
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

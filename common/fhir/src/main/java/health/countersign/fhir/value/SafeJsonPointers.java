package health.countersign.fhir.value;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Restricts JSON pointers (RFC 6901) so that they can be sent unencrypted. A safe pointer is short and consists of
 * array indexes and FHIR-style field names. Any other name was chosen by the sender and could reveal anything.
 */
public final class SafeJsonPointers {
    private static final Pattern SAFE_PREFIX = Pattern.compile("(/(_?[a-z][A-Za-z]{0,47}|\\d{1,6})(?=/|$)){0,16}");

    private SafeJsonPointers() {}

    /** Returns the longest prefix of a pointer that is safe to include in a finding. */
    public static String safePrefix(String pointer) {
        Matcher matcher = SAFE_PREFIX.matcher(pointer);
        return matcher.lookingAt() ? matcher.group() : "";
    }
}

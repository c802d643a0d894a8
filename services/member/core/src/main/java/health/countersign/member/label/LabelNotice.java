package health.countersign.member.label;

import java.util.List;

/**
 * A warning in the response to a write, which reports what a label protects and what it does not.
 *
 * @param code a code that starts with {@link #CODE_PREFIX}
 * @param organizations the ids of the organizations that the message is about
 * @param resources the resources that the message is about, as {@code Type/id}
 */
public record LabelNotice(String code, String message, List<String> organizations, List<String> resources) {

    public static final String CODE_PREFIX = "label-";

    /** The notice for a provider or a place that is stored only inside restricted entries. */
    public static final LabelNotice CONTAINED = new LabelNotice(
            "label-contained",
            "Only restricted entries use this resource, so it is stored only as a contained resource of those entries.",
            List.of(),
            List.of());

    /** Proxies limit the size of a response's headers, often to 4 kB in all. */
    private static final int MAX_HEADER_TEXT = 400;

    /** Formats a notice as one value of the HTTP header {@code Warning}. A long message is truncated. */
    public static String headerValue(String code, String message) {
        String text = message.length() > MAX_HEADER_TEXT ? message.substring(0, MAX_HEADER_TEXT) + "..." : message;
        return "299 - \"" + code + ": " + text.replaceAll("[^ -~]|[\"\\\\]", "?") + "\"";
    }
}

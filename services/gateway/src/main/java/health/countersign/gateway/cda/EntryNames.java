package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.Collection;
import java.util.stream.Collectors;

/** Names entries in warnings. A restricted entry is never named, because more people can read the warning. */
final class EntryNames {
    private static final int MAX_NAME_LENGTH = 80;
    private static final int MAX_NAMES = 20;
    private static final String RESTRICTED = "a restricted entry";

    private EntryNames() {}

    /** Returns the name of a resource in quotation marks. */
    static String of(JsonNode resource) {
        JsonNode code = EntryUpdates.code(resource);
        return ConfidentialityCodes.ofResource(resource).isPresent()
                ? RESTRICTED
                : quote(CdaTypeMapper.firstText(
                        CdaTypeMapper.name(code), code.at("/coding/0/code").asText()));
    }

    /** Returns the name that an element of a document has, in quotation marks. */
    static String of(CdaTypeMapper types, CdaElement element, String name) {
        return new ConfidentialityReader(types).inherited(element).isPresent() ? RESTRICTED : quote(name);
    }

    /** Joins names, and counts those that do not fit into one warning. */
    static String join(Collection<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    /** Cuts a text to a number of characters, and marks the cut with an ellipsis. */
    static String shorten(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "…";
    }

    private static String quote(String name) {
        return name.isBlank() ? "an entry without a name" : "“" + shorten(name, MAX_NAME_LENGTH) + "”";
    }
}

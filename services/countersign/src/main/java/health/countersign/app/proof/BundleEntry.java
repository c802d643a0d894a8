package health.countersign.app.proof;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of a FHIR Bundle in a pack.
 *
 * @param position the entry's position in the Bundle, counting from 1
 * @param name the end of the {@code fullUrl}, as {@code Type/id}; empty if the URL has another form
 * @param source the signed entry that this entry claims to show, if the pack has it
 */
record BundleEntry(int position, String fullUrl, String name, JsonNode resource, Optional<SignedEntry> source) {
    private static final Pattern NAME = Pattern.compile("(?:.*/)?([A-Z][A-Za-z]{1,63}/[A-Za-z0-9.-]{1,64})");

    /** Returns the entries of a Bundle. The list is empty if the bytes are not a Bundle. */
    static List<BundleEntry> parseAll(byte[] json, SignedEntryIndex signed) {
        JsonNode bundle = ExactJsonParser.parse(json);
        List<BundleEntry> entries = new ArrayList<>();
        if (bundle.path("resourceType").asText().equals("Bundle")) {
            elements(bundle.path("entry")).forEach(entry -> entries.add(of(entries.size() + 1, entry, signed)));
        }
        return entries;
    }

    private static BundleEntry of(int position, JsonNode entry, SignedEntryIndex signed) {
        String fullUrl = entry.path("fullUrl").asText();
        Matcher matcher = NAME.matcher(fullUrl);
        String name = matcher.matches() ? matcher.group(1) : "";
        JsonNode resource = entry.path("resource");
        return new BundleEntry(position, fullUrl, name, resource, signed.find(version(resource), name));
    }

    /** Returns the elements of a JSON array. Any other value has none. */
    static Stream<JsonNode> elements(JsonNode array) {
        return array.isArray() ? array.valueStream() : Stream.empty();
    }

    static String version(JsonNode resource) {
        return resource.at("/meta/versionId").asText();
    }

    String type() {
        return resource.path("resourceType").asText();
    }

    /** Returns whether this is the Organization that a server generates for a member of the consortium. */
    boolean isMember() {
        return name.startsWith("Organization/" + CardId.DIRECTORY_PREFIX);
    }

    /** Returns whether the {@code fullUrl} consists of the given base URL and the resource's own type and id. */
    boolean hasAddressAt(String base) {
        return !name.isEmpty()
                && fullUrl.equals(base + name)
                && name.startsWith(type() + "/")
                && (resource.path("id").isMissingNode()
                        || name.endsWith("/" + resource.path("id").asText()));
    }
}

package health.countersign.fhirapi.response;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/** Builds a Bundle, and preserves each resource byte for byte. */
public final class ResultBundleBuilder {
    private final String baseUrl;
    private final ObjectNode bundle = JsonNodeFactory.instance.objectNode();
    private final ArrayNode links = JsonNodeFactory.instance.arrayNode();
    private final ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    private long length;

    public ResultBundleBuilder(String baseUrl, String type) {
        this.baseUrl = baseUrl;
        bundle.put("resourceType", "Bundle").put("type", type);
    }

    /** Adds a link to a path with parameters, relative to this server's base URL. */
    public void link(String relation, String query) {
        links.addObject().put("relation", relation).put("url", baseUrl + "/" + query);
    }

    public void total(long total) {
        bundle.put("total", total);
    }

    /** Adds an entry and returns it, so that the caller can add further elements. */
    private ObjectNode add(RenderedResource resource) {
        length += resource.json().length();
        return entries.addObject()
                .put("fullUrl", baseUrl + "/" + resource.path())
                .putRawValue("resource", new RawValue(resource.json()));
    }

    /** Adds a search result and returns its {@code search} element. */
    public ObjectNode addSearchResult(RenderedResource resource, String mode) {
        return add(resource).putObject("search").put("mode", mode);
    }

    /**
     * Adds an OperationOutcome to the Bundle. Call this method after adding all resources, because some clients assume
     * that the first entry is a search match.
     */
    public void addOutcome(ObjectNode outcome) {
        // Every entry of a search result needs a fullUrl, but the outcome has no address on this server.
        UUID identity = UUID.nameUUIDFromBytes(outcome.toString().getBytes(StandardCharsets.UTF_8));
        ObjectNode entry = entries.addObject().put("fullUrl", "urn:uuid:" + identity);
        entry.set("resource", outcome);
        entry.putObject("search").put("mode", "outcome");
    }

    public void addVersion(RenderedResource resource, boolean first) {
        ObjectNode entry = add(resource);
        entry.putObject("request")
                .put("method", first ? "POST" : "PUT")
                .put("url", first ? resource.type() : resource.path());
        entry.putObject("response")
                .put("status", first ? "201" : "200")
                .put("etag", FhirResponseBuilder.etag(resource.version()))
                .put("lastModified", Instant.ofEpochMilli(resource.changed()).toString());
    }

    public void add(ObjectNode entry) {
        entries.add(entry);
    }

    /** Returns the total length of the resources, in characters. */
    public long length() {
        return length;
    }

    public ObjectNode build() {
        if (!links.isEmpty()) {
            bundle.set("link", links);
        }
        if (!entries.isEmpty()) {
            bundle.set("entry", entries);
        }
        return bundle;
    }
}

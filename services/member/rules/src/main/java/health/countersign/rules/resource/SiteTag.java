package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.fhir.JsonEditor;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Coding in {@code meta.tag} by which a host attributes a version of an entry to one of its sites. A tag counts
 * only in a version that the site's own host has signed. If another author writes a site's claim, or an entry that
 * belongs to it, a tag with {@link #PROVIDER_SYSTEM} names the site. The host reviews that tag before it signs.
 */
public final class SiteTag {
    /** The code system of the tag that names the site whose claim an entry belongs to. */
    public static final String PROVIDER_SYSTEM = Site.SYSTEM + "/provider";

    private static final String META = "meta";
    private static final String TAG = "tag";

    private SiteTag() {}

    /** Returns the participant that has written a version: the site in its tag, or else the member that signed it. */
    public static Participant authorOf(OrganizationId signer, JsonNode resource) {
        return named(signer, tags(resource).filter(tag -> hasSystem(tag, Site.SYSTEM)));
    }

    /** Works like {@link #authorOf(OrganizationId, JsonNode)}, but parses the body only if it may have a tag. */
    public static Participant authorOf(OrganizationId signer, Bytes body) {
        return authorOf(signer, parseIfTagged(body));
    }

    /** Returns the participant whose claim an entry belongs to, given the provider of the entry's relationship. */
    public static Participant providerOf(OrganizationId provider, JsonNode resource) {
        return named(provider, tags(resource).filter(SiteTag::isSiteTag));
    }

    /** Returns the participant whose claim a signed version belongs to or, without a relationship, its author. */
    public static Participant ownerOf(Header header, Bytes body) {
        JsonNode resource = parseIfTagged(body);
        return header.relationship()
                .map(sides -> providerOf(sides.provider(), resource))
                .orElseGet(() -> authorOf(header.author(), resource));
    }

    private static Participant named(OrganizationId host, Stream<JsonNode> tags) {
        return new Participant(
                host,
                tags.flatMap(tag -> SiteId.parse(tag.path("code").asText()).stream())
                        .filter(site -> site.host().equals(host))
                        .findFirst());
    }

    private static JsonNode parseIfTagged(Bytes body) {
        byte[] json = body.array();
        return new String(json, StandardCharsets.ISO_8859_1).contains(Site.SYSTEM)
                ? FhirJsonCodec.tryRead(json).orElse(MissingNode.getInstance())
                : MissingNode.getInstance();
    }

    public static boolean isIn(JsonNode resource) {
        return tags(resource).anyMatch(SiteTag::isSiteTag);
    }

    /** Returns a resource without its site tags. The result can share nodes with the argument. */
    public static JsonNode removeFrom(JsonNode resource) {
        if (!isIn(resource)) {
            return resource;
        }
        ObjectNode copy = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) resource);
        ObjectNode meta = meta(resource, Site.SYSTEM, Optional.empty());
        return meta.isEmpty() ? copy.without(META) : copy.set(META, meta);
    }

    /** Returns a body whose only site tag is that of the given site, if any. Only {@code meta} is written again. */
    public static Bytes replace(Bytes body, Optional<Site> site) {
        return replace(body, Site.SYSTEM, site);
    }

    /** Works like {@link #replace(Bytes, Optional)}, but names the site as the provider, and not as the author. */
    public static Bytes replaceProvider(Bytes body, Optional<Site> site) {
        return replace(body, PROVIDER_SYSTEM, site);
    }

    private static Bytes replace(Bytes body, String system, Optional<Site> site) {
        ObjectNode meta = meta(FhirJsonCodec.readExact(body.array()), system, site);
        JsonEditor edits = new JsonEditor().remove("/" + META);
        if (!meta.isEmpty()) {
            edits.addJson("", META, meta.toString());
        }
        return Bytes.of(edits.apply(body.array()));
    }

    private static ObjectNode meta(JsonNode resource, String system, Optional<Site> site) {
        ObjectNode meta = resource.get(META) instanceof ObjectNode present
                ? present.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        ArrayNode tags = meta.putArray(TAG)
                .addAll(tags(resource).filter(tag -> !isSiteTag(tag)).toList());
        site.ifPresent(own -> tags.addObject()
                .put("system", system)
                .put("code", own.id().value())
                .put("display", own.name()));
        return tags.isEmpty() ? meta.without(TAG) : meta;
    }

    private static Stream<JsonNode> tags(JsonNode resource) {
        return resource.path(META).path(TAG).valueStream();
    }

    private static boolean isSiteTag(JsonNode tag) {
        return hasSystem(tag, Site.SYSTEM) || hasSystem(tag, PROVIDER_SYSTEM);
    }

    private static boolean hasSystem(JsonNode tag, String system) {
        return tag.path("system").asText().equals(system);
    }
}

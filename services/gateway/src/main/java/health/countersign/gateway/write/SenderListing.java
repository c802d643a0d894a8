package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URL;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The statement of one sender that an entry is part of its report, allergy list, diagnosis list or orders. The entry
 * stores one extension for each sender, because several senders can list the same allergy or diagnosis.
 *
 * @param organization the organization whose gateway received the message
 * @param sender the sending application and facility; empty for an organization that wrote the entry in another way
 * @param sent the message time (MSH-7), if it has a time of day
 */
public record SenderListing(String organization, String sender, Optional<String> sent) {
    private static final String URL = "https://countersign.health/hl7v2-sender";
    private static final String EXTENSION = "extension";
    private static final String ORGANIZATION = "organization";
    private static final String SENDER = "sender";
    private static final String STRING = "valueString";

    /** Records in the resource whether this sender lists it. */
    public void write(ObjectNode resource, boolean listed) {
        List<ObjectNode> parts = Stream.of(
                        FhirJsonBuilder.object("url", ORGANIZATION, STRING, organization),
                        FhirJsonBuilder.object("url", SENDER, STRING, sender),
                        FhirJsonBuilder.object("url", "sent", "valueInstant", sent),
                        FhirJsonBuilder.object("url", "listed", "valueBoolean", BooleanNode.valueOf(listed)))
                .filter(part -> part.size() > 1)
                .toList();
        FhirJsonBuilder.replace(
                resource, EXTENSION, this::isOwn, List.of(FhirJsonBuilder.object("url", URL, EXTENSION, parts)));
    }

    /** Records that an organization wrote the resource, unless the resource already names that organization. */
    public static void addAuthor(ObjectNode resource, String organization) {
        if (all(resource)
                .noneMatch(listing -> part(listing, ORGANIZATION).asText().equals(organization))) {
            new SenderListing(organization, "", Optional.empty()).write(resource, true);
        }
    }

    /** Returns whether this sender currently lists the resource. */
    public boolean lists(JsonNode resource) {
        return all(resource).filter(this::isOwn).anyMatch(SenderListing::isActive);
    }

    /** Returns whether this sender lists the resource, or has listed it before. */
    boolean hasListed(JsonNode resource) {
        return all(resource).anyMatch(this::isOwn);
    }

    /** Returns whether the resource names its senders, and none of them belongs to the organization. */
    static boolean isOnlyFromOthers(JsonNode resource, String organization) {
        return all(resource).findAny().isPresent()
                && all(resource)
                        .noneMatch(
                                listing -> part(listing, ORGANIZATION).asText().equals(organization));
    }

    /** Returns whether any sender or organization currently lists the resource. */
    public static boolean isListed(JsonNode resource) {
        return all(resource).anyMatch(SenderListing::isActive);
    }

    /** Returns whether senders once listed the resource, and all of them have withdrawn it. */
    static boolean isWithdrawn(JsonNode resource) {
        List<JsonNode> senders = all(resource)
                .filter(listing -> part(listing, SENDER).isTextual())
                .toList();
        return !senders.isEmpty() && senders.stream().noneMatch(SenderListing::isActive);
    }

    /** Returns whether a later message of this sender has already listed or withdrawn the resource. */
    public boolean isOlderThan(JsonNode resource) {
        return all(resource).filter(this::isOwn).anyMatch(this::precedes);
    }

    /** Returns whether the resource already records a message that this sender sent at the same time. */
    boolean isRecordedIn(JsonNode resource) {
        return all(resource)
                .filter(this::isOwn)
                .anyMatch(
                        listing -> sent.equals(Optional.of(part(listing, "sent").asText())));
    }

    /** Returns whether a later message of any sender has already listed or withdrawn the resource. */
    boolean precedesAnySender(JsonNode resource) {
        return all(resource).anyMatch(this::precedes);
    }

    private boolean precedes(JsonNode listing) {
        return compare(sent.orElse(""), part(listing, "sent").asText()) < 0;
    }

    /** Compares two FHIR instants. Returns 0 if either is missing or invalid, because the order is then unknown. */
    public static int compare(String instant, String other) {
        try {
            return OffsetDateTime.parse(instant)
                    .toInstant()
                    .compareTo(OffsetDateTime.parse(other).toInstant());
        } catch (DateTimeParseException unknown) {
            return 0;
        }
    }

    private boolean isOwn(JsonNode extension) {
        return extension.path("url").asText().equals(URL)
                && part(extension, ORGANIZATION).asText().equals(organization)
                && part(extension, SENDER).asText().equals(sender);
    }

    private static boolean isActive(JsonNode listing) {
        return part(listing, "listed").asBoolean();
    }

    private static Stream<JsonNode> all(JsonNode resource) {
        return resource.path(EXTENSION)
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(URL));
    }

    private static JsonNode part(JsonNode listing, String name) {
        return listing.path(EXTENSION)
                .valueStream()
                .filter(part -> part.path("url").asText().equals(name))
                .flatMap(part ->
                        Stream.of(STRING, "valueInstant", "valueBoolean").map(part::path))
                .filter(JsonNode::isValueNode)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}

package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.Uncertainty;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates an HL7 v2 MDM (medical document) message into DocumentReference resources. */
final class MdmMapper {
    private static final String TYPE = "DocumentReference";
    private static final String STATUS = "status";
    private static final String CONTENT = "content";

    /** Marks an item of {@code content} that an addendum has added to the document. */
    private static final String ADDENDUM = "https://countersign.health/addendum";

    /** The events that announce a document or change its status. They do not have to contain the content. */
    private static final Set<String> NOTIFICATIONS = Set.of("T01", "T03", "T04", "T05", "T07", "T09", "T11");

    /** The events that refer to an earlier document by its number (TXA-12). */
    private static final Set<String> UPDATE_EVENTS = Set.of("T03", "T04", "T07", "T08", "T11");

    private static final Set<String> ADDENDA = Set.of("T05", "T06");
    private static final Set<String> REPLACEMENTS = Set.of("T09", "T10");

    private MdmMapper() {}

    /** Returns the update of the document, preceded by that of its parent document (TXA-13) if it names one. */
    static List<ResourceUpdate> of(MappingContext context, SegmentGroup group, Optional<ObjectNode> visit) {
        Segment txa = group.required("TXA");
        String event = context.message().event();
        ObjectNode identifier = context.identifiers().fromEi(txa.first(12), "");
        if (identifier.isEmpty() && UPDATE_EVENTS.contains(event)) {
            throw new InvalidMessageException(
                    Hl7Error.Code.MISSING, txa.location(12), "The number of the changed document (TXA-12) is missing.");
        }
        String key = identifier.isEmpty()
                ? context.messageScopedKey(group)
                : identifier.path("value").asText();
        Optional<ResourceUpdate> parent = parent(context, txa, identifier);
        boolean keepsStatus = UPDATE_EVENTS.contains(event) || ADDENDA.contains(event) || event.equals("T01");
        ResourceUpdate document = context.fill(document(key, identifier), group)
                .set(STATUS, keepsStatus ? "" : "current")
                .set(STATUS, availability(txa, event))
                .setIfAbsent(STATUS, "current")
                .set("context.encounter", visit.stream().toList());
        setContent(document, content(context, group), event, ADDENDA.contains(event) && parent.isEmpty());
        MappingContext.require(document, CONTENT, "OBX^1^5", "The document has no content.");
        parent.ifPresent(found -> relate(document, found, event));
        List<ResourceUpdate> documents =
                Stream.concat(parent.stream(), Stream.of(document)).toList();
        ConfidentialityMapper.labelDocuments(context, group, documents);
        LabelSourceMapper.linkToOrder(group, LabelSourceMapper.SERVICES, List.of(document));
        return documents;
    }

    /**
     * Stores the content. If the message only announces a change, the stored content is marked as uncertain.
     *
     * @param appends whether the content is an addendum that may have the number of the document that it adds to
     */
    private static void setContent(ResourceUpdate document, List<ObjectNode> content, String event, boolean appends) {
        if (appends && !content.isEmpty()) {
            document.edit(stored -> append(stored, content));
        } else if (!content.isEmpty() && !REPLACEMENTS.contains(event)) {
            document.edit(stored -> replaceExceptAddenda(stored, content));
        } else {
            document.set(CONTENT, content);
        }
        if (!content.isEmpty()) {
            document.edit(Uncertainty::clear);
        } else if (appends || event.equals("T07")) {
            document.edit(stored -> {
                if (stored.has(CONTENT) && !stored.get(CONTENT).equals(FhirJsonBuilder.node(unknownContent()))) {
                    Uncertainty.mark(stored, "The sender has changed or added to it, but did not send the new text.");
                }
            });
        }
        if (NOTIFICATIONS.contains(event)) {
            document.setIfAbsent(CONTENT, unknownContent());
        }
    }

    private static void append(ObjectNode document, List<ObjectNode> content) {
        List<ObjectNode> added = content.stream()
                .filter(part -> document.path(CONTENT).valueStream().noneMatch(stored -> hasSameBytes(stored, part)))
                .map(ObjectNode::deepCopy)
                .toList();
        for (ObjectNode part : added) {
            part.withObjectProperty("attachment").putIfAbsent("title", TextNode.valueOf("Addendum"));
            part.withArrayProperty("extension").addObject().put("url", ADDENDUM).put("valueBoolean", true);
        }
        FhirJsonBuilder.replace(document, CONTENT, unknownContent()::contains, added);
    }

    /** A new version may repeat only the original text, or only an addendum. It then does not remove the other. */
    private static void replaceExceptAddenda(ObjectNode document, List<ObjectNode> content) {
        List<JsonNode> addenda = document.path(CONTENT)
                .valueStream()
                .filter(part -> part.path("extension").findValuesAsText("url").contains(ADDENDUM))
                .toList();
        List<JsonNode> parts = new ArrayList<>(content);
        parts.removeIf(part -> addenda.stream().anyMatch(addendum -> hasSameBytes(addendum, part)));
        if (!parts.isEmpty()) {
            parts.addAll(addenda);
            FhirJsonBuilder.set(document, CONTENT, FhirJsonBuilder.node(parts));
        }
    }

    /** The server moves the data of a large attachment into a file, so that only its size can be compared. */
    private static boolean hasSameBytes(JsonNode stored, JsonNode sent) {
        String data = sent.at("/attachment/data").asText();
        return stored.path("attachment").has("data")
                ? stored.at("/attachment/data").asText().equals(data)
                : stored.at("/attachment/size").asInt(-1) == Base64.getDecoder().decode(data).length;
    }

    /** Only a replacement ends its parent. Any other document adds to it, unless it is stored as its replacement. */
    private static void relate(ResourceUpdate document, ResourceUpdate parent, String event) {
        boolean replaces = REPLACEMENTS.contains(event);
        List<ObjectNode> relation = List.of(
                FhirJsonBuilder.object("code", replaces ? "replaces" : "appends", "target", parent.reference()));
        if (replaces || ADDENDA.contains(event)) {
            document.set("relatesTo", relation);
        } else {
            document.setIfAbsent("relatesTo", relation);
        }
    }

    /** Returns the status for the availability (TXA-19). A value that is unknown or contradicts a T11 stays unread. */
    private static String availability(Segment txa, String event) {
        boolean canceled = event.equals("T11");
        if (txa.peekCode(19).matches(canceled ? "CA" : "AV|OB|CA")) {
            txa.first(19).part(1).markRead();
        }
        return Map.of("OB", "superseded", "CA", "entered-in-error")
                .getOrDefault(canceled ? "CA" : txa.peekCode(19), "");
    }

    private static ResourceUpdate document(String key, ObjectNode identifier) {
        return new ResourceUpdate(TYPE, key, List.of(identifier))
                .orKey(key + "|" + identifier.path("system").asText())
                .set("masterIdentifier", identifier)
                .set("subject", ResourceUpdate.patient());
    }

    /** Returns the parent document (TXA-13), unless it has the document's own number. A replacement supersedes it. */
    private static Optional<ResourceUpdate> parent(MappingContext context, Segment txa, ObjectNode own) {
        boolean replaces = REPLACEMENTS.contains(context.message().event());
        ObjectNode parent = context.identifiers().fromEi(txa.first(13), "");
        if (parent.isEmpty() && replaces) {
            context.types()
                    .warnForAttention(
                            Hl7Error.Code.MISSING,
                            txa.location(13),
                            "No document was marked as replaced, because the parent document number is missing.");
        }
        String key = parent.path("value").asText();
        if (parent.isEmpty() || parent.path("value").equals(own.path("value"))) {
            return Optional.empty();
        }
        if (!replaces) {
            return Optional.of(new ResourceUpdate(TYPE, key, List.of(parent)));
        }
        return Optional.of(document(key, parent)
                .edit(old -> {
                    if (!old.path(STATUS).asText().equals("entered-in-error")) {
                        old.put(STATUS, "superseded");
                    }
                })
                .setIfAbsent(CONTENT, unknownContent()));
    }

    private static List<ObjectNode> content(MappingContext context, SegmentGroup group) {
        Set<Segment> documents = EncapsulatedDataMapper.documentSegments(group.all("OBX"));
        String text = group.all("OBX").stream()
                .filter(obx -> !documents.contains(obx) && !obx.peekCode(11).matches("[DW]"))
                .map(obx -> obx.lines(5))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        List<InvalidMessageException> unreadable = new ArrayList<>();
        List<ObjectNode> attachments =
                new ArrayList<>(EncapsulatedDataMapper.current(context.types(), group.all("OBX"), unreadable::add));
        if (!text.isEmpty()) {
            attachments.add(plainText(text, ""));
        }
        if (attachments.isEmpty() && !unreadable.isEmpty()) {
            throw unreadable.get(0);
        }
        // Notes alone must not replace the stored content of a document.
        if (!attachments.isEmpty() && !group.notes().isEmpty()) {
            attachments.add(plainText(group.notes(), "Notes"));
        }
        return attachments.stream()
                .map(attachment -> FhirJsonBuilder.object("attachment", attachment))
                .toList();
    }

    private static ObjectNode plainText(String text, String title) {
        String contentType = text.chars().allMatch(c -> c < 128) ? "text/plain" : "text/plain; charset=utf-8";
        return EncapsulatedDataMapper.attachment(contentType, text.getBytes(UTF_8), title);
    }

    /** Returns the content for a document that the gateway has never received. FHIR requires an attachment. */
    private static List<ObjectNode> unknownContent() {
        return List.of(FhirJsonBuilder.object("attachment", FhirJsonBuilder.unknown()));
    }
}

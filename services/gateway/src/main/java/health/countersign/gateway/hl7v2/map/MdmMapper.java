package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates an HL7 v2 MDM (medical document) message into DocumentReference resources. */
final class MdmMapper {
    private static final String TYPE = "DocumentReference";
    private static final String STATUS = "status";
    private static final String CONTENT = "content";

    /** The events that change the status of a document. They do not have to repeat its content. */
    private static final Set<String> STATUS_EVENTS = Set.of("T04", "T11");

    /** The events that refer to an earlier document by its number (TXA-12). */
    private static final Set<String> UPDATE_EVENTS = Set.of("T04", "T08", "T11");

    private MdmMapper() {}

    /** Returns the update of the document. For a replacement (T10), the update of the replaced document comes first. */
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

        ResourceUpdate document = context.fill(document(key, identifier), group)
                .set(STATUS, UPDATE_EVENTS.contains(event) ? "" : "current")
                .set(STATUS, availability(txa, event))
                .setIfAbsent(STATUS, "current")
                .set("context.encounter", visit.stream().toList())
                .set(CONTENT, content(context, group));
        if (STATUS_EVENTS.contains(event)) {
            document.setIfAbsent(CONTENT, unknownContent());
        }
        MappingContext.require(document, CONTENT, "OBX^1^5", "The document has no content.");
        Optional<ResourceUpdate> replaced = event.equals("T10") ? replaced(context, txa, identifier) : Optional.empty();
        List<ResourceUpdate> documents = replaced.map(old -> List.of(
                        old,
                        document.set(
                                "relatesTo",
                                List.of(FhirJsonBuilder.object("code", "replaces", "target", old.reference())))))
                .orElse(List.of(document));
        ConfidentialityMapper.labelDocuments(context, group, documents);
        return documents;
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
                .set("masterIdentifier", identifier)
                .set("subject", ResourceUpdate.patient());
    }

    /** Marks the parent document (TXA-13) as superseded, unless the replacement reuses the parent's number. */
    private static Optional<ResourceUpdate> replaced(MappingContext context, Segment txa, ObjectNode replacement) {
        ObjectNode parent = context.identifiers().fromEi(txa.first(13), "");
        if (parent.isEmpty()) {
            context.types()
                    .warn(
                            Hl7Error.Code.MISSING,
                            txa.location(13),
                            "No document was marked as replaced, because the parent document number is missing.");
        }
        return Optional.of(parent)
                .filter(number -> !number.isEmpty() && !number.path("value").equals(replacement.path("value")))
                .map(number -> document(number.path("value").asText(), number)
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

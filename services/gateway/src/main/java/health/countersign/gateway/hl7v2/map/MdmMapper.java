package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Translates an HL7 v2 MDM (medical document) message into a DocumentReference. */
final class MdmMapper {
    private MdmMapper() {}

    static ResourceUpdate of(MappingContext context, SegmentGroup group, Optional<ObjectNode> visit) {
        Segment txa = group.required("TXA");
        ObjectNode identifier = context.identifiers().fromEi(txa.first(12), "");
        String text = group.all("OBX").stream()
                .filter(obx -> !EncapsulatedDataMapper.isEncapsulated(obx))
                .map(obx -> obx.lines(5))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        List<ObjectNode> attachments = new ArrayList<>(EncapsulatedDataMapper.of(group.all("OBX")));
        if (!text.isEmpty()) {
            String contentType = text.chars().allMatch(c -> c < 128) ? "text/plain" : "text/plain; charset=utf-8";
            attachments.add(EncapsulatedDataMapper.attachment(contentType, text.getBytes(UTF_8), ""));
        }
        String key = identifier.isEmpty()
                ? context.messageScopedKey(group)
                : identifier.path("value").asText();
        ResourceUpdate document = new ResourceUpdate("DocumentReference", key, List.of(identifier));
        ConfidentialityMapper.labelDocument(context, txa, document);
        return context.fill(document, group)
                .set("masterIdentifier", identifier)
                .set(
                        "status",
                        Map.of("OB", "superseded", "CA", "entered-in-error").getOrDefault(txa.text(19), "current"))
                .set("subject", ResourceUpdate.patient())
                .set("context.encounter", visit.stream().toList())
                .set(
                        "content",
                        attachments.stream()
                                .map(attachment -> FhirJsonBuilder.object("attachment", attachment))
                                .toList())
                .require("content", "OBX^1^5", "The document has no content.");
    }
}

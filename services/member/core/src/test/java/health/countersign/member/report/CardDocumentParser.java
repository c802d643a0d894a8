package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.function.BiFunction;

/** Renders all parts of a {@link CardDocument} in one snapshot, and parses the result. */
public final class CardDocumentParser {
    private CardDocumentParser() {}

    /** Opens a document, which must exist, and returns its JSON. */
    public static ObjectNode read(
            BiFunction<ResourceAccessPolicy, CardId, Optional<CardDocument>> opener,
            ResourceAccessPolicy access,
            CardId card) {
        CardDocument document = opener.apply(access, card).orElseThrow();
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        json.writeBytes(document.first(access));
        while (document.hasNext()) {
            json.writeBytes(document.next(access));
        }
        json.writeBytes(document.end());
        return (ObjectNode) FhirJsonCodec.readExact(json.toByteArray());
    }
}

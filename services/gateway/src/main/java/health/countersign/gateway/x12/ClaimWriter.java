package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.MessageWarning;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Writes a Claim to the FHIR server, with its own 837 as an attachment. */
public record ClaimWriter(FhirServer fhir) {
    /** The size above which an entry may not fit into one change. A large attachment is stored separately. */
    private static final int MAX_BYTES = 380_000;

    /** Writes a new Claim. If it is too large, the copies of its 837 are left out, with a warning. */
    Future<DeliveryResult> create(ObjectNode claim, Buffer original) {
        List<MessageWarning> warnings = new ArrayList<>();
        boolean shortened = claim.toString().getBytes(StandardCharsets.UTF_8).length > MAX_BYTES;
        if (shortened) {
            SupplementalSegmentMapper.remove(claim);
            claim.remove("contained");
            claim.path("insurance").forEach(insurance -> ((ObjectNode) insurance).remove("claimResponse"));
            claim.removeIf(element -> element.isArray() && element.isEmpty());
            warnings.add(MessageWarning.routine(
                    "claim-shortened: The claim is very large, so only its 837 has the supplemental"
                            + " segments and the decisions of other payers."));
        }
        return put(withOriginal(claim, original))
                .compose(result -> {
                    if (!result.codes().contains("attachments-not-kept")) {
                        return Future.succeededFuture(result);
                    }
                    String text =
                            "original-not-stored: The 837 is not attached, because large attachments are unavailable.";
                    // A shortened claim relies on its 837 for the omitted data.
                    warnings.add(shortened ? MessageWarning.attention(text) : MessageWarning.routine(text));
                    return put(claim);
                })
                .map(result -> result.withWarnings(warnings));
    }

    /** Returns a copy of a Claim with its 837 attached. */
    static ObjectNode withOriginal(ObjectNode claim, Buffer original) {
        ObjectNode complete = claim.deepCopy();
        new ClaimDiagnosisAndInfoMapper(complete)
                .addInfo("837")
                .putObject("valueAttachment")
                .put("contentType", X12ClaimHandler.MEDIA_TYPE)
                .put("data", Base64.getEncoder().encodeToString(original.getBytes()));
        return complete;
    }

    /** Creates or updates a Claim or a ClaimResponse under its own id. */
    public Future<DeliveryResult> put(ObjectNode resource) {
        ObjectNode bundle = FhirServer.JSON.createObjectNode();
        ObjectNode entry = bundle.put("resourceType", "Bundle")
                .put("type", "batch")
                .putArray("entry")
                .addObject();
        entry.set("resource", resource);
        entry.putObject("request")
                .put("method", "PUT")
                .put(
                        "url",
                        resource.path("resourceType").asText() + "/"
                                + resource.path("id").asText());
        return fhir.write(bundle);
    }

    /** Parses the 837 that {@link #create} has attached to a Claim. Returns empty if the Claim has no readable 837. */
    public static Optional<Parsed837Claim> original(JsonNode claim, X12Settings settings) {
        return claim.path("supportingInfo").findValues("valueAttachment").stream()
                .filter(attachment -> attachment.path("contentType").asText().equals(X12ClaimHandler.MEDIA_TYPE))
                .flatMap(attachment ->
                        ClaimFile.read(decode(attachment.path("data").asText()), settings).claims().stream())
                .findFirst();
    }

    private static Buffer decode(String base64) {
        try {
            return Buffer.buffer(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException invalid) {
            return Buffer.buffer();
        }
    }
}

package health.countersign.member.card;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import java.net.URL;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Encodes and decodes the entry that holds the request Bundle of a prior authorization. The entry exists only in its
 * change. It never becomes a current entry of the card, or a resource of the FHIR API.
 */
public final class EvidenceEntryCodec {
    /** The entry borrows a type of the billing section, because verifiers accept only the released types. */
    private static final String TYPE = "CoverageEligibilityRequest";

    private static final String ID_PREFIX = "pas-evidence-";
    private static final int HASH_DIGITS = 32;
    private static final Pattern ID = Pattern.compile(ID_PREFIX + "[0-9a-f]{" + HASH_DIGITS + "}");
    private static final String URL = "https://countersign.health/pas-request";

    private EvidenceEntryCodec() {}

    /** Returns whether an entry has the type and the id of evidence. */
    public static boolean isEvidence(String type, String id) {
        return type.equals(TYPE) && ID.matcher(id).matches();
    }

    /** Returns the name of a request's evidence as {@code Type/id}, given the id of the Claim on its card. */
    public static String nameFor(String claimId) {
        return TYPE + "/" + idFor(claimId);
    }

    private static String idFor(String claimId) {
        return ID_PREFIX + Digest.of(claimId.getBytes(UTF_8)).hex().substring(0, HASH_DIGITS);
    }

    /** Returns an entry that contains the Bundle. */
    public static Content.Entry encodeInline(JsonNode claim, byte[] bundle) {
        return encode(claim, "\"data\":\"" + Base64.getEncoder().encodeToString(bundle) + "\"");
    }

    /** Returns an entry that refers to the Bundle's attachment file. */
    public static Content.Entry encodeFile(JsonNode claim, AttachmentReference bundle) {
        return encode(claim, "\"url\":\"Binary/" + bundle.file() + "\"," + bundle.field("url"));
    }

    private static Content.Entry encode(JsonNode claim, String attachmentFields) {
        String id = idFor(claim.path("id").asText());
        ObjectNode entry =
                JsonNodeFactory.instance.objectNode().put("resourceType", TYPE).put("id", id);
        entry.putArray("extension")
                .addObject()
                .put("url", URL)
                .putRawValue(
                        "valueAttachment",
                        new RawValue("{\"contentType\":\"application/fhir+json\"," + attachmentFields + "}"));
        entry.put("status", "draft").putArray("purpose").add("auth-requirements");
        Stream.of("patient", "created", "insurer").filter(claim::has).forEach(name -> entry.set(name, claim.get(name)));
        return new Content.Entry(TYPE, id, Bytes.of(entry.toString().getBytes(UTF_8)));
    }

    /** Returns the Bundle's file, or empty if the entry refers to none. */
    public static Optional<AttachmentReference> decodeFile(Bytes entry) {
        String reference = attachment(entry).at("/_url/extension/0/valueString").asText();
        return AttachmentReference.findAll(entry.array()).stream()
                .map(AttachmentReference.AttachmentField::attachment)
                .filter(file -> file.text().equals(reference))
                .findFirst();
    }

    /** Returns the Bundle, or empty if the entry does not contain one in valid base64. */
    public static Optional<Bytes> decodeInline(Bytes entry) {
        try {
            return Optional.of(Bytes.of(Base64.getDecoder()
                            .decode(attachment(entry).path("data").asText())))
                    .filter(bundle -> bundle.length() > 0);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static JsonNode attachment(Bytes entry) {
        return FhirJsonCodec.read(entry).at("/extension/0/valueAttachment");
    }
}

package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.fhir.value.FhirReference;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One amount of a check: the payment of a claim, or a provider-level adjustment.
 *
 * @param position the position in the check, from 1
 * @param amount the line's effect on the check's total
 * @param reason the reason code of an adjustment, or an empty string
 * @param hash the SHA-256 of the detail, which outlives the detail
 * @param detail a JSON object with the line's patient data and a random salt; empty if the line is erased
 */
public record CheckLine(
        int position, String kind, BigDecimal amount, String reason, Digest hash, Optional<String> detail) {
    public static final String CLAIM = "claim";
    public static final String ADJUSTMENT = "adjustment";

    private static final int SALT_BYTES = 16;
    private static final int MAX_REASON = 10;

    /** Validates a line as the REST API receives it. */
    public static CheckLine of(int position, CheckFields fields) {
        String detail = details(fields, kind(fields))
                .put("salt", Bytes.random(SALT_BYTES).base64())
                .toString();
        // An unpaired surrogate would not survive the encoding of the file.
        return of(position, fields, new String(detail.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
    }

    /** Validates a line of a check's file. */
    static CheckLine ofFile(int position, CheckFields fields) {
        if (!fields.json().has("detail")) {
            return of(position, fields, fields.value("hash", "a SHA-256 hash", Digest::new), Optional.empty());
        }
        String detail = fields.text("detail", Integer.MAX_VALUE);
        details(CheckFields.parse(detail), kind(fields));
        return of(position, fields, detail);
    }

    private static CheckLine of(int position, CheckFields fields, String detail) {
        return of(position, fields, Digest.of(detail.getBytes(StandardCharsets.UTF_8)), Optional.of(detail));
    }

    private static CheckLine of(int position, CheckFields fields, Digest hash, Optional<String> detail) {
        String reason = kind(fields).equals(CLAIM) ? "" : fields.text("reason", MAX_REASON);
        return new CheckLine(position, kind(fields), fields.amount("amount"), reason, hash, detail);
    }

    private static String kind(CheckFields fields) {
        String kind = fields.text("kind");
        if (!kind.equals(CLAIM) && !kind.equals(ADJUSTMENT)) {
            throw fields.malformed("kind", "claim or adjustment");
        }
        return kind;
    }

    private static ObjectNode details(CheckFields fields, String kind) {
        ObjectNode details = JsonNodeFactory.instance.objectNode();
        if (kind.equals(ADJUSTMENT)) {
            return fields.copySegments(fields.copy(details, "reference"));
        }
        // Any other id differs between organizations, so the line would not match at all of them.
        if (!fields.text("response").isEmpty() && !FhirReference.isUuid(fields.text("response"))) {
            throw fields.malformed("response", "the UUID of a ClaimResponse");
        }
        fields.copy(details, "number", "response").put("charge", fields.amount("charge"));
        fields.object("patient").copy(details.putObject("patient"), "family", "given", "memberId");
        ArrayNode adjustments = details.putArray("adjustments");
        for (CheckFields adjustment : fields.objects("adjustments")) {
            adjustment.copy(adjustments.addObject(), "group", "reason").put("amount", adjustment.amount("amount"));
        }
        return fields.copySegments(details);
    }

    /** Parses the line's patient data. The result is empty if the line is erased. */
    public ObjectNode details() {
        return detail.map(text -> details(CheckFields.parse(text), kind))
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    public boolean isClaim() {
        return kind.equals(CLAIM);
    }

    /** Returns this line without its patient data. */
    public CheckLine erased() {
        return new CheckLine(position, kind, amount, reason, hash, Optional.empty());
    }

    /** Returns the fields that no erasure removes. */
    public ObjectNode permanentFields() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("kind", kind).put("amount", amount);
        return reason.isEmpty() ? json : json.put("reason", reason);
    }
}

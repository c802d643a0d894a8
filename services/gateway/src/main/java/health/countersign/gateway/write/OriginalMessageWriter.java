package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.MessageWarning;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Writes a message's entries together with its original. The bytes reach the card only if the server accepts every
 * entry, so they cannot bring erased data back. If one transaction cannot hold everything, the entries are written with
 * a placeholder, which receives the bytes afterward. A redelivery completes a placeholder that it finds.
 */
final class OriginalMessageWriter {
    /** Up to this size, the encoded message is stored within its resource, which needs no attachment storage. */
    private static final int MAX_INLINE_BYTES = 150_000;

    /** The encoded message must fit into one request to the FHIR server. */
    private static final int MAX_BYTES = 10_000_000;

    /** The codes with which the server can refuse the original, before it signs anything, but accept the entries. */
    private static final Set<String> ORIGINAL_REFUSALS = Set.of("forbidden", "entry-erased");

    private final FhirServer fhir;
    private final OriginalMessage message;
    private final OriginalLinker linker;
    private final ObjectNode placeholder;

    OriginalMessageWriter(FhirServer fhir, OriginalMessage message, UpdateBundleBuilder builder, String organization) {
        this.fhir = fhir;
        this.message = message;
        this.linker = new OriginalLinker(builder);
        this.placeholder = message.placeholder(organization, builder.patient());
    }

    Future<DeliveryResult> run() {
        if (!linker.changesAnything()) {
            return write(linker.withoutOriginal()).compose(this::completePlaceholder);
        }
        if (message.content().length() > MAX_INLINE_BYTES) {
            return writeInTwoSteps();
        }
        return fhir.write(UpdateBundleBuilder.bundle(
                        "transaction", linker.with(message.complete(placeholder), message.label())))
                .compose(result -> result.codes().contains(PatientDataWriter.TRANSACTION_DIVIDED)
                        ? writeInTwoSteps()
                        : omitRefusedOriginal(result));
    }

    private Future<DeliveryResult> writeInTwoSteps() {
        return write(linker.with(placeholder, message.label()))
                .compose(this::omitRefusedOriginal)
                .compose(this::completePlaceholder);
    }

    /** Delivers the entries alone if the server does not accept the original, which must not hold up clinical data. */
    private Future<DeliveryResult> omitRefusedOriginal(DeliveryResult result) {
        if (result.state() != MessageState.REFUSED || Collections.disjoint(result.codes(), ORIGINAL_REFUSALS)) {
            return Future.succeededFuture(result);
        }
        List<ObjectNode> entries = linker.withoutOriginal();
        long written = result.entries().stream()
                .filter(entry -> !entry.startsWith(UpdateBundleBuilder.path(placeholder)))
                .count();
        Future<DeliveryResult> alone = result.entries().isEmpty()
                ? write(entries)
                : Future.succeededFuture(
                        written == entries.size() ? DeliveryResult.delivered(result.entries()) : result);
        return alone.map(
                outcome -> outcome.state() == MessageState.DELIVERED ? warn(outcome, result.reason()) : outcome);
    }

    private Future<DeliveryResult> completePlaceholder(DeliveryResult entries) {
        if (entries.state() != MessageState.DELIVERED) {
            return Future.succeededFuture(entries);
        }
        return fhir.read(UpdateBundleBuilder.path(placeholder))
                .compose(found -> found.filter(
                                stored -> stored.path("status").asText().equals(OriginalMessage.PREPARATION))
                        .map(stored -> entries.then(() -> addBytes(stored)))
                        .orElseGet(() -> Future.succeededFuture(entries)));
    }

    private Future<DeliveryResult> addBytes(ObjectNode stored) {
        if (message.content().length() > MAX_BYTES) {
            return recordOmission(stored, "too-large: The message exceeds the limit of 10 MB.");
        }
        return write(List.of(message.complete(stored)))
                .compose(result ->
                        result.state() == MessageState.REFUSED || result.codes().contains("attachments-not-kept")
                                ? recordOmission(stored, result.reason())
                                : Future.succeededFuture(result));
    }

    /** Records in the placeholder why the bytes are missing, so that readers of the entries learn the reason. */
    private Future<DeliveryResult> recordOmission(ObjectNode stored, String reason) {
        ObjectNode next = stored.deepCopy().put("status", "not-done");
        next.putArray("note").addObject().put("text", reason);
        return write(List.of(next)).map(result -> warn(result.nonBlocking(), reason));
    }

    private static DeliveryResult warn(DeliveryResult result, String reason) {
        return result.withWarnings(
                List.of(MessageWarning.attention("The original message was not stored on the card. " + reason)));
    }

    private Future<DeliveryResult> write(List<ObjectNode> resources) {
        return PatientDataWriter.write(fhir, resources);
    }
}

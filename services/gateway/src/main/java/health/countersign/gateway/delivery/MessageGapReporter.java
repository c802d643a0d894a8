package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.DeliveryMode;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the organization's service which clinical entries of a message were not stored, so that the patient's
 * chart can say so. Call it on the event loop.
 */
record MessageGapReporter(MemberServiceConnection service) {
    private static final Logger LOG = LoggerFactory.getLogger(MessageGapReporter.class);
    private static final Set<String> ERASED_CODES = Set.of("patient-erased", "entry-erased");

    /**
     * Reports the gaps that a delivery attempt has left, and returns the result to record. If the service is
     * unavailable, the message waits, so that the next attempt repeats the report.
     */
    Future<DeliveryResult> report(MessageFormatHandler format, JournalEntry message, DeliveryResult result) {
        if (!format.importsClinicalData()
                || result.state() == MessageState.WAITING
                || DeliveryMode.of(message) == DeliveryMode.DUPLICATE) {
            return Future.succeededFuture(result);
        }
        SensitiveMessageDetails details = message.details().orElseThrow();
        List<MessageWarning> gaps = gaps(details, result);
        // A message that a user has resent may have gaps from an earlier attempt, which an empty report removes.
        if (gaps.isEmpty() && !details.wasResent()) {
            return Future.succeededFuture(result);
        }
        Buffer body = Buffer.buffer(request(format, message, result, gaps).toString());
        return service.post("/v1/message-gaps", "application/json", body, Map.of())
                .map(reply -> isFinal(message, reply.status()))
                .otherwise(false)
                .map(done -> done
                        ? result
                        : new DeliveryResult(
                                MessageState.WAITING,
                                "The organization's service is unavailable, so the patient's chart does not yet show"
                                        + " which entries of this message were not stored.",
                                result.entries(),
                                Set.of(),
                                true,
                                result.warnings()));
    }

    private static List<MessageWarning> gaps(SensitiveMessageDetails details, DeliveryResult result) {
        if (result.state() == MessageState.DELIVERED) {
            return Stream.concat(details.notStored().stream(), result.warnings().stream())
                    .filter(warning -> !warning.missingType().isEmpty())
                    .distinct()
                    .toList();
        }
        if (!Collections.disjoint(result.codes(), ERASED_CODES)) {
            return List.of();
        }
        String name = Stream.concat(
                        Stream.of(details.type()), details.numbers().stream().limit(1))
                .collect(Collectors.joining(" "));
        return List.of(MessageWarning.attention(
                "The message " + name + " has this patient's identifier, but was refused in whole or in part."));
    }

    private static ObjectNode request(
            MessageFormatHandler format, JournalEntry message, DeliveryResult result, List<MessageWarning> gaps) {
        SensitiveMessageDetails details = message.details().orElseThrow();
        ObjectNode request = FhirServer.JSON.createObjectNode().put("message", message.id());
        format.patientIdentifiers(details.numbers(), details.patients()).forEach(request.putArray("identifiers")::add);
        result.entries().stream()
                .map(entry -> entry.substring(entry.lastIndexOf('/') + 1))
                .distinct()
                .forEach(request.putArray("changes")::add);
        ArrayNode list = request.putArray("gaps");
        gaps.forEach(gap -> list.addObject().put("type", gap.missingType()).put("title", gap.text()));
        return request;
    }

    /** A report that the service refuses is not repeated, because it would block the patient's messages forever. */
    private static boolean isFinal(JournalEntry message, int status) {
        boolean isTransient = status >= 500 || status == 429;
        if (status != 204 && !isTransient) {
            LOG.atWarn()
                    .addKeyValue("messageId", message.id())
                    .addKeyValue("status", status)
                    .log("the service did not accept the report of entries that were not stored");
        }
        return !isTransient;
    }
}

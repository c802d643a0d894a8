package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Gets the clinical warnings that a message's entries have now. It sends the token of the user who reads the message's
 * status, so the service applies that user's access and records the read. Use it only on the event loop.
 */
public record ClinicalWarningClient(MemberServiceConnection service) {
    /**
     * Returns the warnings that replace a message's {@link ClinicalWarningNote notes}. Without a note, nothing is
     * asked. The future does not fail: if the service gives no result, a warning says so.
     */
    public Future<List<MessageWarning>> current(RoutingContext context, SensitiveMessageDetails message) {
        boolean hadWarning = message.warnings().contains(ClinicalWarningNote.WARNING.text());
        if (!hadWarning && !message.warnings().contains(ClinicalWarningNote.NOTICE.text())) {
            return Future.succeededFuture(List.of());
        }
        ObjectNode request = FhirServer.JSON.createObjectNode();
        ArrayNode entries = request.putArray("entries");
        message.entries().stream()
                .map(version -> version.replaceFirst("/_history/.*", ""))
                .distinct()
                .forEach(entries::add);
        return service.postAsUser("/v1/message-warnings", MessageReadAuditor.userHeaders(context), request)
                .map(reply -> reply.status() == 200
                        ? describe(reply.body(), hadWarning)
                        : unavailable(hadWarning, "returned HTTP " + reply.status()))
                .otherwise(failure -> unavailable(hadWarning, "is unavailable"));
    }

    private static List<MessageWarning> describe(JsonNode response, boolean hadWarning) {
        List<MessageWarning> warnings = new ArrayList<>();
        for (JsonNode entry : response.path("entries")) {
            for (JsonNode warning : entry.path("warnings")) {
                String kind = warning.path("kind").asText();
                boolean isUrgent = !warning.path("level").asText().equals("info");
                String text = "%s: %s (%s)"
                        .formatted(
                                kind,
                                warning.path("detail").asText(),
                                entry.path("entry").asText());
                warnings.add(warning(ClinicalWarningNote.needsAttention(kind, isUrgent), text));
            }
        }
        if (hadWarning ? warnings.stream().noneMatch(MessageWarning::needsAttention) : warnings.isEmpty()) {
            warnings.add(warning(
                    hadWarning,
                    subject(hadWarning) + " at delivery, but a check does not find it now. The order or the record has"
                            + " changed, too much time has passed, or the evidence is no longer available to you."));
        }
        return warnings;
    }

    private static List<MessageWarning> unavailable(boolean hadWarning, String cause) {
        return List.of(warning(
                hadWarning,
                "%s at delivery. It cannot be shown, because the organization's service %s. Try again, or open the"
                                .formatted(subject(hadWarning), cause)
                        + " patient's record."));
    }

    private static String subject(boolean hadWarning) {
        return "An order or a vital sign had a " + (hadWarning ? "warning" : "notice");
    }

    private static MessageWarning warning(boolean needsAttention, String text) {
        return new MessageWarning(needsAttention, "", ClinicalWarningNote.PREFIX + text);
    }
}

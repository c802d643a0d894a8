package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records reads of stored messages in the audit log of the organization's service. Send the response only after the
 * returned future succeeds. If the read cannot be recorded, it is denied. Call this class on the event loop.
 */
public record MessageReadAuditor(MemberServiceConnection service, MessageReceiver receiver) {
    private static final String PATIENTS = "patients";

    /** Records that the request's user reads the given content of a stored message. */
    public Future<Void> recordMessage(RoutingContext context, JournalEntry message, Buffer content) {
        Optional<MessageFormatHandler> format = receiver.format(message.format());
        // A format that is no longer in the settings may have been a feed.
        ObjectNode read = request(
                message.id(), format.map(MessageFormatHandler::isOutbound).orElse(true));
        message.details().ifPresent(details -> addChanges(read, details));
        if (format.isEmpty()) {
            message.details().ifPresent(details -> addIdentifiers(read, details.patients()));
            return record(context, read, Future.succeededFuture());
        }
        return record(context, read, addPatients(read, format.get(), message, content));
    }

    /**
     * Finds the patients that a stored message is about, and records that the request's user learns of them.
     *
     * @return the message's patient {@code identifiers}, and the ids of the {@code patients} that it matches by other
     *     means
     */
    public Future<ObjectNode> recordMatches(RoutingContext context, JournalEntry message, Buffer content) {
        ObjectNode read = request("status", false);
        return receiver.format(message.format())
                .map(format -> addPatients(read, format, message, content))
                .orElseGet(Future::succeededFuture)
                .recover(failure -> Future.failedFuture(
                        failure instanceof UnavailableException
                                ? Problems.unavailable("The patients could not be looked up. " + failure.getMessage())
                                : failure))
                .compose(v -> record(context, read, Future.succeededFuture()))
                .map(v -> read.retain("identifiers", PATIENTS));
    }

    /**
     * Records that the request's user reads the status reports of stored messages. The future does not fail, because
     * operators need the reports most when the organization's service is unavailable.
     *
     * @return whether the reports may include patient data
     */
    public Future<Boolean> recordReports(RoutingContext context, List<JournalEntry> messages) {
        if (messages.stream().allMatch(message -> message.details().isEmpty())) {
            return Future.succeededFuture(true);
        }
        ObjectNode read = request("status", false);
        for (JournalEntry message : messages) {
            message.details().ifPresent(details -> {
                addChanges(read, details);
                addIdentifiers(
                        read,
                        receiver.format(message.format())
                                .map(format -> format.patientIdentifiers(details.numbers(), details.patients()))
                                .orElse(details.patients()));
            });
        }
        return post(context, read).map(true).otherwise(false);
    }

    /**
     * Records that the request's user reads an X12 file that the gateway has built from cards.
     *
     * @param kind the kind of file, in lowercase letters, such as {@code remittance}
     * @param patients the ids of the Patients in the file; nothing is recorded if there are none
     */
    public Future<Void> recordDisclosure(RoutingContext context, String kind, List<String> patients) {
        ObjectNode read = request(kind, false);
        patients.forEach(read.withArrayProperty(PATIENTS)::add);
        return patients.isEmpty() ? Future.succeededFuture() : record(context, read, Future.succeededFuture());
    }

    private static ObjectNode request(String message, boolean outbound) {
        ObjectNode read =
                FhirServer.JSON.createObjectNode().put("message", message).put("outbound", outbound);
        List.of("identifiers", PATIENTS, "changes").forEach(read::putArray);
        return read;
    }

    private static void addChanges(ObjectNode read, SensitiveMessageDetails details) {
        details.changes().forEach(read.withArrayProperty("changes")::add);
    }

    private static void addIdentifiers(ObjectNode read, List<String> identifiers) {
        identifiers.forEach(read.withArrayProperty("identifiers")::add);
    }

    /** Parses the content again, because the original of a corrected message can be about another patient. */
    private Future<Void> addPatients(
            ObjectNode read, MessageFormatHandler format, JournalEntry stored, Buffer content) {
        return receiver.reread(format, stored, content).compose(messages -> {
            messages.forEach(
                    message -> addIdentifiers(read, format.patientIdentifiers(message.numbers(), message.patients())));
            return messages.size() == 1 && messages.get(0).rejection().isEmpty()
                    ? format.matchPatients(content, service.fhir())
                            .onSuccess(ids -> ids.forEach(read.withArrayProperty(PATIENTS)::add))
                            .mapEmpty()
                    : Future.succeededFuture();
        });
    }

    private Future<Void> record(RoutingContext context, ObjectNode read, Future<Void> prepared) {
        return prepared.compose(v -> post(context, read))
                .recover(failure -> Future.failedFuture(
                        failure instanceof UnavailableException
                                ? Problems.unavailable(
                                        "The read could not be recorded in the audit log. " + failure.getMessage())
                                : failure));
    }

    /**
     * Returns the keys by which the journal finds the X12 messages of the patients with an identifier, and records the
     * user's search. Returns empty if the service is unavailable.
     */
    public Future<Optional<List<String>>> recordSearch(RoutingContext context, String identifier) {
        ObjectNode request = FhirServer.JSON.createObjectNode().put("identifier", identifier);
        return service.postAsUser("/v1/message-search-keys", userHeaders(context), request)
                .map(reply -> Optional.of(reply.body()
                                .path("keys")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList())
                        .filter(keys -> reply.status() == 200))
                .otherwise(Optional.empty());
    }

    private Future<Void> post(RoutingContext context, ObjectNode read) {
        return service.postAsUser("/v1/message-reads", userHeaders(context), read)
                .compose(MessageReadAuditor::requireRecorded);
    }

    /** Returns the headers with which the service sees the request's user and purpose. */
    static Map<String, String> userHeaders(RoutingContext context) {
        Map<String, String> headers =
                new HashMap<>(Map.of("authorization", context.request().getHeader("authorization")));
        PurposeOfUseParser.of(context.request())
                .map(PurposeOfUseParser::toHeader)
                .ifPresent(purpose -> headers.put("x-purpose-of-use", purpose));
        return headers;
    }

    private static Future<Void> requireRecorded(MemberServiceConnection.Reply reply) {
        return switch (reply.status()) {
            case 204 -> Future.succeededFuture();
            case 403 ->
                Future.failedFuture(
                        Problems.forbidden(reply.body().path("detail").asText()));
            default ->
                Future.failedFuture(
                        new UnavailableException("The organization's service returned HTTP " + reply.status() + "."));
        };
    }
}

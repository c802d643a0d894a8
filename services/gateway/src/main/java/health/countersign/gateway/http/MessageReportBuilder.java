package health.countersign.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.ClinicalWarningClient;
import health.countersign.gateway.delivery.ClinicalWarningNote;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageWarning;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * Builds the JSON status reports that the gateway's API returns for stored HL7 v2 and X12 messages.
 *
 * @param withPatientData whether the reports include the fields that can name a patient or an entry
 */
record MessageReportBuilder(Journal journal, MemberServiceConnection service, boolean withPatientData) {
    private static final List<String> PATIENT_DATA =
            List.of("numbers", "patients", "reason", "entries", "warnings", "attention");
    private static final int MAX_CHANGES = 100;

    Future<ObjectNode> of(JournalEntry message) {
        ObjectNode report = FhirServer.JSON
                .createObjectNode()
                .put("id", message.id())
                .put("place", message.position())
                .put("format", message.format())
                .put("state", message.state().wire())
                .put("received", message.received().toString())
                .put("changed", message.changed().toString())
                .put("tries", message.tries())
                .put("erased", message.details().isEmpty());
        message.details().ifPresent(details -> report.setAll((ObjectNode) FhirServer.JSON.valueToTree(details)));
        // Omit the error codes from the report, because the text that explains the failed delivery already includes
        // them. Likewise, the warnings include those about entries that were not stored.
        report.remove(List.of("codes", "notStored"));
        if (message.isAssignable()) {
            report.put("assignable", true);
        }
        if (!withPatientData) {
            report.path("history").forEach(step -> ((ObjectNode) step).remove("patient"));
            report.remove(PATIENT_DATA)
                    .put(
                            "withheld",
                            "Patient data is omitted, because the read could not be recorded in the audit log.");
        }
        return journal.findBlocker(message)
                .onSuccess(earlier -> earlier.ifPresent(other -> report.put("heldBackBy", other.id())))
                .compose(earlier -> journal.needsReview(message))
                .map(needsReview -> needsReview ? report.put("needsReview", true) : report);
    }

    /** Returns the report of one message, with the clinical warnings that the request's user gets for it now. */
    Future<ObjectNode> withClinicalWarnings(RoutingContext context, JournalEntry message) {
        if (!withPatientData || message.details().isEmpty()) {
            return of(message);
        }
        return new ClinicalWarningClient(service)
                .current(context, message.details().orElseThrow())
                .compose(warnings -> of(message).map(report -> replaceNotes(report, warnings)));
    }

    private static ObjectNode replaceNotes(ObjectNode report, List<MessageWarning> warnings) {
        ObjectNode copy = withoutClinicalWarnings(report);
        for (MessageWarning warning : warnings) {
            copy.withArrayProperty("warnings").add(warning.text());
            if (warning.needsAttention()) {
                copy.withArrayProperty("attention").add(warning.text());
            }
        }
        return copy;
    }

    /** Returns a copy of a report without the notes about clinical warnings, which depend on the patient's record. */
    static ObjectNode withoutClinicalWarnings(ObjectNode report) {
        ObjectNode copy = report.deepCopy();
        for (String field : List.of("warnings", "attention")) {
            List<JsonNode> others = copy.path(field)
                    .valueStream()
                    .filter(text -> !text.asText().startsWith(ClinicalWarningNote.PREFIX))
                    .toList();
            copy.remove(field);
            others.forEach(text -> copy.withArrayProperty(field).add(text));
        }
        return copy;
    }

    Future<ObjectNode> of(List<JournalEntry> messages) {
        List<Future<ObjectNode>> reports = messages.stream().map(this::of).toList();
        return Future.all(reports).map(all -> {
            ObjectNode body = FhirServer.JSON.createObjectNode();
            body.putArray("messages")
                    .addAll(reports.stream().map(Future::result).toList());
            return body;
        });
    }

    /**
     * Returns a report with the status of each message and of each resulting change. If a change's status cannot be
     * fetched, the report omits that change.
     */
    Future<ObjectNode> withChanges(List<JournalEntry> messages, boolean all) {
        List<String> changes = messages.stream()
                .flatMap(message -> message.details().stream())
                .flatMap(details -> details.changes().stream())
                .distinct()
                .toList();
        List<Future<ObjectNode>> traces = changes.stream()
                .limit(withPatientData ? MAX_CHANGES : 0)
                .map(service::trace)
                .toList();
        return Future.join(traces)
                .transform(joined -> of(messages).map(body -> {
                    ArrayNode list = body.putArray("changes");
                    traces.stream()
                            .filter(Future::succeeded)
                            .forEach(trace -> trace.result().path("changes").forEach(list::add));
                    return body.put("complete", all && list.size() >= changes.size());
                }));
    }
}

package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.link.DuplicatePatientWarningPolicy;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds a possible-duplicate warning to the response for each newly created Patient that resembles an existing one.
 * {@link DuplicatePatientWarningPolicy} decides when a warning is needed.
 */
final class DuplicatePatientWarningWriter {
    private static final Pattern PATIENT_URL = Pattern.compile(".*/Patient/([^/]+)");

    private DuplicatePatientWarningWriter() {}

    /**
     * Adds a possible-duplicate warning to {@code response.outcome} of each entry that created a Patient similar to an
     * existing one. The entries are changed in place.
     */
    static Future<Void> add(StoreExecutor store, Caller caller, Collection<ObjectNode> entries) {
        List<ObjectNode> created = entries.stream()
                .filter(entry -> createdPatient(entry).isPresent())
                .toList();
        if (created.isEmpty() || !DuplicatePatientWarningPolicy.isVisibleTo(caller)) {
            return Future.succeededFuture();
        }
        return store.read(session -> created.stream()
                        .filter(entry -> hasPossibleDuplicate(session, entry))
                        .toList())
                .onSuccess(duplicates -> duplicates.forEach(DuplicatePatientWarningWriter::addIssue))
                .mapEmpty();
    }

    /**
     * Builds the HTTP response to a request for a single resource. A warning about a possible duplicate Patient goes
     * into a header, because the body already holds the resource.
     *
     * @param outcomeWanted whether the client sent {@code Prefer: return=OperationOutcome}
     */
    static ApiResponse single(ObjectNode entry, boolean minimal, boolean outcomeWanted) {
        if (!hasIssue(entry)) {
            return FhirResponseBuilder.single(entry, minimal);
        }
        ObjectNode response = outcomeWanted ? entry.deepCopy().without("resource") : entry;
        return FhirResponseBuilder.single(response, minimal).with("warning", DuplicatePatientWarningPolicy.HEADER);
    }

    private static Optional<String> createdPatient(JsonNode entry) {
        Matcher url = PATIENT_URL.matcher(entry.path("fullUrl").asText());
        return entry.at("/response/status").asText().startsWith("201") && url.matches()
                ? Optional.of(url.group(1))
                : Optional.empty();
    }

    private static boolean hasPossibleDuplicate(SqlSession session, JsonNode entry) {
        return createdPatient(entry)
                .flatMap(id -> new ResourceRepository(session).find("Patient", id))
                .map(CurrentResourceVersion::card)
                .filter(new DuplicatePatientWarningPolicy(session)::appliesTo)
                .isPresent();
    }

    /**
     * Adds a warning about a possible duplicate Patient to a response entry, unless the entry already has one. The
     * entry can already have one because identical entries of a Bundle share one response entry.
     */
    private static void addIssue(ObjectNode entry) {
        if (hasIssue(entry)) {
            return;
        }
        OperationOutcomeFormatter.addWarning(
                entry,
                new OperationOutcomeIssue(
                        "duplicate",
                        DuplicatePatientWarningPolicy.CODE,
                        DuplicatePatientWarningPolicy.MESSAGE,
                        Optional.empty()));
    }

    private static boolean hasIssue(JsonNode entry) {
        return entry.at("/response/outcome/issue")
                .valueStream()
                .anyMatch(issue ->
                        issue.at("/details/coding/0/code").asText().equals(DuplicatePatientWarningPolicy.CODE));
    }
}

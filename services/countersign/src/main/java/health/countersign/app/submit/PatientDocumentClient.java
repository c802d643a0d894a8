package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.records.FileFormat;
import health.countersign.app.submit.EntryResult.State;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds a patient and files documents for that patient, through the FHIR API of one organization. If the service
 * rejects a request, the future fails with {@link CommandFailure}.
 *
 * @param retry its timeout limits the wait for the outcome of each document
 * @param writeQuery the query string for writes, including the question mark
 */
public record PatientDocumentClient(RestClient service, Retry retry, String writeQuery) {
    /** Larger files are uploaded as a Binary. Smaller ones fit into a change, even if attachments are unavailable. */
    private static final int MAX_INLINE_BYTES = 256 * 1024;

    private static final int MAX_REQUEST_SECONDS = 20;

    /**
     * The outcome of filing one document.
     *
     * @param detail the reference to the DocumentReference, the id of the pending change, or the reason for a refusal
     */
    public record Outcome(State state, String detail) {}

    /** Returns the id of the Patient that has the given id. */
    public Future<String> findPatientById(String id) {
        return findPatient("_id=" + searchValue(id));
    }

    /** Returns the id of a Patient with the given identifier. Fails unless exactly one person has the identifier. */
    public Future<String> findPatientByIdentifier(String system, String value) {
        return findPatient("identifier=" + token(system, value));
    }

    private Future<String> findPatient(String criterion) {
        return search("/fhir/Patient?_count=1000&" + criterion).compose(result -> {
            List<String> matches = ids(result);
            if (matches.isEmpty()) {
                throw CommandFailure.no("no patient that this organization can read matches --patient;"
                        + " check the value, or submit the Patient first");
            }
            return matches.size() == 1 ? Future.succeededFuture(matches.get(0)) : requireOnePerson(matches);
        });
    }

    /** Several Patients are one person if they are on one card, or on linked cards that do not contradict. */
    private Future<String> requireOnePerson(List<String> matches) {
        return search("/fhir/Patient/" + matches.get(0) + "/$everything?_type=Patient&_count=1000")
                .map(person -> {
                    boolean contradictory = resources(person, "OperationOutcome").stream()
                            .anyMatch(outcome -> outcome.encode().contains("\"link-contradictory\""));
                    if (contradictory || !ids(person).containsAll(matches)) {
                        throw CommandFailure.no("--patient matches different people; pass one of these Patient IDs: "
                                + matches.stream().limit(10).collect(Collectors.joining(", ")));
                    }
                    return matches.get(0);
                });
    }

    /** Files a document, unless the patient already has one with the same content. */
    public Future<Outcome> file(PatientDocument document) {
        String identifier =
                token(PatientDocument.IDENTIFIER_SYSTEM, document.digest().hex());
        return search("/fhir/DocumentReference?_elements=status&patient=%s&identifier=%s"
                        .formatted(document.patient(), identifier))
                .compose(result -> resources(result, "DocumentReference").stream()
                        .findFirst()
                        .map(stored -> Future.succeededFuture(existing(stored)))
                        .orElseGet(() -> upload(document).compose(url -> write(document.bundle(url)))));
    }

    private static Outcome existing(JsonObject stored) {
        String reference = "DocumentReference/" + stored.getString("id");
        return "entered-in-error".equals(stored.getString("status"))
                ? new Outcome(
                        State.REFUSED,
                        "the file was filed as " + reference + " and then marked as entered in error;"
                                + " to restore it, set the status of that resource to current")
                : new Outcome(State.EXISTING, reference);
    }

    private Future<Optional<String>> upload(PatientDocument document) {
        if (document.content().length() <= MAX_INLINE_BYTES) {
            return Future.succeededFuture(Optional.empty());
        }
        // The server parses a JSON upload, within a smaller size limit. The attachment still states the real type.
        FileFormat format = document.format().mediaType().contains("json") ? FileFormat.UNKNOWN : document.format();
        return service.post("/fhir/Binary", document.content(), Map.of("content-type", format.mediaType()))
                .map(response -> Optional.of("Binary/" + body(response).getString("id")));
    }

    private Future<Outcome> write(JsonObject bundle) {
        long wait = Math.min(MAX_REQUEST_SECONDS, retry.patience().toSeconds());
        Map<String, String> headers = Map.of("prefer", "wait=%d, return=minimal".formatted(wait));
        return retry.send(
                        () -> service.post("/fhir" + writeQuery, bundle.toBuffer(), headers),
                        response -> response.isSuccess() && entry(response).isPending()
                                ? Optional.of(Duration.ZERO)
                                : response.pause())
                .map(response -> outcome(entry(response)));
    }

    private static Outcome outcome(BundleEntryResponse entry) {
        String detail = entry.change().isEmpty() ? entry.reason() : "change " + entry.change();
        String warning = entry.labelWarning().map(text -> ". " + text).orElse("");
        return new Outcome(entry.state(), entry.name().orElse(detail) + warning);
    }

    private static BundleEntryResponse entry(Response response) {
        return new BundleEntryResponse(body(response).getJsonArray("entry").getJsonObject(0));
    }

    private Future<JsonObject> search(String path) {
        return service.get(path).map(PatientDocumentClient::body);
    }

    private static JsonObject body(Response response) {
        if (response.isSuccess()) {
            return response.json();
        }
        JsonObject outcome = response.problem().json();
        String reason = new BundleEntryResponse(JsonObject.of("response", JsonObject.of("outcome", outcome))).reason();
        throw CommandFailure.no(reason.isEmpty() ? response.problem().toString() : response.status() + " " + reason);
    }

    private static List<String> ids(JsonObject bundle) {
        return resources(bundle, "Patient").stream()
                .map(patient -> patient.getString("id"))
                .sorted()
                .toList();
    }

    private static List<JsonObject> resources(JsonObject bundle, String type) {
        return bundle.getJsonArray("entry", new JsonArray()).stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                .filter(resource -> type.equals(resource.getString("resourceType")))
                .toList();
    }

    private static String token(String system, String value) {
        return searchValue(system) + "%7C" + searchValue(value);
    }

    /** Escapes the separators of FHIR search (R4, 3.1.1.4.19). An unescaped comma would match a second value. */
    private static String searchValue(String text) {
        return URLEncoder.encode(text.replaceAll("[\\\\,$|]", "\\\\$0"), UTF_8);
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.claim.ClaimIndex;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Looks up the payers' responses on the FHIR server. A report always has whole checks, because posting programs
 * match a check with a deposit, and accept its number only once. Call it on the event loop.
 */
record PayerReportLoader(FhirServer fhir) {
    private static final int VALUES_PER_SEARCH = 100;

    /** Returns the responses to the claims of a submitted file. */
    Future<PayerReport> forFile(ClaimFileSubmissionReport report) {
        List<String> ids = report.claims().stream()
                .filter(ClaimFileSubmissionReport.ClaimStatus::isClaim)
                .map(status -> status.claim().id().toString())
                .toList();
        return search("Claim", "_id", ids).compose(this::about);
    }

    /** Returns the responses to the claims that have an identifier, such as a claim number (CLM01). */
    Future<PayerReport> forNumber(String number) {
        return search("Claim", "identifier", List.of(number)).compose(this::about);
    }

    /** Returns the responses that the organization's service received at or after the given time. */
    Future<PayerReport> since(Instant since) {
        return searchResponses("_lastUpdated", List.of("ge" + since)).compose(this::about);
    }

    private Future<PayerReport> about(List<ObjectNode> claimsOrResponses) {
        Set<JsonNode> ids = claimsOrResponses.stream()
                .map(resource -> resource.path("id"))
                .collect(Collectors.toCollection(HashSet::new));
        // The sorted map gives a check the same 835, whichever of its claims was requested.
        Map<String, PayerReport> byPatient = new TreeMap<>();
        return loadPatients(claimsOrResponses, byPatient).compose(known -> {
            List<InsurerPaymentDecision> requested = known.about(ids).payments();
            Set<List<Object>> transfers =
                    requested.stream().map(InsurerPaymentDecision::transferKey).collect(Collectors.toSet());
            List<String> checks = requested.stream()
                    .flatMap(payment -> payment.checkNumber().stream())
                    .distinct()
                    .toList();
            return searchResponses("payment-identifier", checks)
                    .compose(responses -> loadPatients(responses, byPatient))
                    .map(all -> {
                        all.payments().stream()
                                .filter(payment -> transfers.contains(payment.transferKey()))
                                .forEach(payment -> ids.add(payment.response().path("id")));
                        return all.about(ids).withCheckNotices();
                    });
        });
    }

    /** Adds the reports of the resources' patients to the map, and returns all reports in the map as one. */
    private Future<PayerReport> loadPatients(List<ObjectNode> resources, Map<String, PayerReport> byPatient) {
        List<String> missing = resources.stream()
                .map(resource -> resource.at("/patient/reference").asText())
                .filter(reference -> reference.matches("Patient/[A-Za-z0-9.-]+") && !byPatient.containsKey(reference))
                .distinct()
                .toList();
        return SequentialFutures.each(
                        missing, reference -> loadPatient(reference).map(report -> byPatient.put(reference, report)))
                .map(loaded -> PayerReport.merge(byPatient.values()));
    }

    private Future<PayerReport> loadPatient(String reference) {
        return PatientClaimHistory.of(reference, fhir)
                .compose(history -> fhir.read(reference)
                        .map(patient -> PayerReport.of(patient.orElseGet(FhirServer.JSON::createObjectNode), history)));
    }

    private Future<List<ObjectNode>> searchResponses(String parameter, List<String> values) {
        return SequentialFutures.map(ClaimIndex.RESPONSE_TYPES, type -> search(type, parameter, values))
                .map(PayerReportLoader::flatten);
    }

    private Future<List<ObjectNode>> search(String type, String parameter, List<String> values) {
        List<String> escaped = values.stream().map(FhirSearchEncoder::escape).toList();
        List<String> chunks = IntStream.iterate(0, from -> from < values.size(), from -> from + VALUES_PER_SEARCH)
                .mapToObj(from ->
                        String.join(",", escaped.subList(from, Math.min(values.size(), from + VALUES_PER_SEARCH))))
                .toList();
        return SequentialFutures.map(chunks, chunk -> fhir.search(type, Map.of(parameter, chunk)))
                .map(PayerReportLoader::flatten);
    }

    private static List<ObjectNode> flatten(List<List<ObjectNode>> pages) {
        return pages.stream().flatMap(List::stream).toList();
    }
}

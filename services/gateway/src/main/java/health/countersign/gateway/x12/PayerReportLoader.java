package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Participant;
import health.countersign.fhir.value.FhirReference;
import health.countersign.gateway.delivery.CheckClient;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.LoadCoalescer;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks up the payers' checks and responses at the organization's service. A report always has whole checks, because
 * posting programs match a check with a deposit, and accept its number only once. Use a new instance for each report,
 * and call it on the event loop.
 */
final class PayerReportLoader {
    private final Participant self;
    private final X12Settings settings;
    private final FhirServer fhir;
    private final ChunkedSearch search;
    private final CheckClient client;
    private final LoadCoalescer<PayerDecisions> patients;
    private final boolean allowsIncomplete;

    /** The sorted map gives a check the same 835, whichever of its claims was requested. */
    private final Map<String, PayerDecisions> byPatient = new TreeMap<>();

    private final Map<String, JsonNode> checks = new LinkedHashMap<>();

    /** The ids of the responses that are lines of the {@link #checks}. */
    private final Set<String> stored = new HashSet<>();

    /**
     * Creates a loader.
     *
     * @param patients shares the loads of patients with the other reports
     * @param allowsIncomplete whether to report responses even if their stored check has not arrived
     */
    PayerReportLoader(
            Participant self,
            X12Settings settings,
            FhirServer fhir,
            CheckClient client,
            LoadCoalescer<PayerDecisions> patients,
            boolean allowsIncomplete) {
        this.self = self;
        this.settings = settings;
        this.allowsIncomplete = allowsIncomplete;
        this.fhir = fhir;
        this.search = new ChunkedSearch(fhir);
        this.client = client;
        this.patients = patients;
    }

    /** Returns the responses to the claims of a submitted file. */
    Future<PayerReport> forFile(ClaimFileSubmissionReport report) {
        List<String> ids = report.claims().stream()
                .filter(ClaimFileSubmissionReport.ClaimStatus::isClaim)
                .map(status -> status.claim().id().toString())
                .toList();
        return search.find("Claim", "_id", ids).compose(claims -> about(claims, Instant.MIN));
    }

    /** Returns the checks with a number, and the responses to the claims that have it as an identifier. */
    Future<PayerReport> forNumber(String number) {
        return loadChecks("number", number)
                .compose(loaded -> search.find("Claim", "identifier", List.of(number)))
                .compose(claims -> search.findResponses("payment-identifier", List.of(number))
                        .map(responses -> concat(claims, responses)))
                .compose(found -> about(found, Instant.MIN));
    }

    /**
     * Returns the checks and responses that the organization's service received at or after the given time. A stored
     * check is not repeated when one of its responses arrives later.
     */
    Future<PayerReport> since(Instant since) {
        return loadChecks("since", since.toString())
                .compose(loaded -> SequentialFutures.map(
                        ClaimIndex.RESPONSE_TYPES,
                        type -> fhir.search(
                                type, Map.of("_lastUpdated", "ge" + since), PayerReportLoader::idAndPatient)))
                .compose(byType -> about(byType.stream().flatMap(List::stream).toList(), since));
    }

    private static ObjectNode idAndPatient(ObjectNode response) {
        return FhirServer.JSON
                .createObjectNode()
                .setAll(Map.of("id", response.path("id"), "patient", response.path("patient")));
    }

    /** Returns the checks of the responses with the given ids, whenever they have arrived. */
    Future<PayerReport> forResponses(List<String> ids) {
        return search.findResponses("_id", ids).compose(responses -> about(responses, Instant.MIN));
    }

    private Future<PayerReport> about(List<ObjectNode> claimsOrResponses, Instant since) {
        Set<String> ids = claimsOrResponses.stream()
                .map(resource -> resource.path("id").asText())
                .collect(Collectors.toSet());
        return loadPatients(claimsOrResponses)
                .map(known -> known.about(ids, since))
                .compose(requested -> SequentialFutures.each(requested.payments(), this::loadCheckOf)
                        .compose(loaded -> complete(requested, since)));
    }

    private Future<Void> loadCheckOf(InsurerPaymentDecision payment) {
        return payment.checkNumber().isPresent()
                        && !stored.contains(payment.responseId())
                        && FhirReference.isUuid(payment.responseId())
                ? loadChecks("response", payment.responseId())
                : Future.succeededFuture();
    }

    private Future<Void> loadChecks(String parameter, String value) {
        return client.search(parameter, value).map(found -> {
            found.forEach(check -> checks.put(check.path("id").asText(), check));
            found.stream().flatMap(CheckTransfer::responseIds).forEach(stored::add);
            return null;
        });
    }

    /** Loads the other claims of the requested payments' checks, and builds the report. */
    private Future<PayerReport> complete(PayerDecisions requested, Instant since) {
        List<JsonNode> reported = checks.values().stream()
                .filter(new HostedSiteFilter(self)::allowsCheck)
                .filter(check -> !CheckTransfer.received(check).isBefore(since))
                .toList();
        List<String> numbers = requested
                .outside(stored)
                .filter(payment -> allowsIncomplete || !payment.needsStoredCheck())
                .flatMap(payment -> payment.checkNumber().stream())
                .distinct()
                .toList();
        return resourcesOfLines(reported)
                .compose(ofLines -> search.findResponses("payment-identifier", numbers)
                        .compose(others -> loadPatients(concat(ofLines, others)))
                        .map(all -> all.report(
                                requested,
                                reported,
                                stored,
                                ofLines.stream().map(PayerReport::patientOf).toList(),
                                allowsIncomplete)))
                .map(report -> report.withCutNotices(self.member().value(), settings));
    }

    /** Returns the responses of the matched lines, and the claims of the assigned lines. */
    private Future<List<ObjectNode>> resourcesOfLines(List<JsonNode> reported) {
        return search.find("ClaimResponse", "_id", lineValues(reported, "matched", "/response"))
                .compose(responses -> search.find("Claim", "_id", lineValues(reported, "assigned", "/assignment/claim"))
                        .map(claims -> concat(responses, claims)));
    }

    private static List<String> lineValues(List<JsonNode> reported, String status, String pointer) {
        return reported.stream()
                .flatMap(check -> CheckTransfer.lines(check, status))
                .map(line -> line.at(pointer).asText().replace("Claim/", ""))
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    /** Loads the decisions of the resources' patients, and returns those of all patients that have been loaded. */
    private Future<PayerDecisions> loadPatients(List<ObjectNode> resources) {
        List<String> missing = resources.stream()
                .map(resource -> resource.at("/patient/reference").asText())
                .filter(reference -> reference.matches("Patient/[A-Za-z0-9.-]+") && !byPatient.containsKey(reference))
                .distinct()
                .toList();
        return SequentialFutures.each(missing, this::loadPatient).map(done -> PayerDecisions.merge(byPatient.values()));
    }

    private Future<?> loadPatient(String reference) {
        return patients.load(reference, () -> loadDecisions(reference))
                .map(decisions -> byPatient.put(reference, decisions));
    }

    private Future<PayerDecisions> loadDecisions(String reference) {
        return new VersionedHistoryLoader(fhir)
                .load(reference)
                .compose(history -> fhir.read(reference)
                        .map(patient ->
                                PayerDecisions.of(patient.orElseGet(FhirServer.JSON::createObjectNode), history)))
                .map(new HostedSiteFilter(self)::apply);
    }

    private static List<ObjectNode> concat(List<ObjectNode> first, List<ObjectNode> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.DeliveryMode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Accepts X12 claim files and looks up the insurers' claim responses. The HTTP API and the watched claims folder both
 * use it. Call it on the event loop.
 */
public record ClaimIntake(
        Vertx vertx, OrganizationId self, X12Settings settings, Journal journal, FhirServer fhir, InstantSource clock) {
    private static final long POLL_MILLIS = 100;
    private static final int IDS_PER_SEARCH = 100;

    /**
     * Stores the claims of an X12 file and returns their status. Before returning, it waits until the gateway has tried
     * to deliver each claim, but no longer than {@code wait}.
     *
     * @param sender the user who sent the file; empty for a file from the watched folder
     */
    Future<ClaimFileSubmissionReport> submit(Buffer sent, Duration wait, Optional<String> sender) {
        Instant until = clock.instant().plus(wait);
        return vertx.executeBlocking(() -> ClaimFile.read(sent, settings), false)
                .compose(file -> journal.store(X12ClaimHandler.NAME, file.messages(), sender, DeliveryMode.NORMAL)
                        .compose(stored -> SequentialFutures.map(stored, message -> awaitAttempt(message, until)))
                        .map(messages -> new ClaimFileSubmissionReport(file, messages, settings.timeZone())));
    }

    private Future<JournalEntry> awaitAttempt(JournalEntry message, Instant until) {
        return journal.find(message.id())
                .map(Optional::orElseThrow)
                .compose(current -> current.state() == MessageState.QUEUED
                                && clock.instant().isBefore(until)
                        ? vertx.timer(POLL_MILLIS).compose(later -> awaitAttempt(message, until))
                        : Future.succeededFuture(current));
    }

    /** Returns the insurers' payment decisions for the claims in a submitted X12 file. */
    Future<List<InsurerPaymentDecision>> paymentsFor(ClaimFileSubmissionReport report) {
        List<String> ids = report.claims().stream()
                .filter(ClaimFileSubmissionReport.ClaimStatus::isClaim)
                .map(claimStatus -> claimStatus.claim().id().toString())
                .toList();
        List<String> chunks = IntStream.iterate(0, from -> from < ids.size(), from -> from + IDS_PER_SEARCH)
                .mapToObj(from -> String.join(",", ids.subList(from, Math.min(ids.size(), from + IDS_PER_SEARCH))))
                .toList();
        return SequentialFutures.map(chunks, chunk -> fhir.search("Claim", Map.of("_id", chunk)))
                .compose(this::paymentsFor);
    }

    /**
     * Returns the payments for the claims that match the given number. The number is either a claim number (CLM01) or
     * the interchange control number of the file that contained the claims.
     */
    Future<List<InsurerPaymentDecision>> paymentsFor(String number) {
        return fhir.search("Claim", Map.of("identifier", FhirSearchEncoder.escape(number)))
                .compose(claims -> paymentsFor(List.of(claims)));
    }

    private Future<List<InsurerPaymentDecision>> paymentsFor(List<List<ObjectNode>> claims) {
        Set<JsonNode> ids = ids(claims);
        return payments(claims, payment -> ids.contains(payment.claim().path("id")));
    }

    /**
     * Returns the insurer payments that arrived at or after the given time. A payment arrives when the organization's
     * service receives the insurer's claim response.
     */
    Future<List<InsurerPaymentDecision>> paymentsSince(Instant since) {
        return SequentialFutures.map(
                        PatientClaimHistory.RESPONSE_TYPES,
                        type -> fhir.search(type, Map.of("_lastUpdated", "ge" + since)))
                .compose(responses -> {
                    Set<JsonNode> ids = ids(responses);
                    return payments(
                            responses,
                            payment -> ids.contains(payment.response().path("id")));
                });
    }

    String remittance(List<InsurerPaymentDecision> payments) {
        return Remittance835Writer.write(payments, self.value(), settings.timeZone());
    }

    private static Set<JsonNode> ids(List<List<ObjectNode>> resources) {
        return resources.stream()
                .flatMap(List::stream)
                .map(each -> each.path("id"))
                .collect(Collectors.toSet());
    }

    /**
     * Finds the patients that the given resources reference, and returns those patients' insurer payments that pass the
     * filter. The same payment can be found twice if one person has two Patient resources, so duplicates are removed.
     */
    private Future<List<InsurerPaymentDecision>> payments(
            List<List<ObjectNode>> resources, Predicate<InsurerPaymentDecision> filter) {
        List<String> patients = resources.stream()
                .flatMap(List::stream)
                .map(resource -> resource.at("/patient/reference").asText())
                .filter(reference -> reference.matches("Patient/[A-Za-z0-9.-]+"))
                .distinct()
                .toList();
        return SequentialFutures.map(patients, this::paymentsOf).map(all -> {
            Map<String, InsurerPaymentDecision> byKey = new LinkedHashMap<>();
            all.stream()
                    .flatMap(List::stream)
                    .filter(filter)
                    .forEach(payment -> byKey.putIfAbsent(payment.key(), payment));
            return new ArrayList<>(byKey.values());
        });
    }

    private Future<List<InsurerPaymentDecision>> paymentsOf(String reference) {
        return PatientClaimHistory.of(reference, fhir)
                .compose(patientClaims -> fhir.read(reference)
                        .map(patient -> patient.map(JsonNode.class::cast).orElse(MissingNode.getInstance()))
                        .map(patient -> patientClaims.claims().stream()
                                .flatMap(claim -> InsurerPaymentDecision.of(patient, claim, patientClaims).stream())
                                .toList()));
    }
}

package health.countersign.gateway.x12.payer;

import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.x12.ClaimWriter;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Matches a payer's responses to their claims, and writes them as ClaimResponses. The responses with one claim number
 * depend on each other, so they are recorded one at a time, and each prompts another attempt of the waiting ones. Call
 * it on the event loop.
 */
final class ResponseRecorder {

    private static final String CLAIM_DECIDED = "claim-decided";
    private static final Set<String> MESSAGE_TYPES = Set.of("835", "277CA");
    private static final int MAX_PENDING = 100;

    /** Leaves time for the journal to store the result of the attempt that prompts the retry. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final OrganizationId self;
    private final Journal journal;

    private final MemberServiceConnection service;
    private final Map<String, Future<Void>> running = new HashMap<>();

    ResponseRecorder(OrganizationId self, Journal journal, MemberServiceConnection service) {
        this.self = self;
        this.journal = journal;

        this.service = service;
    }

    /** Returns the claims of the patients that a response can be about. */
    Future<List<PayerClaim>> findClaims(PayerResponse source, FhirServer fhir) {
        return new ClaimFinder(StatedClaim.of(source), new PayerClaimLoader(self, service, fhir), fhir).find();
    }

    /**
     * Records the response of a message. Fails with an {@link X12Exception} if the response must wait.
     *
     * @param id the id of the ClaimResponse
     */
    Future<DeliveryResult> record(JournalEntry message, PayerResponse source, UUID id, FhirServer fhir) {
        String key = new ClaimNumber(source.number()).significant();
        Promise<Void> done = Promise.promise();
        Future<Void> earlier = running.put(key, done.future());
        return (earlier == null ? Future.<Void>succeededFuture() : earlier)
                .compose(free -> findClaims(source, fhir))
                .compose(claims -> write(message, source, id, claims, fhir))
                .andThen(ended -> {
                    running.remove(key, done.future());
                    done.complete();
                });
    }

    private Future<DeliveryResult> write(
            JournalEntry message, PayerResponse source, UUID id, List<PayerClaim> claims, FhirServer fhir) {
        return findPending(message, source, claims)
                .compose(others -> load(others)
                        .map(pending -> map(source, claims, pending))
                        .compose(mapped -> new ClaimWriter(fhir)
                                .put(mapped.response().put("id", id.toString()))
                                .map(result -> result.withWarnings(mapped.warnings())))
                        .andThen(ended -> {
                            // A held message is news only once. Otherwise two of them would prompt each other forever.
                            if (ended.succeeded() || message.state() == MessageState.QUEUED) {
                                journal.retrySoon(others, RETRY_DELAY);
                            }
                        }));
    }

    private Future<List<JournalEntry>> findPending(
            JournalEntry message, PayerResponse source, List<PayerClaim> claims) {
        List<String> keys = Stream.concat(
                        Stream.of(source.number(), source.controlNumber()),
                        ClaimMatcher.related(StatedClaim.of(source), claims).stream()
                                .map(PayerClaim::number))
                .filter(key -> !key.isEmpty())
                .distinct()
                .toList();
        return journal.findPending(keys, MAX_PENDING)
                .map(found -> found.stream()
                        .filter(other -> other.format().equals(message.format())
                                && !other.id().equals(message.id())
                                && other.details()
                                        .filter(details -> MESSAGE_TYPES.contains(details.type()))
                                        .isPresent())
                        .toList());
    }

    private Future<PendingResponses> load(List<JournalEntry> messages) {
        PendingResponses pending = new PendingResponses(new ArrayList<>(), new ArrayList<>());
        return SequentialFutures.each(
                        messages,
                        message -> journal.content(message)
                                .map(content -> content.map(PayerResponseHandler::single))
                                .onSuccess(parsed -> parsed.ifPresent(response -> {
                                    pending.all().add(response);
                                    if (message.details().orElseThrow().codes().contains(CLAIM_DECIDED)) {
                                        pending.blocked().add(response);
                                    }
                                })))
                .map(pending);
    }

    /** Maps a response to its claim. Throws an {@link X12Exception} if the response must wait. */
    static ClaimResponseMapper map(PayerResponse source, List<PayerClaim> claims, PendingResponses pending) {
        if (source instanceof AcknowledgedClaim status) {
            PayerClaim claim = ClaimMatcher.select(status, claims, pending);
            return ClaimResponseMapper.of(status, claim, ClaimMatcher.isPart(status, claim, pending));
        }
        PaymentMatch match = ClaimMatcher.select((RemittedClaim) source, claims, pending);

        if (!match.fitsDecisions() && !match.fitsByPrecedence()) {
            throw match.payment().isReversal()
                    ? new X12Exception(
                            "decision-unknown",
                            "The claim has no decision with the reversed amount. Send the 835 with that decision.")
                    : new X12Exception(
                            CLAIM_DECIDED,
                            "The claim already has a decision on this charge. Send its reversal (CLP02 is 22).");
        }

        return ClaimResponseMapper.of(match);
    }
}

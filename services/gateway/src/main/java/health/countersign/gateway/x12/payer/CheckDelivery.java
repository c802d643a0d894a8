package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.delivery.CheckClient;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.gateway.x12.syntax.Loop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/** Delivers the messages for whole checks, and tells their claims whether the check is stored. */
record CheckDelivery(Vertx vertx, X12Settings settings, Journal journal, CheckClient checks) {
    /** The start of the name of the journal's note with a stored check's id. The note outlives the check's message. */
    private static final String STORED = "x12 stored ";

    private static final int MAX_COPIES = 100;

    Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir) {
        return vertx.executeBlocking(
                        () -> RemittedCheck.in(PayerFile.parse(content)).get(0), false)
                .compose(check -> storeUnlessRepeated(RemittedCheck.idOf(message), check, fhir));
    }

    private Future<DeliveryResult> storeUnlessRepeated(String id, RemittedCheck check, FhirServer fhir) {
        return compare(check.heading(), stored -> !stored.equals(id))
                .compose(comparison -> comparison.isRepeatedBy(id, check)
                        ? Future.succeededFuture(repeated())
                        : store(id, check, fhir));
    }

    private static DeliveryResult repeated() {
        return DeliveryResult.refused(UndeliveredReason.of(
                        StoredCheckComparison.CHECK_REPEATED,
                        "This check is already stored with other lines, and the provider must not get its total twice."
                                + " Discard this message. If it is a separate payment, send it with its own number"
                                + " (TRN02)."))
                .nonBlocking();
    }

    /**
     * Returns the id for a response's ClaimResponse, which is the one that its line of a stored check names. Fails with
     * an {@link X12Exception} if a claim conflicts with that line.
     */
    Future<UUID> responseId(PayerResponse source) {
        if (!(source instanceof RemittedClaim claim)) {
            return Future.succeededFuture(source.id());
        }
        return journal.findByNames(List.of(RemittedCheck.key(claim.heading())), 0, MAX_COPIES)
                .compose(copies -> compare(
                        claim.heading(),
                        stored -> copies.stream()
                                .anyMatch(copy -> RemittedCheck.isCheck(copy)
                                        && !RemittedCheck.idOf(copy).equals(stored))))
                .map(comparison -> comparison.responseId(claim));
    }

    /**
     * Loads the stored checks with a heading. Checks are large, so it does so only if there are several versions.
     *
     * @param hasOtherVersion tests whether there is a check besides the stored one with the given id
     */
    private Future<StoredCheckComparison> compare(Loop heading, Predicate<String> hasOtherVersion) {
        return journal.note(STORED + RemittedCheck.key(heading))
                .compose(stored -> stored.filter(hasOtherVersion).isPresent()
                        ? checks.search("number", heading.first("TRN").get(2))
                                .map(found -> StoredCheckComparison.of(heading, found))
                        : Future.succeededFuture(StoredCheckComparison.NONE));
    }

    private Future<DeliveryResult> store(String id, RemittedCheck check, FhirServer fhir) {
        return new RecordedResponseFinder(fhir)
                .find(check.claims())
                .compose(recorded -> vertx.executeBlocking(() -> body(check, recorded), false))
                .compose(body -> checks.put(id, body))
                .compose(result -> result.state() == MessageState.DELIVERED
                        ? journal.note(STORED + RemittedCheck.key(check.heading()), id)
                                .map(result)
                        : Future.succeededFuture(result));
    }

    private Buffer body(RemittedCheck check, Map<UUID, JsonNode> recorded) {
        Function<RemittedClaim, UUID> responseId = claim -> Optional.ofNullable(recorded.get(claim.id()))
                .map(response -> UUID.fromString(response.path("id").asText()))
                .orElseGet(claim::id);
        return Buffer.buffer(CheckMapper.map(check, responseId, settings).toString());
    }

    /**
     * Returns whether the check of a claim is stored whole, or is about to be. If not, the claim's response must carry
     * the check's amount and adjustments.
     */
    Future<Boolean> isStoredWhole(RemittedClaim claim) {
        String key = RemittedCheck.key(claim.heading());
        // The note is written before the message leaves the queue, so this order cannot miss both.
        return journal.findByNames(List.of(key), 0, MAX_COPIES)
                .compose(copies -> journal.note(STORED + key)
                        .map(note -> note.isPresent()
                                || copies.stream().anyMatch(copy -> copy.state().isBlocking())));
    }
}

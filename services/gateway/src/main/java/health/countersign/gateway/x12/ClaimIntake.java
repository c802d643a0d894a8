package health.countersign.gateway.x12;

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
import java.util.List;
import java.util.Optional;

/**
 * Accepts X12 claim files and looks up the insurers' claim responses. The HTTP API and the watched claims folder both
 * use it. Call it on the event loop.
 */
public record ClaimIntake(
        Vertx vertx, OrganizationId self, X12Settings settings, Journal journal, FhirServer fhir, InstantSource clock) {
    private static final long POLL_MILLIS = 100;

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

    PayerReportLoader payerReports() {
        return new PayerReportLoader(fhir);
    }

    String remittance(List<InsurerPaymentDecision> payments) {
        return Remittance835Writer.write(payments, self.value(), settings);
    }
}

package health.countersign.gateway.x12;

import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.x12.syntax.X12Exception;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Accepts X12 claim files and reports the status of their claims. The HTTP API and the watched claims folder both use
 * it. Call it on the event loop.
 */
public final class ClaimIntake {
    /** A sender that does not wait for the delivery of its claims must not wait for a slow service either. */
    private static final long QUEUED_LOOKUP_SECONDS = 2;

    private final Vertx vertx;
    private final X12Settings settings;
    private final JournalSubmitter submitter;
    private final FhirServer fhir;
    private final InstantSource clock;

    public ClaimIntake(
            Vertx vertx, X12Settings settings, JournalSubmitter submitter, FhirServer fhir, InstantSource clock) {
        this.vertx = vertx;
        this.settings = settings;
        this.submitter = submitter;
        this.fhir = fhir;
        this.clock = clock;
    }

    /**
     * Stores the claims of an X12 file and returns their status. Before returning, it waits until the gateway has tried
     * to deliver each claim, but no longer than {@code wait}. Fails with an {@link X12Exception} if the file is not
     * X12.
     *
     * @param sender the user who sent the file; empty for a file from the watched folder
     */
    Future<ClaimFileSubmissionReport> submit(Buffer sent, Duration wait, Optional<String> sender) {
        Instant submitted = now();
        return vertx.executeBlocking(() -> ClaimFile.read(sent, settings), false)
                .compose(file -> submitter
                        .submit(X12ClaimHandler.NAME, file.messages(), wait, sender)
                        .compose(messages -> {
                            if (file.parts().isEmpty()) {
                                throw X12Exception.unreadable(file.problems().get(0));
                            }
                            return report(file, messages, submitted);
                        }));
    }

    /** Returns the current time with the journal's precision. */
    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * Returns the report about a stored file, for every route and for the folder. The gateway accepts files during an
     * outage of the service too, and then reports the stored states.
     *
     * @param submitted when this submission of the file began
     */
    Future<ClaimFileSubmissionReport> report(ClaimFile file, List<JournalEntry> messages, Instant submitted) {
        ClaimFileSubmissionReport stored = new ClaimFileSubmissionReport(file, messages, settings.outputZone());
        Future<ClaimFileSubmissionReport> current = stored.withRejections(submitted, fhir);
        return (stored.hasQueuedClaims() ? current.timeout(QUEUED_LOOKUP_SECONDS, TimeUnit.SECONDS) : current)
                .recover(failure -> failure instanceof UnavailableException || failure instanceof TimeoutException
                        ? Future.succeededFuture(stored)
                        : Future.failedFuture(failure));
    }

    /** Submits an 837 from the watched folder. Fails with an {@link X12Exception} if the file is not X12. */
    public Future<FileResponses> submitFromFolder(Buffer sent) {
        return submit(sent, WatchedFolder.DELIVERY_WAIT, Optional.empty())
                .compose(report -> vertx.executeBlocking(report::files, false));
    }
}

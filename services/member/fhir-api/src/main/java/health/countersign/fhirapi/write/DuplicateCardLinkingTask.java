package health.countersign.fhirapi.write;

import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.CardLinkEntry;
import health.countersign.member.link.ConsentCopier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that links duplicate cards and keeps their Consents in sync. Duplicates arise when two organizations
 * register the same patient concurrently. In the organization that created the newer card, this task then proposes a
 * link from each card to the other. If someone later removes a link, the task does not restore it.
 */
public record DuplicateCardLinkingTask(
        LocalMember self, StoreExecutor store, Submitter submitter, InstantSource clock) {
    private static final int BATCH_SIZE = 200;
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateCardLinkingTask.class);

    /**
     * Starts the periodic task that links duplicate cards. Call it only after the local database has caught up with the
     * ledger. Otherwise the task might propose links that already exist.
     */
    public void start(PeriodicTaskScheduler periodicTasks) {
        periodicTasks.every(
                Duration.ofSeconds(1),
                "link cards and copy their Consents",
                () -> store.read(session -> new ResourceRepository(session).patientsNotCompared(BATCH_SIZE))
                        .compose(patients -> patients.isEmpty() ? Future.succeededFuture() : join(patients))
                        .eventually(consents()::checkChangedConsents));
    }

    private ConsentCopier consents() {
        return new ConsentCopier(self, store, submitter, clock);
    }

    private Future<Void> join(List<CurrentResourceVersion> patients) {
        return store.read(session -> new DuplicateCardLinkBuilder(session, self.id()).links(patients))
                .compose(links -> SequentialFutures.each(links, this::propose))
                .compose(v -> consents().check(patients))
                .compose(v -> store.updateDeferred(session -> new ResourceRepository(session).markCompared(patients)));
    }

    /**
     * Proposes a link between two cards of the same patient. Does nothing if this organization is not allowed to
     * propose the link. In that case, a user can still create the link manually.
     */
    private Future<Void> propose(CardLinkEntry link) {

        Submission change = link.submission();
        return submitter
                .enqueue(
                        change,
                        (session, id) -> WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), change, id))
                .<Void>mapEmpty()
                .recover(failure -> {
                    boolean refused = failure instanceof ProblemException problem
                            && !problem.problem().retryable();
                    LOG.atWarn()
                            .addKeyValue("card", link.card())
                            .addKeyValue("failure", failure.getClass().getSimpleName())
                            .log("failed to link two cards of the same patient");
                    return refused ? Future.succeededFuture() : Future.failedFuture(failure);
                });
    }
}

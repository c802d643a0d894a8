package health.countersign.member.submit;

import health.countersign.domain.Backoff;
import health.countersign.domain.ChangeId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.AutoResubmissionTable.FailedProposal;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Periodically resubmits proposals that failed without being refused, for example by expiring. Such a proposal is
 * normally resubmitted as soon as it fails. This scheduler handles the cases in which that did not happen:
 *
 * <ul>
 *   <li>a change that the proposal depends on had to be resubmitted first,
 *   <li>this service was down, or
 *   <li>the proposal has failed repeatedly.
 * </ul>
 *
 * <p>The delay doubles with each attempt. If the service has several replicas, the first one to find a proposal
 * resubmits it.
 */
public final class FailedProposalRetryScheduler {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
    private static final Backoff BACKOFF_SECONDS = Backoff.doubling(POLL_INTERVAL.toSeconds(), 3_600);

    private final StoreExecutor store;
    private final Resubmitter resubmitter;
    private final Submitter submitter;
    /**
     * Maps each failed proposal to the time at which this scheduler first saw it. Times come from {@link
     * System#nanoTime}. The wall clock is not used, because a wrong wall clock may have caused the proposal to expire.
     */
    private Map<ChangeId, Long> firstSeen = Map.of();

    public FailedProposalRetryScheduler(StoreExecutor store, Resubmitter resubmitter, Submitter submitter) {

        this.store = store;
        this.resubmitter = resubmitter;
        this.submitter = submitter;
    }

    public void start(PeriodicTaskScheduler periodicTasks) {
        periodicTasks.every(POLL_INTERVAL, "resubmit expired proposals", this::poll);
    }

    private Future<?> poll() {
        return store.read(session -> new AutoResubmissionTable(session).anyCommitted())
                .compose(any -> any
                        ? store.update(session -> new AutoResubmissionTable(session).removeCommitted())
                        : Future.succeededFuture())
                .compose(v -> resubmit());
    }

    /**
     * Resubmits the failed proposals whose backoff delay has elapsed. The delay starts when a poll first finds the
     * proposal, so the proposal is resubmitted by a later poll at the earliest.
     */
    private Future<?> resubmit() {
        return store.read(session -> new AutoResubmissionTable(session).ended()).compose(all -> {
            long now = System.nanoTime();
            Map<ChangeId, Long> before = firstSeen;
            firstSeen = all.stream()
                    .collect(Collectors.toMap(
                            FailedProposal::change, failed -> before.getOrDefault(failed.change(), now)));
            return Future.join(all.stream()
                    .filter(failed -> before.containsKey(failed.change())
                            && now - before.get(failed.change())
                                    >= backoff(failed).toNanos())
                    .map(failed -> resubmit(failed.change()))
                    .toList());
        });
    }

    /**
     * Returns the minimum wait before a failed proposal is resubmitted. The wait is never longer than the proposal's
     * review period.
     */
    static Duration backoff(FailedProposal failed) {
        if (failed.resubmissions() == 0) {
            return Duration.ZERO;
        }
        Duration backoff = Duration.ofSeconds(BACKOFF_SECONDS.delay(failed.resubmissions()));
        return backoff.compareTo(failed.reviewPeriod()) < 0 ? backoff : failed.reviewPeriod();
    }

    private Future<?> resubmit(ChangeId change) {
        return store.write(session -> resubmitter.resubmitLater(session, change))
                .compose(records ->
                        Future.join(records.stream().map(submitter::send).toList()));
    }
}

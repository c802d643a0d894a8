package health.countersign.member.readmodel;

import health.countersign.domain.ChangeId;
import health.countersign.ledger.Transaction;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.BrokerTimeRequestResponder;
import health.countersign.member.reviewer.StaleProposalExpiryPolicy;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal.Summary;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks pending proposals as expired when their outcome can no longer be read from Kafka. This applies to:
 *
 * <ul>
 *   <li>proposals that are too old according to {@link StaleProposalExpiryPolicy}
 *   <li>proposals that were lost when a topic was recreated
 * </ul>
 *
 * <p>The check needs the broker's time and the state of the ledger. Both are read at startup, before any proposal is
 * consumed from Kafka. A service that rebuilds its database therefore never shows these proposals as pending. If the
 * ledger is unavailable at startup, the proposals are checked later.
 */
public final class StaleProposalExpirer {
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 100;
    private static final int ATTEMPTS = 100;
    private static final Optional<Set<ChangeId>> NOT_YET = Optional.empty();
    private static final Logger LOG = LoggerFactory.getLogger(StaleProposalExpirer.class);

    /**
     * The timestamps needed to decide whether a pending proposal is stale.
     *
     * @param now the broker's current time or the local time, whichever is earlier. One fast clock therefore cannot
     *     make proposals expire too soon.
     * @param startOf for each lane, the append time of the oldest proposal in Kafka. Kafka is configured to retain
     *     proposals forever, so it must have lost any proposal that is older than this.
     */
    record LogTimes(Instant now, Map<TopicLane, Instant> startOf) {
        static LogTimes of(Instant log, Instant localTime, Map<TopicLane, Instant> starts) {
            return new LogTimes(log.isBefore(localTime) ? log : localTime, starts);
        }

        /** Returns the earliest time from which Kafka still has this lane's proposals. */
        Instant startOf(int lane) {
            Instant first = startOf.getOrDefault(new TopicLane(Topic.PROPOSALS, lane), now);
            return first.isAfter(now) ? Instant.EPOCH : first;
        }
    }

    private final LocalMember self;
    private final MemberServiceDependencies memberContext;
    private final BrokerTimeRequestResponder time;
    private final StaleProposalExpiryPolicy retention;

    public StaleProposalExpirer(
            LocalMember self,
            MemberServiceDependencies memberContext,
            BrokerTimeRequestResponder time,
            StaleProposalExpiryPolicy retention) {
        this.self = self;
        this.memberContext = memberContext;
        this.time = time;
        this.retention = retention;
    }

    /**
     * Checks all lanes for stale proposals now, and then checks periodically. Call this after reading the ledger and
     * before consuming from Kafka. The future never fails. If the first check is slow, the future completes after a
     * short timeout without waiting for it.
     */
    public Future<Void> start(PeriodicTaskScheduler periodicTasks) {
        periodicTasks.every(POLL_INTERVAL, this::poll);
        List<Integer> lanes =
                IntStream.range(0, self.document().lanes()).boxed().toList();
        return check(lanes).timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).otherwiseEmpty();
    }

    private void poll() {
        Instant before = memberContext.clock().instant().minus(POLL_INTERVAL);
        memberContext
                .store()
                .read(session -> new ProposalTable(session)
                        .undecided(before).stream().map(this::lane).collect(Collectors.toSet()))
                .compose(this::check);
    }

    private Future<Void> check(Collection<Integer> lanes) {
        if (lanes.isEmpty()) {
            return Future.succeededFuture();
        }
        return times(lanes)
                .compose(times -> Future.join(
                        lanes.stream().map(lane -> check(lane, times)).toList()))
                .<Void>mapEmpty()
                .onFailure(failure -> LOG.atInfo()
                        .addKeyValue("failure", failure.getClass().getSimpleName())
                        .log("cannot check for expired proposals, because Kafka or the ledger is unavailable;"
                                + " retrying later"));
    }

    private Future<LogTimes> times(Collection<Integer> lanes) {
        Set<TopicLane> proposals =
                lanes.stream().map(lane -> new TopicLane(Topic.PROPOSALS, lane)).collect(Collectors.toSet());
        return time.now()
                .compose(now -> memberContext
                        .log()
                        .oldestTimestamps(proposals)
                        .map(starts -> LogTimes.of(now, memberContext.clock().instant(), starts)));
    }

    private Future<Void> check(int lane, LogTimes times) {
        return memberContext
                .ledger()
                .head(self.consortium().lanes().get(lane))
                .compose(
                        head -> head.isEmpty() ? Future.succeededFuture() : endLost(lane, times, head.get(), ATTEMPTS));
    }

    /**
     * Marks a lane's pending proposals as expired if their outcome can no longer be read from Kafka. Before doing so,
     * this method waits until the local database has applied the ledger transaction {@code head}.
     */
    private Future<Void> endLost(int lane, LogTimes times, Transaction head, int attempts) {
        return memberContext
                .store()
                .write(session -> LedgerFollowerService.isApplied(session, self, lane, head.id())
                        ? Optional.of(endLost(session, lane, times))
                        : NOT_YET)
                .compose(ended -> {
                    ended.orElse(Set.of()).forEach(memberContext.waiters()::signalDecided);
                    return ended.isPresent() || attempts == 0
                            ? Future.succeededFuture()
                            : memberContext
                                    .vertx()
                                    .timer(RETRY_MILLIS)
                                    .compose(v -> endLost(lane, times, head, attempts - 1));
                });
    }

    private Set<ChangeId> endLost(SqlSession session, int lane, LogTimes times) {
        retention.recordLedgerRead(lane, times.now());
        ProposalTable proposals = new ProposalTable(session);
        Stream<Summary> pastRetention = proposals.undecided(retention.cutoff(times.now())).stream()
                .filter(proposal -> proposals
                        .find(proposal.change())
                        .filter(stored -> retention.isPastRetention(stored.header(), times.now()))
                        .isPresent());
        // If a pending proposal is older than Kafka's oldest record, Kafka has lost it. Find these proposals, but skip
        // this organization's own, because it resends them.
        Stream<Summary> lostWithLog = proposals.undecided(times.startOf(lane)).stream()
                .filter(proposal -> !new ProposalOutbox(session).contains(proposal.change()));
        Set<ChangeId> ended = Stream.concat(pastRetention, lostWithLog)
                .filter(proposal -> lane(proposal) == lane)
                .map(Summary::change)
                .collect(Collectors.toSet());
        ended.forEach(proposals::expireWithoutOutcome);
        return ended;
    }

    private int lane(Summary proposal) {
        return self.lane(proposal.card());
    }
}

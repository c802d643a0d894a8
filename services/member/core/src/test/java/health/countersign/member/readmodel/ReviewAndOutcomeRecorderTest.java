package health.countersign.member.readmodel;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Resubmitter;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests a rejection that arrives before the refusal that caused it, which is on another Kafka topic. */
@Tag("campaign")
class ReviewAndOutcomeRecorderTest extends InMemoryConsortiumTestBase {

    private final Vertx vertx = Vertx.vertx();
    private ReviewAndOutcomeRecorder recorder;
    private Proposal proposal;
    private ReviewResponse refusal;

    @BeforeEach
    void propose() {
        proposal = hospital.sign(InMemoryConsortium.opening(CardId.random())).proposal();
        InMemoryConsortium.MemberNode clinic = consortium.member("clinic");
        LocalMember reviewer = clinic.self();
        refusal = reviewer.refuse(
                clinic.keys(), proposal.header().consortium(), proposal.id(), List.of(ReviewFinding.of("no-reason")));
        StoreExecutor store = new StoreExecutor(vertx, "hospital", hospital.database());
        ChangeUpdateNotifier waiters = new ChangeUpdateNotifier(vertx, () -> Future.succeededFuture(List.of()));
        Resubmitter resubmitter = new Resubmitter(
                hospital.self(), hospital.signer(), InstantSource.fixed(InMemoryConsortium.NOW), Tracer.OFF);
        Submitter submitter = new Submitter(vertx, store, hospital.signer(), null, waiters, () -> 0);
        recorder =
                new ReviewAndOutcomeRecorder(store, waiters, resubmitter, submitter, lane -> Future.succeededFuture());
    }

    @AfterEach
    void stop() throws Exception {
        await(vertx.close());
    }

    @Test
    void rejectionIsNotVisibleBeforeItsRefusal() throws Exception {
        Future<Void> rejected = recorder.onOutcomes(rejection());

        // Writes run in order, so this one would see a rejection that had been stored without waiting.
        assertThat(state()).isEqualTo(ProposalState.SUBMITTED);

        await(recorder.onResponses(poll(Topic.ANSWERS, refusal.event())));
        await(rejected);

        assertThat(state()).isEqualTo(ProposalState.REJECTED);
        assertThat(hospital.<List<ReviewResponse>>write(session -> new ReviewResponseTable(session).of(proposal.id())))
                .containsExactly(refusal);
    }

    @Test
    void rejectionIsStoredIfItsRefusalNeverArrives() throws Exception {
        await(recorder.onOutcomes(rejection()));

        assertThat(state()).isEqualTo(ProposalState.REJECTED);
    }

    @Test
    void warningNamesOnlyTheChangesWhoseRefusalsAreMissing() throws Exception {
        Proposal other =
                hospital.sign(InMemoryConsortium.opening(CardId.random())).proposal();
        await(recorder.onResponses(poll(Topic.ANSWERS, refusal.event())));
        Logger logger = (Logger) LoggerFactory.getLogger(ReviewAndOutcomeRecorder.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            await(recorder.onOutcomes(poll(Topic.OUTCOMES, rejection(proposal), rejection(other))));
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .flatExtracting(ILoggingEvent::getKeyValuePairs)
                .extracting(pair -> pair.value)
                .containsExactly(List.of(other.id()));
    }

    private RecordBatch rejection() {
        return poll(Topic.OUTCOMES, rejection(proposal));
    }

    private Event rejection(Proposal refused) {
        return new Event.ProposalRejected(
                ChangeRef.of(refused), new Rejection.Refused(List.of(refusal.organization())));
    }

    private static RecordBatch poll(Topic topic, Event... events) {
        return new RecordBatch(
                topic,
                0,
                List.of(new DecodedKafkaRecord(new Position(topic, 0, 0), InMemoryConsortium.NOW, List.of(events))));
    }

    private ProposalState state() {
        return hospital.write(
                session -> new ProposalTable(session).state(proposal.id()).orElseThrow());
    }
}

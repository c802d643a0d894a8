package health.countersign.validator;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.domain.Proposal;
import health.countersign.platform.log.RetentionSimulator;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the validator at each step of processing a batch, and checks that the validator that replaces it resumes from
 * the event log.
 */
@LongRunning
class KilledValidatorIT {
    @TempDir
    private Path directory;

    private final List<Proposal> proposals = new ArrayList<>();
    private final List<ChildJvmProcess> children = new ArrayList<>();

    @AfterEach
    void killAll() {
        children.forEach(ChildJvmProcess::kill);
    }

    @Test
    void resumesAfterKillAtEveryStep() {
        try (ValidatorFixture fixture = new ValidatorFixture(directory, 1)) {
            ChildJvmProcess first = child(fixture, "one");
            submit(fixture);
            fixture.awaitCommitted(proposals);

            ChildJvmProcess second = afterDrafting(fixture, first);
            ChildJvmProcess third = afterSeals(fixture, second);
            ChildJvmProcess fourth = afterWriteAhead(fixture, third);
            ChildJvmProcess fifth = afterPostBeforeResponse(fixture, fourth);
            ChildJvmProcess last = afterCommitBeforeTheEvent(fixture, fifth);

            last.kill();
            LedgerAssertions.assertEachOnceOnTheLedger(fixture, proposals);
        }
    }

    private ChildJvmProcess afterDrafting(ValidatorFixture fixture, ChildJvmProcess child) {
        fixture.holdSeals();
        int drafts = fixture.events(BatchDrafted.class).size();
        submit(fixture);
        until(() -> fixture.events(BatchDrafted.class).size() > drafts);
        child.kill();
        ChildJvmProcess next = child(fixture, "one");
        await(fixture.seal());
        fixture.awaitCommitted(proposals);
        return next;
    }

    private ChildJvmProcess afterSeals(ValidatorFixture fixture, ChildJvmProcess child) {
        fixture.holdSeals();
        int drafts = fixture.events(BatchDrafted.class).size();
        submit(fixture);
        until(() -> fixture.events(BatchDrafted.class).size() > drafts);
        await(fixture.seal());
        return replace(fixture, child);
    }

    private ChildJvmProcess afterWriteAhead(ValidatorFixture fixture, ChildJvmProcess child) {
        fixture.ledgerProxy.mode(FaultyLedgerProxy.Mode.UNAVAILABLE);
        int assembled = fixture.events(TransactionAssembled.class).size();
        submit(fixture);
        until(() -> fixture.events(TransactionAssembled.class).size() > assembled);
        return replace(fixture, child);
    }

    private ChildJvmProcess afterPostBeforeResponse(ValidatorFixture fixture, ChildJvmProcess child) {
        fixture.ledgerProxy.mode(FaultyLedgerProxy.Mode.NO_RESPONSE);
        int posted = fixture.ledgerProxy.posted();
        submit(fixture);
        until(() -> fixture.ledgerProxy.posted() > posted);
        return replace(fixture, child);
    }

    private ChildJvmProcess afterCommitBeforeTheEvent(ValidatorFixture fixture, ChildJvmProcess child) {
        fixture.ledgerProxy.mode(FaultyLedgerProxy.Mode.BLIND);
        long height = fixture.node.height();
        submit(fixture);
        until(() -> fixture.node.height() > height);
        return replace(fixture, child);
    }

    @Test
    void oneOfTwoIsKilledAndTheOtherTakesOver() {
        try (ValidatorFixture fixture = new ValidatorFixture(directory, 2)) {
            ChildJvmProcess one = child(fixture, "one");
            ChildJvmProcess two = child(fixture, "two");
            IntStream.range(0, 4).forEach(i -> submit(fixture, i % 2));
            fixture.awaitCommitted(proposals);

            one.kill();

            IntStream.range(0, 4).forEach(i -> submit(fixture, i % 2));
            fixture.awaitCommitted(proposals);

            two.kill();

            LedgerAssertions.assertEachOnceOnTheLedger(fixture, proposals);
        }
    }

    @Test
    void exitsWhenKafkaLosesItsPositionAndResumesAfterRestart() throws Exception {
        try (ValidatorFixture fixture = new ValidatorFixture(directory, 1)) {
            ChildJvmProcess first = child(fixture, "one");
            submit(fixture);
            fixture.awaitCommitted(proposals);

            RetentionSimulator.overtakeReaders(fixture.kafka, new TopicLane(Topic.OUTCOMES, 0));

            until(() -> !first.process().isAlive());
            assertThat(first.process().exitValue()).isEqualTo(3);
            assertThat(first.output()).contains("PositionsLostException");
            fixture.watchBatchesAndOutcomes();
            submit(fixture);
            replace(fixture, first).kill();
            LedgerAssertions.assertEachOnceOnTheLedger(fixture, proposals);
        }
    }

    private ChildJvmProcess child(ValidatorFixture fixture, String name) {
        ChildJvmProcess child = fixture.child(name);
        children.add(child);
        return child;
    }

    private void submit(ValidatorFixture fixture) {
        submit(fixture, 0);
    }

    private void submit(ValidatorFixture fixture, int lane) {
        List<Proposal> card = ProposalChainFactory.cardInLane(fixture.members, lane, 3);
        proposals.addAll(card);
        card.forEach(proposal -> await(fixture.submit(proposal)));
    }

    private ChildJvmProcess replace(ValidatorFixture fixture, ChildJvmProcess child) {
        child.kill();
        fixture.ledgerProxy.mode(FaultyLedgerProxy.Mode.OPEN);
        ChildJvmProcess next = child(fixture, "one");
        fixture.awaitCommitted(proposals);
        return next;
    }
}

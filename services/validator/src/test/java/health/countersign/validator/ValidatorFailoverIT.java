package health.countersign.validator;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Proposal;
import health.countersign.platform.RunningService;
import health.countersign.processes.LongRunning;
import health.countersign.validator.FaultyLedgerProxy.Mode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two validators with a ledger node each. The first one starts alone, so it owns the only lane. */
@LongRunning
class ValidatorFailoverIT {
    private static final String WRITER_GROUP = "validator-writer";

    @TempDir
    private Path directory;

    private final List<Proposal> submitted = new ArrayList<>();
    private ValidatorFixture fixture;
    private FaultyLedgerProxy firstNode;
    private FaultyLedgerProxy secondNode;
    private RunningService second;

    @BeforeEach
    void startValidators() {
        fixture = new ValidatorFixture(directory, 1);
        firstNode = fixture.ledgerProxy;
        secondNode = await(FaultyLedgerProxy.start(fixture.vertx, fixture.node.uri()));
        fixture.validator("one");
        commitCard();
        second = fixture.validator("two", secondNode);
        awaitWriters(2);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void otherValidatorTakesOverUntilTheNodeIsBack() {
        firstNode.mode(Mode.UNAVAILABLE);
        commitCard();
        // A second batch requires the lane processor to move too, because it builds on the first batch's commit.
        commitCard();

        firstNode.mode(Mode.OPEN);
        awaitWriters(2);
        await(second.stop());
        commitCard();

        assertEachChangeIsCommittedOnce();
    }

    @Test
    void otherValidatorTakesOverFromNodeThatRespondsButNeverCommits() {
        firstNode.mode(Mode.ISOLATED);

        commitCard();

        assertEachChangeIsCommittedOnce();
    }

    @Test
    void changesAreEndorsedWhileAllNodesAreDownAndCommittedThroughTheFirstThatReturns() {
        firstNode.mode(Mode.UNAVAILABLE);
        secondNode.mode(Mode.UNAVAILABLE);
        submitCard();
        until(() -> secondNode.intercepted() > 0);
        awaitWriters(1);

        submitCard();
        until(() -> fixture.events(ProposalEndorsed.class).size() == submitted.size());
        // This node belongs to the validator that has left the group.
        firstNode.mode(Mode.OPEN);
        fixture.awaitCommitted(submitted);

        assertEachChangeIsCommittedOnce();
    }

    @Test
    void validatorWithoutNodeTakesItsLanesBackIfNoOtherValidatorRemains() {
        firstNode.mode(Mode.UNAVAILABLE);
        commitCard();
        commitCard();

        await(second.stop());
        submitCard();
        until(() -> fixture.events(ProposalEndorsed.class).size() == submitted.size());
        firstNode.mode(Mode.OPEN);
        fixture.awaitCommitted(submitted);

        assertEachChangeIsCommittedOnce();
    }

    private void submitCard() {
        List<Proposal> card = ProposalChainFactory.card(fixture.members, 2);
        submitted.addAll(card);
        card.forEach(fixture::submit);
    }

    private void commitCard() {
        submitCard();
        fixture.awaitCommitted(submitted);
    }

    private void awaitWriters(int count) {
        until(() -> await(fixture.log.groupSize(WRITER_GROUP)) == count);
    }

    private void assertEachChangeIsCommittedOnce() {
        assertThat(fixture.events(ProposalRejected.class)).isEmpty();
        LedgerAssertions.assertEachOnceOnTheLedger(fixture, submitted);
    }
}

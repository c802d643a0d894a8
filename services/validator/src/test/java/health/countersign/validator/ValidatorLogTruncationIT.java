package health.countersign.validator;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Proposal;
import health.countersign.embedded.broker.BrokerDiskSnapshot;
import health.countersign.platform.RunningService;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the validator recovers from a log truncation without forcing a rebuild of its state (ADR 6). The lost
 * records cover commits, a rejection, and a batch that is waiting for signatures.
 */
@LongRunning
class ValidatorLogTruncationIT {
    @TempDir
    private Path directory;

    private final List<Proposal> valid = new ArrayList<>();
    private ValidatorFixture fixture;
    private RunningService validator;
    private BrokerDiskSnapshot disk;
    private List<Proposal> card;
    private Proposal update;
    private Proposal conflicting;

    @BeforeEach
    void writeRecordsAfterSnapshot() {
        fixture = new ValidatorFixture(directory, 1);
        validator = fixture.validator("one");
        card = draftNewCard();
        await(validator.stop());
        disk = fixture.brokerDisk();

        validator = fixture.validator("one");
        await(fixture.seal());
        fixture.awaitCommitted(card);
        update = commitUpdateOf(card.get(2));
        conflicting = updateOf(card.get(2));
        assertOnlyConflictingChangeIsRejected();
        draftNewCard();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void recoversWhenAllPartitionsAreTruncated() throws IOException {
        fixture.restartBroker(disk, partition -> true);

        assertRecovers();
    }

    /** The state and the committed offsets are then ahead of the input topics. */
    @Test
    void recoversWhenOnlyEventTopicsAreTruncated() throws IOException {
        fixture.restartBroker(disk, partition -> !partition.startsWith("__") && !partition.contains("changelog"));

        assertRecovers();
    }

    /** No consumer of the input topics can detect this truncation. */
    @Test
    void recoversWhenOnlyChangelogIsTruncated() throws IOException {
        fixture.restartBroker(disk, partition -> partition.contains("changelog"));

        assertRecovers();
    }

    /** A validator that is stopped or paused during the truncation resumes with local state that is ahead of Kafka. */
    @Test
    void recoversWhenValidatorIsStoppedDuringTruncation() throws IOException {
        await(validator.stop());
        fixture.restartBroker(disk, partition -> true);
        validator = fixture.validator("one");

        assertRecovers();
    }

    private void assertRecovers() {
        // Authors resend their recent proposals after a truncation.
        valid.forEach(proposal -> await(fixture.submit(proposal)));
        await(fixture.seal());
        fixture.awaitCommitted(valid);
        assertOnlyConflictingChangeIsRejected();

        // The second validator has no local state, so it depends on the remaining records of the changelog.
        await(validator.stop());
        fixture.validator("two");
        commitUpdateOf(update);
        assertOnlyConflictingChangeIsRejected();

        LedgerAssertions.assertEachOnceOnTheLedger(fixture, valid);
        eventually(() -> assertThat(commitsInKafka())
                .hasSameElementsAs(valid.stream().map(Proposal::id).toList()));
    }

    private void assertOnlyConflictingChangeIsRejected() {
        int before = fixture.events(ProposalRejected.class).size();
        await(fixture.submit(conflicting));

        assertThat(until(() -> fixture.events(ProposalRejected.class), all -> all.size() > before))
                .extracting(rejected -> rejected.subject().change())
                .containsOnly(conflicting.id());
    }

    private List<Proposal> draftNewCard() {
        fixture.holdSeals();
        List<Proposal> proposals = ProposalChainFactory.card(fixture.members, 1);
        proposals.forEach(proposal -> await(fixture.submit(proposal)));
        valid.addAll(proposals);
        until(() -> fixture.events(BatchDrafted.class).stream()
                .flatMap(drafted -> fixture.members.batch(drafted).changes().stream())
                .anyMatch(change -> change.id().equals(proposals.get(0).id())));
        return proposals;
    }

    private Proposal commitUpdateOf(Proposal version) {
        Proposal next = updateOf(version);
        await(fixture.submit(next));
        valid.add(next);
        fixture.awaitCommitted(List.of(next));
        return next;
    }

    private Proposal updateOf(Proposal version) {
        return ProposalChainFactory.followUps(fixture.members, card, version).get(1);
    }

    private List<ChangeId> commitsInKafka() {
        return LogContents.events(fixture.log, Topic.OUTCOMES, 1).stream()
                .filter(ChangeCommitted.class::isInstance)
                .map(event -> ((ChangeCommitted) event).subject().change())
                .toList();
    }
}

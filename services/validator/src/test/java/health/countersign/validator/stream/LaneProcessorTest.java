package health.countersign.validator.stream;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.ledger.EpochRegistry;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.Topic;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.tracing.Tracer;
import health.countersign.validator.MemberSigningFixture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaneProcessorTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final MemberSigningFixture members = new MemberSigningFixture(1);
    private final LaneProcessor processor = new LaneProcessor(
            members.consortium(),
            MemberSigningFixture.ED25519,
            Settings.of(BatchPacingSettings.class, Map.of()),
            new LaneMetrics(new SimpleMeterRegistry(), Tracer.OFF),
            lane -> MutableLaneState.genesis(lane, members.consortium().lanes().get(lane)),
            new EpochRegistry(members.consortium(), MemberSigningFixture.ED25519));

    @TempDir
    private Path directory;

    private long offset;
    private long appended = START.toEpochMilli();

    @Test
    void outputCommitsTransactionUnlessOneWasJustCommitted() {
        MockProcessorContext<byte[], byte[]> context = begin();

        endorse(context, 1);
        assertThat(context.committed()).as("a draft").isTrue();
        context.resetCommit();

        endorse(context, 2);
        assertThat(context.committed()).as("at once after another").isFalse();

        context.setCurrentSystemTimeMs(context.currentSystemTimeMs() + 1_000);
        appended = context.currentSystemTimeMs();
        endorse(context, 3);
        assertThat(context.committed()).as("after a pause").isTrue();
    }

    @Test
    void aLaneThatIsBehindDoesNotCommitAfterEachRecordHoweverLongACommitTakes() {
        MockProcessorContext<byte[], byte[]> context = begin();
        endorse(context, 1);
        context.resetCommit();

        for (int card = 2; card < 6; card++) {
            context.setCurrentSystemTimeMs(context.currentSystemTimeMs() + 1_000);
            endorse(context, card);
        }

        assertThat(context.committed()).isFalse();
    }

    @Test
    void postponedOutputIsCommittedWithoutFurtherInput() {
        MockProcessorContext<byte[], byte[]> context = begin();
        endorse(context, 1);
        context.resetCommit();
        int before = context.scheduledPunctuators().size();

        endorse(context, 2);
        endorse(context, 3);
        assertThat(context.scheduledPunctuators()).hasSize(before + 1);
        var postponed = context.scheduledPunctuators().get(before);
        postponed.getPunctuator().punctuate(appended);

        assertThat(context.committed()).isTrue();
        assertThat(postponed.cancelled()).isTrue();
    }

    @Test
    void batchWaitsUntilALargeChangeIsApproved() {
        MockProcessorContext<byte[], byte[]> context = begin();
        Proposal large = propose(context, 1, BatchLinger.MIN_TOUCHES);
        endorse(context, 2);
        assertThat(context.forwarded(LaneTopology.BATCHES)).isEmpty();

        approve(context, large);

        assertThat(context.forwarded(LaneTopology.BATCHES)).hasSize(1);
    }

    @Test
    void batchWithEnoughChangesStopsWaiting() {
        MockProcessorContext<byte[], byte[]> context = begin();
        propose(context, 0, BatchLinger.MIN_TOUCHES);

        IntStream.rangeClosed(1, BatchLinger.ENOUGH_CHANGES).forEach(card -> endorse(context, card));

        assertThat(context.forwarded(LaneTopology.BATCHES)).hasSize(1);
    }

    @Test
    void batchDoesNotWaitForASmallChange() {
        MockProcessorContext<byte[], byte[]> context = begin();
        propose(context, 1, BatchLinger.MIN_TOUCHES - 1);

        endorse(context, 2);

        assertThat(context.forwarded(LaneTopology.BATCHES)).hasSize(1);
    }

    @Test
    void furtherLargeChangesDoNotExtendTheLongestWait() {
        MockProcessorContext<byte[], byte[]> context = begin();
        propose(context, 1, BatchLinger.MIN_TOUCHES);
        endorse(context, 2);
        var timer = context.scheduledPunctuators()
                .get(context.scheduledPunctuators().size() - 1);
        long end = START.toEpochMilli() + BatchLinger.MAX_MILLIS;
        context.setCurrentSystemTimeMs(end - 1);
        propose(context, 3, BatchLinger.MIN_TOUCHES);
        assertThat(context.forwarded(LaneTopology.BATCHES)).isEmpty();

        context.setCurrentSystemTimeMs(end);
        timer.getPunctuator().punctuate(end);

        assertThat(timer.getInterval()).hasMillis(BatchLinger.MAX_MILLIS);
        assertThat(context.forwarded(LaneTopology.BATCHES)).hasSize(1);
    }

    @Test
    void threadsAreLimitedByLanesAndProcessors() {
        StreamsSettings four = Settings.of(StreamsSettings.class, Map.of("directory", directory.toString()));

        assertThat(List.of(
                        four.limitThreads(1, 16),
                        four.limitThreads(8, 1),
                        four.limitThreads(8, 2),
                        four.limitThreads(8, 16)))
                .extracting(StreamsSettings::threads)
                .containsExactly(1, 1, 2, 4);
    }

    private MockProcessorContext<byte[], byte[]> begin() {
        MockProcessorContext<byte[], byte[]> context =
                new MockProcessorContext<>(new Properties(), new TaskId(0, 0), directory.toFile());
        context.setCurrentSystemTimeMs(START.toEpochMilli());
        KeyValueStore<String, byte[]> store = Stores.keyValueStoreBuilder(
                        Stores.inMemoryKeyValueStore(LaneTopology.STORE), Serdes.String(), Serdes.ByteArray())
                .withLoggingDisabled()
                .build();
        store.init(context.getStateStoreContext(), store);
        processor.init(context);
        return context;
    }

    private void endorse(MockProcessorContext<byte[], byte[]> context, int card) {
        approve(context, propose(context, card, 2));
    }

    private Proposal propose(MockProcessorContext<byte[], byte[]> context, int number, int size) {
        CardId card = new CardId("00000000-0000-4000-8000-%012d".formatted(number));
        Instant deadline = START.plusSeconds(600);
        List<Touch> touches =
                new ArrayList<>(members.opening(card, deadline).header().touches());
        while (touches.size() < size) {
            touches.add(MemberSigningFixture.touch(card, "entry " + touches.size(), null));
        }
        Proposal opening =
                members.proposal(MemberSigningFixture.NORTH, card, Section.IDENTITY, touches, List.of(), deadline);
        send(context, Topic.PROPOSALS, new ProposalSubmitted(opening, Bytes.of(new byte[1]), List.of()));
        return opening;
    }

    private void approve(MockProcessorContext<byte[], byte[]> context, Proposal opening) {
        for (var member : List.of(MemberSigningFixture.SOUTH, MemberSigningFixture.INSURER)) {
            send(context, Topic.ANSWERS, new ApprovalGiven(members.approve(member, opening)));
        }
    }

    private void send(MockProcessorContext<byte[], byte[]> context, Topic topic, Event event) {
        context.setRecordMetadata(topic.wire(), 0, offset++);
        processor.process(new Record<>(null, EventCodec.encode(List.of(event)), appended));
    }
}

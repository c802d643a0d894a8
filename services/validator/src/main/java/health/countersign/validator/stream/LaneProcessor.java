package health.countersign.validator.stream;

import health.countersign.domain.Consortium;
import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Event.TimeAsked;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.domain.LaneState;
import health.countersign.domain.MalformedException;
import health.countersign.domain.SignatureVerifier;
import health.countersign.json.MalformedJsonException;
import health.countersign.ledger.EpochRegistry;
import health.countersign.platform.log.DeadLetter;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.SenderTimeHeader;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.validator.lane.EventTimeAndPosition;
import health.countersign.validator.lane.LaneEventResult;
import health.countersign.validator.lane.LaneStateMachine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds a lane's records to its state machine and forwards the output in the same Kafka transaction. */
final class LaneProcessor implements Processor<byte[], byte[], byte[], byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(LaneProcessor.class);
    private static final Duration IMMEDIATELY = Duration.ofMillis(1);

    /**
     * The delay before this process tries again to build a batch, if it is behind the ledger. The process is behind if
     * Kafka has reported a commit that the process has not yet read from the ledger. The delay is short, because a
     * commit appears on the ledger and in Kafka at about the same time.
     */
    private static final Duration LEDGER_RETRY_DELAY = Duration.ofMillis(25);

    private final Consortium consortium;
    private final SignatureVerifier verifier;
    private final BatchPacingSettings pace;
    private final LaneMetrics metrics;
    private final IntFunction<LaneState> ledger;
    private final EpochRegistry epochs;
    private final StuckChangeMonitor stuck;
    private ProcessorContext<byte[], byte[]> context;
    private LaneStateMachine machine;
    private int lane;
    private BatchResendBackoff resendBackoff;
    private Optional<Cancellable> ticking = Optional.empty();
    private Optional<Cancellable> nextDraft = Optional.empty();
    private long lastDraft;
    private CommitScheduler commits;
    private BatchLinger linger;
    private long lastAnswer;

    LaneProcessor(
            Consortium consortium,
            SignatureVerifier verifier,
            BatchPacingSettings pace,
            LaneMetrics metrics,
            IntFunction<LaneState> ledger,
            EpochRegistry epochs) {
        this.epochs = epochs;
        this.consortium = consortium;
        this.verifier = verifier;
        this.pace = pace;
        this.metrics = metrics;
        this.ledger = ledger;
        this.stuck = new StuckChangeMonitor(metrics);
    }

    /**
     * Rebuilds all in-memory state from the state store. Kafka Streams calls this method at startup, and again after it
     * has reassigned the task or discarded the task's state.
     */
    @Override
    public void init(ProcessorContext<byte[], byte[]> processorContext) {
        context = processorContext;
        lane = context.taskId().partition();
        StreamsStateTable table = new StreamsStateTable(context.getStateStore(LaneTopology.STORE));
        machine = new LaneStateMachine(consortium, verifier, table, ledger.apply(lane), epochs);
        lastDraft = 0;
        commits = new CommitScheduler(context);
        linger = new BatchLinger();
        lastAnswer = context.currentSystemTimeMs();
        ticking = Optional.empty();
        nextDraft = Optional.empty();
        resendBackoff = new BatchResendBackoff(machine.inFlight());
        stuck.clear(lane);
        metrics.waiting(lane, machine.waiting());
        if (machine.mayDraft()) {
            scheduleDraft(IMMEDIATELY);
        }
        updateTickSchedule();
        LOG.atInfo()
                .addKeyValue("lane", lane)
                .addKeyValue("seq", machine.ledger().seq())
                .addKeyValue("waiting", machine.waiting())
                .log("started processing a lane");
    }

    /** Resets this process's gauges for the lane. From now on, the process that takes over the lane reports them. */
    @Override
    public void close() {
        stuck.clear(lane);
        metrics.waiting(lane, 0);
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        RecordMetadata metadata = context.recordMetadata().orElseThrow();
        Topic topic = Topic.of(metadata.topic()).orElseThrow();
        if (topic == Topic.ANSWERS) {
            lastAnswer = context.currentSystemTimeMs();
        }
        List<Event> events;
        try {
            events = EventCodec.decode(record.value() == null ? new byte[0] : record.value());
        } catch (MalformedJsonException | MalformedException | IllegalArgumentException e) {
            sendToDeadLetters(record, "record-malformed", metadata);
            return;
        }
        Instant appended = Instant.ofEpochMilli(record.timestamp());
        Optional<Instant> sent = SenderTimeHeader.read(record.headers());
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            if (!topic.accepts(event) || !new TopicLane(topic, lane).accepts(event)) {
                sendToDeadLetters(record.withValue(EventCodec.encode(List.of(event))), "event-misplaced", metadata);
                continue;
            }
            if (event instanceof ProposalSubmitted submitted) {
                linger.onProposal(submitted.proposal(), context.currentSystemTimeMs());
            }
            LaneEventResult output =
                    machine.process(event, EventTimeAndPosition.of(appended, sent, metadata.offset(), i));
            output.violations()
                    .forEach(reason ->
                            sendToDeadLetters(record.withValue(EventCodec.encode(List.of(event))), reason, metadata));
            emit(output, record.timestamp());
        }
        draft(record.timestamp());
        updateTickSchedule();
    }

    /**
     * Starts or stops the lane's periodic Kafka Streams punctuator. Each run of the punctuator costs a Kafka
     * transaction. It therefore runs only while the lane has a change that could expire or that is waiting to be
     * committed.
     */
    private void updateTickSchedule() {
        if (machine.nextDeadline().isEmpty()
                && machine.waiting() == 0
                && machine.inFlight().isEmpty()
                && !machine.mayDraft()) {
            ticking.ifPresent(Cancellable::cancel);
            ticking = Optional.empty();
            stuck.clear(lane);
        } else if (ticking.isEmpty()) {
            ticking = Optional.of(context.schedule(pace.tick(), PunctuationType.WALL_CLOCK_TIME, wallClock -> {
                requestTime(wallClock);
                draft(wallClock);
                if (resendBackoff.isDue(machine.inFlight(), wallClock)) {
                    emit(machine.republish(), wallClock);
                }
                stuck.check(machine, wallClock).forEach(change -> emit(machine.giveUp(change), wallClock));
                updateTickSchedule();
            }));
        }
    }

    private void requestTime(long wallClock) {
        machine.nextDeadline().ifPresent(deadline -> {
            Duration wait = deadline.toEpochMilli() < wallClock ? pace.tick() : pace.idleTick();
            if (wallClock - lastAnswer >= wait.toMillis()) {
                lastAnswer = wallClock;
                forward(LaneTopology.OUTCOMES, List.of(new TimeAsked(lane)), wallClock);
                commits.onOutput(false, wallClock);
            }
        });
    }

    /**
     * Builds the next batch if possible. If the batch must wait, schedules another attempt for the end of the wait.
     */
    private void draft(long timestamp) {
        long wait = machine.mayDraft() ? millisUntilDraft(context.currentSystemTimeMs()) : 0;
        if (machine.mayDraft() && wait <= 0) {
            cancelScheduledDraft();
            linger.reset();
            LaneEventResult output = machine.draft(pace.maxChanges());
            if (!output.events().isEmpty()) {
                lastDraft = context.currentSystemTimeMs();
            }
            emit(output, timestamp);
            if (machine.awaitsLedger()) {
                scheduleDraft(LEDGER_RETRY_DELAY);
            }
        } else if (machine.mayDraft() && nextDraft.isEmpty()) {
            scheduleDraft(Duration.ofMillis(wait));
        }
        metrics.waiting(lane, machine.waiting());
    }

    private long millisUntilDraft(long now) {
        long pause = lastDraft + pace.pauseMillis(machine.setbacks()) - now;
        boolean hasRoom =
                machine.waiting() > 0 && machine.waiting() < Math.min(pace.maxChanges(), BatchLinger.ENOUGH_CHANGES);
        boolean due = pause <= 0 && hasRoom && machine.inFlight().isEmpty() && !machine.awaitsLedger();
        return due ? linger.remainingMillis(machine::isUnderReview, now) : pause;
    }

    private void cancelScheduledDraft() {
        nextDraft.ifPresent(Cancellable::cancel);
        nextDraft = Optional.empty();
    }

    private void scheduleDraft(Duration wait) {
        nextDraft = Optional.of(context.schedule(wait, PunctuationType.WALL_CLOCK_TIME, wallClock -> {
            cancelScheduledDraft();
            draft(wallClock);
        }));
    }

    private void emit(LaneEventResult output, long timestamp) {
        output.alarms().forEach(message -> {
            LOG.atError()
                    .addKeyValue("lane", lane)
                    .addKeyValue("alarm", message)
                    .log("a lane needs attention");
            metrics.alarm();
        });
        Map<String, List<Event>> bySink = new TreeMap<>();
        for (Event event : output.events()) {
            bySink.computeIfAbsent(sink(event), sink -> new ArrayList<>()).add(event);
            metrics.published(event, timestamp);
        }
        bySink.forEach((sink, events) -> forward(sink, events, timestamp));
        if (!bySink.isEmpty()) {
            commits.onOutput(bySink.containsKey(LaneTopology.BATCHES), timestamp);
        }
    }

    private static String sink(Event event) {
        boolean isBatchEvent = event instanceof BatchDrafted || event instanceof TransactionAssembled;
        return isBatchEvent ? LaneTopology.BATCHES : LaneTopology.OUTCOMES;
    }

    /**
     * Forwards the events to the sink, spread over as many Kafka records as needed. There can be many events, because
     * rejecting one change also rejects every change that depends on it.
     */
    private void forward(String sink, List<Event> events, long timestamp) {
        EventCodec.encodeAll(events)
                .forEach(record -> context.forward(new Record<>(laneKey(), record, timestamp), sink));
    }

    private void sendToDeadLetters(Record<byte[], byte[]> record, String reason, RecordMetadata metadata) {
        String source = metadata.topic() + "/" + metadata.partition() + "/" + metadata.offset();
        LOG.atWarn()
                .addKeyValue("source", source)
                .addKeyValue("reason", reason)
                .log("skipped an invalid event and sent it to the dead-letter topic");
        byte[] value = record.value() == null ? new byte[0] : record.value();
        DeadLetter letter = DeadLetter.of(null, value, reason, source, "validator");
        context.forward(
                new Record<>(laneKey(), letter.value(), record.timestamp(), letter.headers()),
                LaneTopology.DEAD_LETTERS);
        commits.onOutput(false, record.timestamp());
        metrics.parked();
    }

    private byte[] laneKey() {
        return utf8(String.valueOf(lane));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

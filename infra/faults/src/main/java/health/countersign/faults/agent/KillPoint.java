package health.countersign.faults.agent;

import static health.countersign.app.consortium.ProgramKind.NOTIFICATION;
import static health.countersign.app.consortium.ProgramKind.SERVICE;
import static health.countersign.app.consortium.ProgramKind.VALIDATOR;

import health.countersign.app.consortium.ProgramKind;
import java.util.List;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.matcher.ElementMatchers;

/**
 * The places in the code where a test can crash a program. Each place lies between two actions whose effects are
 * visible outside the process, for example between a write to Kafka and a post to the ledger.
 */
public enum KillPoint {
    BEFORE_PRODUCE(Moment.BEFORE, "org.apache.kafka.clients.producer.KafkaProducer", "doSend"),
    /**
     * The crash point at which the brokers have stored a record, but the producer has not processed the acknowledgment.
     */
    AFTER_PRODUCE(Moment.BEFORE, "org.apache.kafka.clients.producer.KafkaProducer$AppendCallbacks", "onCompletion"),
    BEFORE_OFFSET_COMMIT(Moment.BEFORE, "org.apache.kafka.clients.consumer.KafkaConsumer", "commitSync"),
    BEFORE_TRANSACTION_COMMIT(Moment.BEFORE, "org.apache.kafka.clients.producer.KafkaProducer", "commitTransaction"),
    AFTER_TRANSACTION_COMMIT(Moment.AFTER, "org.apache.kafka.clients.producer.KafkaProducer", "commitTransaction"),
    AFTER_APPROVAL(Moment.AFTER, "health.countersign.validator.lane.ProposalOutcomeDecider", "weigh"),
    AFTER_ASSEMBLY(Moment.AFTER, "health.countersign.validator.lane.InFlightBatchStore", "assembled", 1),
    /**
     * The crash point at which a signed ledger transaction is stored in Kafka, but has not been sent to any ledger
     * node.
     */
    AFTER_WRITE_AHEAD(Moment.BEFORE, "health.countersign.validator.writer.LedgerWriter", "write", 2),
    /**
     * Crashes the validator after a ledger node has received a transaction, but before the validator has processed the
     * node's response.
     */
    AFTER_POST(Moment.BEFORE, "health.countersign.ledger.BigchainDbFailoverClient", "outcome"),
    /**
     * Crashes the validator after the ledger has committed a transaction, but before the validator has reported this in
     * Kafka.
     */
    AFTER_COMMIT(Moment.BEFORE, "health.countersign.validator.writer.LaneCommitTracker", "committed"),
    BEFORE_VIEW_COMMIT(Moment.BEFORE, "health.countersign.store.engine.GroupCommitWriter", "persist"),
    /** The crash point at which a service has committed a write to its database, but has not yet acknowledged it. */
    AFTER_VIEW_COMMIT(Moment.AFTER, "health.countersign.store.engine.GroupCommitWriter", "persist"),
    /**
     * The crash point at which an event has been sent to a subscriber, but the updated cursor has not. The cursor is
     * the stream position from which the subscriber would resume.
     */
    AFTER_SEND(Moment.AFTER, "health.countersign.notification.WebSocketSink", "deliver");

    /** Whether the crash happens on entry to the target method or on exit from it. */
    enum Moment {
        BEFORE,
        AFTER
    }

    private final Moment moment;
    private final String type;
    private final String method;
    private final int parameters;

    KillPoint(Moment moment, String type, String method) {
        this(moment, type, method, -1);
    }

    /**
     * Defines a crash point in the given method.
     *
     * @param parameters the parameter count that selects among overloads; negative to match all overloads
     */
    KillPoint(Moment moment, String type, String method, int parameters) {
        this.moment = moment;
        this.type = type;
        this.method = method;
        this.parameters = parameters;
    }

    /** Returns the kinds of programs that execute the code at this crash point. */
    public List<ProgramKind> programs() {
        return switch (this) {
            case BEFORE_PRODUCE, AFTER_PRODUCE, BEFORE_OFFSET_COMMIT -> List.of(SERVICE, VALIDATOR);
            case BEFORE_VIEW_COMMIT, AFTER_VIEW_COMMIT -> List.of(SERVICE);
            case AFTER_SEND -> List.of(NOTIFICATION);
            default -> List.of(VALIDATOR);
        };
    }

    String type() {
        return type;
    }

    Moment moment() {
        return moment;
    }

    ElementMatcher<MethodDescription> methods() {
        ElementMatcher.Junction<MethodDescription> named = ElementMatchers.named(method);
        return parameters < 0 ? named : named.and(ElementMatchers.takesArguments(parameters));
    }
}

package health.countersign.gateway.journal;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The changes that an undelivered message may have proposed. The journal stores this record before the message's first
 * write, and deletes it when the gateway knows the outcome of every write.
 *
 * @param reference a random string that marks the changes of this message and of no other
 * @param legacy whether an older release, which set no reference, may have proposed a change for the message
 * @param changes the ids of the changes that the service has reported so far
 * @param busyUntil the time, in epoch milliseconds, until which the service may still be processing a write whose
 *     response was lost; {@link #SENDING} during a delivery attempt
 * @param tooLateUnreported whether a withdrawal came too late, and no user has been told yet
 */
public record MessageProposals(
        String reference,
        boolean legacy,
        Phase phase,
        List<String> changes,
        long busyUntil,
        boolean tooLateUnreported) {
    /** The value of {@link #busyUntil} during a delivery attempt. It remains stored if the gateway stops meanwhile. */
    public static final long SENDING = -1;

    /** The progress of the changes toward their outcome. */
    public enum Phase {
        /** A change may be undecided. */
        OPEN,
        /** A user has asked to withdraw the changes, so the gateway must not write the message again. */
        WITHDRAWING,
        /** Every change is decided, and the next delivery attempt determines the message's state. */
        DECIDED
    }

    public MessageProposals {
        changes = List.copyOf(changes);
    }

    /** Returns the record for a message that has proposed nothing yet. */
    public static MessageProposals none() {
        return new MessageProposals(newReference(), false, Phase.DECIDED, List.of(), 0, false);
    }

    static MessageProposals ofOlderRelease() {
        return new MessageProposals(newReference(), true, Phase.OPEN, List.of(), 0, false);
    }

    private static String newReference() {
        return "ref-" + UUID.randomUUID().toString().substring(19).replace("-", "");
    }

    /** Returns whether a change may exist that the gateway can identify only by repeating the message's write. */
    public boolean lacksChangeIds() {
        return legacy && phase == Phase.OPEN && changes.isEmpty();
    }

    public MessageProposals withPhase(Phase next) {
        return new MessageProposals(reference, legacy, next, changes, busyUntil, tooLateUnreported);
    }

    /** Returns a copy with further change ids. */
    public MessageProposals withChanges(Collection<String> more) {
        List<String> all =
                Stream.concat(changes.stream(), more.stream()).distinct().toList();
        return new MessageProposals(reference, legacy, phase, all, busyUntil, tooLateUnreported);
    }

    public MessageProposals withBusyUntil(long millis) {
        return new MessageProposals(reference, legacy, phase, changes, millis, tooLateUnreported);
    }

    public MessageProposals withTooLateUnreported(boolean unreported) {
        return new MessageProposals(reference, legacy, phase, changes, busyUntil, unreported);
    }
}

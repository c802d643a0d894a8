package health.countersign.gateway.write;

import java.util.Set;

/**
 * The effect that a message has on an order, from which {@link OrderMatcher} decides which stored order it means.
 *
 * @param drugs the codes and names of the medication that the message mentions, in lower case; may be empty
 * @param organization the organization whose gateway received the message
 */
public record OrderChange(Action action, Detail detail, Set<String> drugs, String organization) {
    public OrderChange {
        drugs = Set.copyOf(drugs);
    }

    /** The meaning of the order control code. */
    public enum Action {
        CREATE,
        /** The message changes the order, possibly to another medication. */
        CHANGE,
        /** The message ends or holds the order. */
        END,
        /** The message confirms, repeats or releases the order. */
        REPEAT
    }

    /** The amount that the message says about the order. */
    public enum Detail {
        /** The message names the service or medication, so it can create the order. */
        NAMED,
        /** The message has only the order's numbers. */
        UNNAMED,
        /** The message does not say that the order is a prescription, but its numbers may be those of one. */
        POSSIBLE_PRESCRIPTION
    }
}

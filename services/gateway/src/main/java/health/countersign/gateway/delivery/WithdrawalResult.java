package health.countersign.gateway.delivery;

import java.util.Set;

/** The result of withdrawing the undecided changes of a message. */
public sealed interface WithdrawalResult {
    /**
     * No change of the message can be committed any longer.
     *
     * @param committed the ids of the changes that were committed earlier, if the message is partly applied
     */
    record Withdrawn(Set<String> committed) implements WithdrawalResult {
        public Withdrawn {
            committed = Set.copyOf(committed);
        }
    }

    /** The message's changes were committed before they could be withdrawn, so the delivery continues. */
    record TooLate() implements WithdrawalResult {}

    /**
     * The outcome is not known yet.
     *
     * @param reason a sentence that explains why, without patient data
     */
    record Pending(String reason) implements WithdrawalResult {}
}

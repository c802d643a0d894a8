package health.countersign.accounts.authorization;

import java.util.Locale;

/** A defect of a payer's decision. Reviewers remark on it, and the decision still applies. */
public enum DecisionDefect {
    /** The decision closes an item after its deadline. */
    DECISION_LATE,
    /** The decision denies an item without a reason. */
    DENIAL_UNEXPLAINED,
    /** The decision takes back all or a part of an approval. */
    APPROVAL_REVOKED,
    /** The decision states a {@link DeadlineExtension} that does not apply. */
    EXTENSION_INVALID;

    /** Returns the code of the review remark. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

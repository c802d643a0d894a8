package health.countersign.domain;

import java.util.Locale;

/**
 * The conditions that a batch and each of its changes must satisfy. An organization that declines to seal a batch
 * reports the violated condition.
 */
public enum BatchValidityCondition {
    CONSORTIUM("the batch or change was created under a different version of the consortium document"),
    LANE("the batch or card belongs to a different lane"),
    SEQUENCE("the batch does not have the next sequence number in its lane"),
    PARENT("the batch's parent is not the lane's latest transaction"),
    LIMITS("the batch is empty or too large"),
    LOCK("the spending condition of the transaction's output does not match the seal policy"),
    REPEATED("the change is already committed"),
    POLICY("the change's endorsement policy does not match the policy of its section"),
    PARTIES("the change's parties do not match the card's parties, or its handover is invalid"),
    AUTHOR("the author is not allowed to write to this section, or is not a party to the card"),
    AUTHOR_SIGNATURE("the author's signature is invalid"),
    ANSWERS("an approval or refusal is invalid, is a duplicate, or is from an organization that may not"
            + " review the change"),
    QUORUM("the approvals do not satisfy the endorsement policy"),
    BASES("the change is based on a version that is not the current version"),
    REQUIREMENTS("the change depends on another change that was not committed before it"),
    CARD("the card has not been opened"),
    SECTION_KEYS("the section's keys have not been created by any change"),
    AMENDMENT("the amendment is not a valid successor to the current consortium document, or has too few signatures"),
    NUMBERS("the changes do not have the next sequence numbers of their cards"),
    FORM("the change uses a protocol feature that the consortium has not enabled, or that does not"
            + " apply to its section"),
    GROUP("the changes in this change's group are not all present, valid, adjacent and in order"),
    RELATIONSHIP("the change replaces an item of another relationship, or starts one whose provider is not a party");

    private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String description;

    BatchValidityCondition(String description) {
        this.description = description;
    }

    public static BatchValidityCondition of(String wire) {
        return JsonTrees.byWireName(values(), BatchValidityCondition::wire, wire, "condition");
    }

    public String wire() {
        return wire;
    }

    /** Returns a human-readable description of the violation. */
    public String description() {
        return description;
    }
}

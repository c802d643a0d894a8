package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/** The life cycle of a claim, as a pure state machine. Reviewers, the gateway and all views of a card share it. */
public enum ClaimState {
    SUBMITTED,
    /** The payer has returned the claim without adjudicating it. */
    REJECTED,
    /** The payer has decided, but its response has no usable amounts. */
    ANSWERED,
    DENIED,
    /** The claim is accepted, and the payer or the patient still owes a part of it. */
    PAID_IN_PART,
    PAID,
    /** The payer has taken back its decision, and has not decided again. */
    REVERSED,
    VOIDED,
    REPLACED;

    /** An action of the provider or the payer that can change the state of a claim. */
    public enum Event {
        REJECT,
        ANSWER,
        DENY,
        PAY_IN_PART,
        PAY,
        REVERSE,
        VOID,
        REPLACE
    }

    /** Returns the state that follows from the provider's own actions, before any response is considered. */
    public static ClaimState of(JsonNode claim, boolean isReplaced) {
        ClaimState state = isWithdrawn(claim) ? SUBMITTED.after(Event.VOID) : SUBMITTED;
        return isReplaced ? state.after(Event.REPLACE) : state;
    }

    /** Returns whether a resource is canceled or entered in error. */
    public static boolean isWithdrawn(JsonNode resource) {
        return Set.of("cancelled", "entered-in-error")
                .contains(resource.path("status").asText());
    }

    /** Returns the next state. No event reopens a closed claim, and a rejection does not undo a decision. */
    public ClaimState after(Event event) {
        if (isClosed() && event != Event.REPLACE) {
            return this;
        }
        return switch (event) {
            case REJECT -> awaitsDecision() ? REJECTED : this;
            case ANSWER -> awaitsDecision() ? ANSWERED : this;
            case DENY -> DENIED;
            case PAY_IN_PART -> PAID_IN_PART;
            case PAY -> PAID;
            case REVERSE -> REVERSED;
            case VOID -> VOIDED;
            case REPLACE -> REPLACED;
        };
    }

    /** Returns whether the claim no longer bills anything. */
    public boolean isClosed() {
        return this == VOIDED || this == REPLACED;
    }

    private boolean awaitsDecision() {
        return this == SUBMITTED || this == REJECTED || this == REVERSED;
    }

    /** Returns the name that the APIs use, such as {@code paid-in-part}. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

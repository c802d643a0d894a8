package health.countersign.accounts.authorization;

import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of a prior authorization, or of one of its items. */
public enum AuthorizationState {
    /** The payer has not responded. */
    REQUESTED,
    /** The payer needs more time or information (A4). */
    PENDED,
    /** The payer has approved the request as it is (A1). */
    APPROVED,
    /** The payer has approved a part of the request, or another service (A2, A6). */
    MODIFIED,
    /** The payer has denied the request (A3). */
    DENIED,
    /** The payer has responded with another review action, or with none. */
    ANSWERED,
    /** The payer could not process the request, and has responded with the outcome {@code error}. */
    REJECTED,
    /** The requester or the payer (C) has canceled the request. */
    CANCELED;

    /** Returns the state for a review action of the X12 code list 306. */
    static AuthorizationState ofAction(String code) {
        return switch (code) {
            case "A1" -> APPROVED;
            case "A2", "A6" -> MODIFIED;
            case "A3" -> DENIED;
            case "A4" -> PENDED;
            case "C" -> CANCELED;
            default -> ANSWERED;
        };
    }

    /** Returns the overall state of several items. Canceled items count only if there are no others. */
    static AuthorizationState combine(Stream<AuthorizationState> items) {
        Set<AuthorizationState> states =
                items.filter(state -> state != CANCELED).collect(Collectors.toSet());
        if (states.size() > 1 && states.contains(APPROVED)) {
            return states.stream()
                    .filter(AuthorizationState::isOpen)
                    .max(Comparator.naturalOrder())
                    .orElse(MODIFIED);
        }
        return Stream.of(PENDED, REQUESTED, MODIFIED, APPROVED, DENIED, ANSWERED, REJECTED)
                .filter(states::contains)
                .findFirst()
                .orElse(CANCELED);
    }

    /** Returns whether the payer still owes a decision. */
    public boolean isOpen() {
        return this == REQUESTED || this == PENDED;
    }

    /** Returns whether the payer has approved at least a part. */
    public boolean isApproval() {
        return this == APPROVED || this == MODIFIED;
    }

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }
}

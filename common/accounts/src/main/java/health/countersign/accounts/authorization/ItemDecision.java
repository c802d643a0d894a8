package health.countersign.accounts.authorization;

import java.util.List;

/**
 * The part of a payer's decision that applies to one requested item.
 *
 * @param numbers the authorization numbers, starting with the item's own
 * @param approved the approved services, including those that the payer has added
 * @param reasons the texts of the payer's reasons, notes and errors, or their codes if they have no text
 */
public record ItemDecision(
        AuthorizationEntry entry,
        AuthorizationState state,
        List<String> numbers,
        List<ServiceScope> approved,
        List<String> reasons) {
    public ItemDecision {
        numbers = List.copyOf(numbers);
        approved = List.copyOf(approved);
        reasons = List.copyOf(reasons);
    }

    /** Returns whether this decision no longer approves something that an earlier one approved. */
    boolean revokes(ItemDecision earlier) {
        return earlier.approved.stream().anyMatch(old -> approved.stream().noneMatch(scope -> scope.includes(old)));
    }
}

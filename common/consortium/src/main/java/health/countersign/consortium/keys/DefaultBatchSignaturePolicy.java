package health.countersign.consortium.keys;

import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Chooses the default batch signature policy. */
public final class DefaultBatchSignaturePolicy {
    /**
     * The maximum number of organizations that can sign batches. The ledger allows at most 64 keys in a spending
     * condition (the rule for who must sign the next transaction). Each organization takes up two of these keys: its
     * seal key and its recovery key.
     */
    public static final int MAX_SIGNERS = 32;

    private static final int COMMITTEE_SIZE = 5;

    private DefaultBatchSignaturePolicy() {}

    /**
     * Returns the default policy for sealing batches, which requires a majority of the members. If there are more than
     * {@code MAX_SIGNERS} members, it requires a majority of a small committee instead.
     */
    public static EndorsementPolicy policyFor(List<PlannedFoundingMember> members) {
        return members.size() > MAX_SIGNERS
                ? committee(members)
                : FoundingTerms.majority(
                        members.stream().map(PlannedFoundingMember::id).toList());
    }

    /**
     * Returns a policy that requires a majority of a five-member committee. The committee is filled by taking one
     * member from each role in turn, starting with the role that has the most members. Within a role, members are taken
     * in list order.
     */
    public static EndorsementPolicy committee(List<PlannedFoundingMember> members) {
        Map<Set<Role>, List<OrganizationId>> byRoles = new LinkedHashMap<>();
        members.forEach(each -> byRoles.computeIfAbsent(each.roles(), roles -> new ArrayList<>())
                .add(each.id()));
        List<List<OrganizationId>> queues = byRoles.values().stream()
                .sorted(Comparator.comparingInt(kind -> -kind.size()))
                .toList();
        List<OrganizationId> chosen = new ArrayList<>();
        for (int round = 0; round < COMMITTEE_SIZE; round++) {
            int next = round;
            queues.stream().filter(queue -> next < queue.size()).forEach(queue -> chosen.add(queue.get(next)));
        }
        return FoundingTerms.majority(chosen.stream().limit(COMMITTEE_SIZE).toList());
    }
}

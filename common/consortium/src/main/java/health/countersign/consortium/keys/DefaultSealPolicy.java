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
public final class DefaultSealPolicy {
    /**
     * The maximum number of organizations that can sign batches. The ledger allows at most 64 keys to be authorized for
     * a lane's next transaction. Each organization needs two of them: its seal key and its recovery key.
     */
    public static final int MAX_SIGNERS = 32;

    private static final int COMMITTEE_SIZE = 5;

    private DefaultSealPolicy() {}

    /**
     * Returns a policy that requires a majority of the members, or a majority of a committee if there are too many
     * members.
     */
    public static EndorsementPolicy policyFor(List<FoundingOrganization> members) {
        return members.size() > MAX_SIGNERS
                ? committee(members)
                : FoundingAgreement.majority(
                        members.stream().map(FoundingOrganization::id).toList());
    }

    /**
     * Returns a policy that requires a majority of a five-member committee. The committee is filled by taking one
     * member from each role in turn, starting with the most common role. Members with the same role are taken in list
     * order.
     */
    static EndorsementPolicy committee(List<FoundingOrganization> members) {
        Map<Set<Role>, List<OrganizationId>> byRoles = new LinkedHashMap<>();
        members.forEach(each -> byRoles.computeIfAbsent(each.roles(), roles -> new ArrayList<>())
                .add(each.id()));
        List<List<OrganizationId>> queues = byRoles.values().stream()
                .sorted(Comparator.comparing(kind -> -kind.size()))
                .toList();
        List<OrganizationId> chosen = new ArrayList<>();
        for (int round = 0; round < COMMITTEE_SIZE; round++) {
            int next = round;
            queues.stream().filter(queue -> next < queue.size()).forEach(queue -> chosen.add(queue.get(next)));
        }
        return FoundingAgreement.majority(chosen.stream().limit(COMMITTEE_SIZE).toList());
    }
}

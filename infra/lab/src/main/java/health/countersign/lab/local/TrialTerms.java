package health.countersign.lab.local;

import health.countersign.consortium.keys.DefaultBatchSignaturePolicy;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.OrganizationId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the founding terms of a consortium of a given size, for measurements and tests. */
public final class TrialTerms {
    private static final int MIN_SIZE = 5;
    private static final int MAX_SIZE = 400;

    private TrialTerms() {}

    /**
     * Returns the agreement for a trial consortium that runs the given number of organizations on one machine. A fifth
     * of the organizations are billing offices, a fifth are insurers, and the rest are hospitals. Regardless of the
     * size, five organizations sign batches and each card has four parties.
     *
     * @throws IllegalArgumentException if there are fewer than 5 or more than 400 organizations
     */
    public static FoundingTerms ofSize(int organizations) {
        if (organizations < MIN_SIZE || organizations > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "a trial consortium must have %d to %d organizations".formatted(MIN_SIZE, MAX_SIZE));
        }
        int fifth = organizations / 5;
        List<PlannedFoundingMember> hospitals = numbered("hospital", "medical", organizations - 2 * fifth);
        List<PlannedFoundingMember> offices = numbered("office", "billing", fifth);
        List<PlannedFoundingMember> insurers = numbered("insurer", "insurance", fifth);
        Map<OrganizationId, List<OrganizationId>> lists = new HashMap<>();
        for (int n = 0; n < hospitals.size(); n++) {
            lists.put(
                    hospitals.get(n).id(),
                    List.of(
                            hospitals.get((n + 1) % hospitals.size()).id(),
                            offices.get(n % fifth).id(),
                            insurers.get(n % fifth).id()));
        }
        List<PlannedFoundingMember> all =
                Stream.of(hospitals, offices, insurers).flatMap(List::stream).toList();
        FoundingTerms defaults = FoundingTerms.withDefaults("trial", all, "embedded");
        return new FoundingTerms(
                defaults.id(),
                all,
                defaults.sections(),
                DefaultBatchSignaturePolicy.committee(all),
                1,
                defaults.ledger(),
                Optional.of(lists),
                Map.of(insurers.getFirst().id(), FoundingTerms.SAMPLE_INSURER),
                Optional.empty());
    }

    private static List<PlannedFoundingMember> numbered(String name, String role, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n ->
                        PlannedFoundingMember.of(String.format(Locale.ROOT, "%s-%03d", name, n), name + " " + n, role))
                .toList();
    }
}

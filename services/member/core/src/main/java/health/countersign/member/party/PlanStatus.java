package health.countersign.member.party;

import health.countersign.domain.OrganizationId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a plan covers the patient, according to the statements on her cards.
 *
 * @param since the ledger's block with the latest statement that supports this status
 */
public record PlanStatus(boolean covers, long since) {
    /** Returns the status of a plan, or empty if no statement names it. The plan's own statements prevail. */
    public static Optional<PlanStatus> of(OrganizationId plan, List<CoverageStatement> all, Instant now) {
        List<CoverageStatement> statements = all.stream()
                .filter(each -> each.plan().equals(Optional.of(plan)))
                .toList();
        List<CoverageStatement> own =
                statements.stream().filter(CoverageStatement::isOwn).toList();
        Stream<CoverageStatement> covering = statements.stream()
                .filter(each -> each.isCurrent(now))
                .filter(each -> each.isOwn()
                        || own.stream().allMatch(stated -> each.height() > stated.height() && !each.repeats(stated)));
        return latest(true, covering)
                .or(() -> latest(false, own.stream()))
                .or(() -> latest(false, statements.stream()));
    }

    private static Optional<PlanStatus> latest(boolean covers, Stream<CoverageStatement> statements) {
        return statements.map(CoverageStatement::height).max(Long::compare).map(since -> new PlanStatus(covers, since));
    }
}

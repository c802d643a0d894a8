package health.countersign.accounts.authorization;

import health.countersign.accounts.authorization.AuthorizationFinding.Cause;
import health.countersign.accounts.authorization.AuthorizationItem.Grant;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The approvals of one requested item, and the quantities that bills have used of them. */
final class ItemAllowance {
    private final Authorization authorization;
    private final AuthorizationItem item;
    private final List<Grant> grants;
    private final Map<Counter, BigDecimal> used = new HashMap<>();
    private final Map<Counter, Set<String>> visitDays = new HashMap<>();

    /** Identifies one component of one approved service. */
    private record Counter(String decision, int scope, BilledLine.Component component) {}

    ItemAllowance(Authorization authorization, AuthorizationItem item) {
        this.authorization = authorization;
        this.item = item;
        this.grants = item.grants();
    }

    Authorization authorization() {
        return authorization;
    }

    /** Returns the approvals that have the line's code and days, regardless of the quantity. */
    List<Grant> exactGrants(BilledLine line) {
        return validGrants(line, scope -> scope.matches(line.service()));
    }

    /** Returns the approvals for the line's days whose service cannot be compared with the line's. */
    List<Grant> generalGrants(BilledLine line) {
        return validGrants(line, scope -> !line.numbers().isEmpty() && scope.isGeneralFor(line.service()));
    }

    private List<Grant> validGrants(BilledLine line, Predicate<ServiceScope> hasService) {
        return grants.stream()
                .filter(grant -> !ServiceDays.isBefore(grant.lastDay(), line.day()))
                .filter(grant -> grant.decision().approved().stream()
                        .anyMatch(scope -> hasService.test(scope) && hasDays(scope, line)))
                .toList();
    }

    /** Without a number or an approved period, nothing relates care from before the request to the approval. */
    private boolean hasDays(ServiceScope scope, BilledLine line) {
        boolean isUnrelated = line.numbers().isEmpty()
                && scope.days().start().isEmpty()
                && ServiceDays.isBefore(
                        line.day(),
                        ServiceDays.dayOf(authorization.firstRequest().time()));
        return !isUnrelated && scope.days().admits(line.service().days());
    }

    /**
     * Uses up to the given quantity of a line, and returns the rest. A later decision restates the item's total, so the
     * line counts against every decision that has it.
     */
    BigDecimal use(BilledLine line, BigDecimal quantity) {
        BigDecimal least = quantity;
        for (Grant grant : grants) {
            List<ServiceScope> scopes = grant.decision().approved();
            BigDecimal rest = quantity;
            for (int index = 0; index < scopes.size() && rest.signum() > 0; index++) {
                Counter counter = new Counter(grant.decision().entry().id(), index, line.component());
                rest = rest.subtract(take(counter, scopes.get(index), line, rest));
            }
            least = ServiceDays.isBefore(grant.lastDay(), line.day()) ? least : least.min(rest);
        }
        return least;
    }

    private BigDecimal take(Counter counter, ServiceScope scope, BilledLine line, BigDecimal wanted) {
        if (!scope.matches(line.service()) || !hasDays(scope, line)) {
            return BigDecimal.ZERO;
        }
        if (scope.quantity().isEmpty()) {
            return wanted;
        }
        BigDecimal limit = scope.quantity().get();
        if (scope.countsVisits() && !line.service().countsVisits()) {
            Set<String> days = visitDays.computeIfAbsent(counter, key -> new HashSet<>());
            if (!days.contains(line.day())
                    && takeUnits(counter, limit, BigDecimal.ONE).signum() > 0) {
                days.add(line.day());
            }
            return days.contains(line.day()) ? wanted : BigDecimal.ZERO;
        }
        return takeUnits(counter, limit, wanted);
    }

    private BigDecimal takeUnits(Counter counter, BigDecimal limit, BigDecimal wanted) {
        BigDecimal taken = wanted.min(limit.subtract(used.getOrDefault(counter, BigDecimal.ZERO)));
        used.merge(counter, taken, BigDecimal::add);
        return taken;
    }

    /** Returns whether the line has a code that was requested or approved in this item. */
    boolean mentions(BilledLine line) {
        return allScopes().anyMatch(scope -> scope.matches(line.service()));
    }

    /** Returns why this item does not cover a line, or empty if their codes cannot be compared. */
    Optional<Cause> explain(BilledLine line) {
        if (!exactGrants(line).isEmpty()) {
            return Optional.of(Cause.QUANTITY);
        }
        Predicate<ServiceScope> applies = scope -> scope.matches(line.service()) || scope.isGeneralFor(line.service());
        List<ServiceScope> approved = approvedScopes().filter(applies).toList();
        if (!approved.isEmpty()) {
            return Optional.of(approved.stream().anyMatch(scope -> hasDays(scope, line)) ? Cause.ENDED : Cause.DATE);
        }
        if (mentions(line)
                || (!authorization.state().isApproval() && allScopes().anyMatch(applies))) {
            // The answer can be that the service needs no authorization (NA).
            return Optional.of(Cause.NOT_APPROVED).filter(cause -> item.state() != AuthorizationState.ANSWERED);
        }
        return Optional.of(Cause.CODE).filter(cause -> allScopes().anyMatch(line.service()::isComparableTo));
    }

    private Stream<ServiceScope> approvedScopes() {
        return grants.stream().flatMap(grant -> grant.decision().approved().stream());
    }

    private Stream<ServiceScope> allScopes() {
        return Stream.concat(item.versions().map(ItemVersion::scope), approvedScopes());
    }
}

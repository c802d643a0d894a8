package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationFinding.Cause;
import health.countersign.accounts.authorization.AuthorizationFinding.Denial;
import health.countersign.accounts.authorization.AuthorizationItem.Grant;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.Payer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks a patient's bills against the approvals, in the order in which they use up the approved quantities. */
final class BillChecker {
    private final ClaimIndex index;
    private final BiPredicate<JsonNode, JsonNode> arrivedBefore;
    private final Map<PayerKey, List<ItemAllowance>> byNumber = new HashMap<>();
    private final Map<PayerKey, List<ItemAllowance>> byProvider = new HashMap<>();
    private final Map<List<Object>, Optional<Coverage>> coveredServices = new HashMap<>();
    private final Set<PayerKey> billedPlans = new HashSet<>();
    private final List<AuthorizationFinding> findings = new ArrayList<>();
    private final Map<String, List<JsonNode>> bills = new HashMap<>();
    private final Map<String, List<JsonNode>> denialResponses = new HashMap<>();
    private final Map<String, List<ApprovedLine>> approvals = new HashMap<>();

    /** A number, a provider or a health plan at one payer. Two payers can issue the same number. */
    private record PayerKey(String payer, String value) {}

    /** The approvals that cover a line. They are exact if they state the line's code. */
    private record Coverage(ItemAllowance allowance, List<Grant> grants, boolean isExact) {
        Cause cause(BilledLine line) {
            Cause exact = line.numbers().isEmpty() ? Cause.NUMBER_OMITTED : Cause.APPROVED;
            return isExact ? exact : Cause.APPROVED_IN_GENERAL;
        }

        ApprovedLine approve(BilledLine line) {
            String number =
                    grants.getLast().decision().numbers().stream().findFirst().orElse("");
            return new ApprovedLine(line.sequence(), allowance.authorization().id(), cause(line), number);
        }
    }

    private record CheckedLine(BilledLine line, List<ItemAllowance> candidates, Optional<Coverage> coverage) {
        /** Returns the authorizations whose number the line states, or else the one whose approval it uses. */
        Stream<String> authorizationIds() {
            return (line.numbers().isEmpty() ? coverage.map(Coverage::allowance).stream() : candidates.stream())
                    .map(item -> item.authorization().id())
                    .distinct();
        }
    }

    BillChecker(List<Authorization> authorizations, ClaimIndex index, BiPredicate<JsonNode, JsonNode> arrivedBefore) {
        this.index = index;
        this.arrivedBefore = arrivedBefore;
        for (Authorization each : authorizations) {
            List<ItemAllowance> items = each.items().stream()
                    .map(item -> new ItemAllowance(each, item))
                    .toList();
            BilledLine.normalize(each.numbers().stream())
                    .forEach(number -> byNumber.computeIfAbsent(
                                    new PayerKey(each.payer(), number), key -> new ArrayList<>())
                            .addAll(items));
            PayerKey provider =
                    new PayerKey(each.payer(), provider(each.latestRequest().resource()));
            byProvider.computeIfAbsent(provider, key -> new ArrayList<>()).addAll(items);
        }
    }

    BillAudit check(Function<JsonNode, Optional<String>> payerOf) {
        if (!byProvider.isEmpty()) {
            index.claims().stream()
                    .filter(ClaimIndex::isBill)
                    .forEach(bill -> payerOf.apply(bill)
                            .map(payer -> new PayerKey(
                                    payer, Payer.listedIn(bill).get(0).key()))
                            .ifPresent(billedPlans::add));
            validBills().forEach(bill -> payerOf.apply(bill).ifPresent(payer -> checkBill(bill, payer)));
        }
        return new BillAudit(findings, bills, denialResponses, approvals);
    }

    /** Returns the bills in the order of their arrival. A correction takes the position of the bill it replaces. */
    private Stream<JsonNode> validBills() {
        Map<JsonNode, Integer> positions = new HashMap<>();
        for (JsonNode claim : index.claims()) {
            int own = positions.size();
            positions.put(
                    claim.path("id"),
                    index.priorClaims(claim).stream()
                            .map(prior -> positions.getOrDefault(prior.path("id"), own))
                            .reduce(own, Math::min));
        }
        return index.claims().stream()
                .filter(claim ->
                        ClaimIndex.isBill(claim) && !index.initialState(claim).isClosed())
                .sorted(Comparator.comparing(claim -> positions.get(claim.path("id"))));
    }

    private void checkBill(JsonNode bill, String payer) {
        DenialFinder denials = new DenialFinder(bill, index);
        if (denials.isRejected()) {
            return;
        }
        Map<ServiceScope, Integer> occurrences = new HashMap<>();
        List<CheckedLine> lines = new ArrayList<>();
        for (BilledLine line : BilledLine.of(bill)) {
            lines.add(checkLine(line, payer, occurrences.merge(line.service(), 1, Integer::sum)));
        }
        boolean isWhollyApproved =
                lines.stream().allMatch(each -> each.coverage().isPresent());
        boolean hasRequestedService = lines.stream()
                .anyMatch(each -> each.candidates().stream().anyMatch(item -> item.mentions(each.line())));
        for (CheckedLine each : lines) {
            each.coverage()
                    .ifPresentOrElse(
                            coverage -> denials.of(each.line(), isWhollyApproved)
                                    .forEach(denial -> reportIgnored(each.line(), coverage, denial)),
                            () -> reportExceeded(each, hasRequestedService));
        }
        collectHistory(bill, lines, denials);
        approvals.put(
                bill.path("id").asText(),
                lines.stream()
                        .flatMap(each -> each.coverage().map(coverage -> coverage.approve(each.line())).stream())
                        .toList());
    }

    private void collectHistory(JsonNode bill, List<CheckedLine> lines, DenialFinder denials) {
        Map<String, Set<JsonNode>> responses = new HashMap<>();
        lines.forEach(each -> each.authorizationIds().forEach(id -> {
            Set<JsonNode> found =
                    responses.computeIfAbsent(id, key -> Collections.newSetFromMap(new IdentityHashMap<>()));
            denials.of(each.line(), true).forEach(denial -> found.add(denial.response()));
        }));
        responses.forEach((id, found) -> {
            bills.computeIfAbsent(id, key -> new ArrayList<>()).add(bill);
            denialResponses.computeIfAbsent(id, key -> new ArrayList<>()).addAll(found);
        });
    }

    /** A service that another bill repeats, as a resubmission or a secondary claim does, uses its quantity once. */
    private CheckedLine checkLine(BilledLine line, String payer, int occurrence) {
        PayerKey provider = new PayerKey(payer, provider(line.bill()));
        List<ItemAllowance> candidates = line.numbers().isEmpty() && !isForLaterPlan(line.bill(), payer)
                ? byProvider.getOrDefault(provider, List.of())
                : line.numbers().stream()
                        .flatMap(number -> byNumber.getOrDefault(new PayerKey(payer, number), List.of()).stream())
                        .distinct()
                        .toList();
        String undatedBill =
                line.service().days().isStated() ? "" : line.bill().path("id").asText();
        List<Object> service = List.of(provider, line.service(), line.component(), occurrence, undatedBill);
        Optional<Coverage> coverage = coveredServices
                .getOrDefault(service, Optional.empty())
                .filter(earlier -> candidates.contains(earlier.allowance()))
                .or(() -> cover(line, candidates));
        coveredServices.merge(service, coverage, (earlier, later) -> later.or(() -> earlier));
        return new CheckedLine(line, candidates, coverage);
    }

    /**
     * Returns whether the payer also receives the bills of a health plan that pays before this bill's plan. Its
     * approvals then belong to that plan, unless this bill states their number.
     */
    private boolean isForLaterPlan(JsonNode bill, String payer) {
        List<Payer> plans = Payer.listedIn(bill);
        return plans.stream()
                .filter(plan -> plan.rank() < plans.get(0).rank())
                .anyMatch(plan -> billedPlans.contains(new PayerKey(payer, plan.key())));
    }

    private static Optional<Coverage> cover(BilledLine line, List<ItemAllowance> candidates) {
        BigDecimal rest = line.quantity();
        for (ItemAllowance item : candidates) {
            List<Grant> grants = item.exactGrants(line);
            rest = grants.isEmpty() ? rest : item.use(line, rest);
            if (!grants.isEmpty() && rest.signum() == 0) {
                return Optional.of(new Coverage(item, grants, !grants.stream().allMatch(Grant::isUnspecific)));
            }
        }
        if (candidates.stream().anyMatch(item -> item.mentions(line))) {
            return Optional.empty();
        }
        return candidates.stream()
                .map(item -> new Coverage(item, item.generalGrants(line), false))
                .filter(coverage -> !coverage.grants().isEmpty())
                .findFirst();
    }

    private void reportIgnored(BilledLine line, Coverage coverage, Denial denial) {
        boolean hasNumber = !line.numbers().isEmpty();
        boolean wasApproved = coverage.grants().stream()
                .anyMatch(grant -> !arrivedBefore.test(
                        denial.response(), grant.decision().entry().resource()));
        boolean contradicts =
                coverage.isExact() || (hasNumber && denial.reason().equals(Denial.AUTHORIZATION_ABSENT));
        if (wasApproved && contradicts) {
            findings.add(finding(coverage.allowance(), coverage.cause(line), line, Optional.of(denial)));
        }
    }

    /** Beside the requested service, a bill often has items that need no authorization, such as supplies. */
    private void reportExceeded(CheckedLine checked, boolean hasRequestedService) {
        BilledLine line = checked.line();
        checked.candidates().stream()
                .filter(item -> !line.numbers().isEmpty())
                .flatMap(item -> item.explain(line).map(cause -> finding(item, cause, line, Optional.empty())).stream())
                .max(Comparator.comparing(AuthorizationFinding::cause))
                .filter(finding -> finding.cause() != Cause.CODE || line.hasOwnNumber() || !hasRequestedService)
                .ifPresent(findings::add);
    }

    private static AuthorizationFinding finding(
            ItemAllowance item, Cause cause, BilledLine line, Optional<Denial> denial) {
        return new AuthorizationFinding(item.authorization().id(), cause, line.bill(), line.sequence(), denial);
    }

    private static String provider(JsonNode claim) {
        return claim.at("/provider/identifier/value")
                .asText(claim.path("provider").toString());
    }
}

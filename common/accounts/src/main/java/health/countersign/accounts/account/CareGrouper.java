package health.countersign.accounts.account;

import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the claims that bill the same care, and among them the claims that bill the same charge to several payers. */
final class CareGrouper {
    private final Map<String, String> parents = new HashMap<>();

    private CareGrouper() {}

    /**
     * Groups claims into accounts. Two claims share an account if one replaces the other, or if one provider bills the
     * same visit, or the same service on the same day, in one currency.
     */
    static Collection<List<BilledClaim>> group(List<BilledClaim> claims, ClaimIndex index) {
        CareGrouper groups = new CareGrouper();
        Map<List<String>, List<BilledClaim>> providersByCare = new HashMap<>();
        Map<String, BilledClaim> byId = new HashMap<>();
        claims.forEach(claim -> byId.put(claim.id(), claim));
        for (BilledClaim claim : claims) {
            index.priorClaims(claim.resource()).stream()
                    .map(prior -> byId.get(prior.path("id").asText()))
                    .filter(prior -> prior != null && prior.currency().equals(claim.currency()))
                    .forEach(prior -> groups.join(prior, claim));
            Stream.concat(claim.visits().stream(), claim.services().keySet().stream())
                    .map(care ->
                            providersByCare.computeIfAbsent(List.of(care, claim.currency()), key -> new ArrayList<>()))
                    .forEach(providers -> providers.stream()
                            .filter(other -> hasSameProvider(claim, other))
                            .findFirst()
                            .ifPresentOrElse(other -> groups.join(other, claim), () -> providers.add(claim)));
        }
        return claims.stream()
                .collect(Collectors.groupingBy(
                        claim -> groups.root(claim.id()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private void join(BilledClaim one, BilledClaim other) {
        String first = root(one.id());
        String second = root(other.id());
        if (!first.equals(second)) {
            parents.put(second, first);
        }
    }

    private String root(String id) {
        String root = id;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        return root;
    }

    /** Compares the most reliable element that both claims have. */
    private static boolean hasSameProvider(BilledClaim one, BilledClaim other) {
        for (String element : List.of("/provider/identifier/value", "/provider/reference", "/provider/display")) {
            String ours = one.resource().at(element).asText();
            String theirs = other.resource().at(element).asText();
            if (!ours.isEmpty() && !theirs.isEmpty()) {
                return ours.equalsIgnoreCase(theirs);
            }
        }
        return one.resource().path("provider").equals(other.resource().path("provider"));
    }

    /** Returns whether a claim asks another payer for a charge that an earlier claim of its account has made. */
    static boolean repeatsCharge(BilledClaim later, BilledClaim earlier) {
        boolean isLaterPayer = later.rank() > earlier.rank();
        boolean isOtherPayer = !later.payerDebt()
                .debtor()
                .id()
                .equals(earlier.payerDebt().debtor().id());
        if (!(isLaterPayer || isOtherPayer) || !isPriced(later) || !isPriced(earlier)) {
            return false;
        }
        boolean sharesVisit = !Collections.disjoint(later.visits(), earlier.visits());
        if (!Collections.disjoint(later.services().keySet(), earlier.services().keySet())) {
            // Two visits on one day can have different primary payers. Linked cards can each have a copy of one visit.
            return isLaterPayer
                    || sharesVisit
                    || later.visits().isEmpty()
                    || earlier.visits().isEmpty();
        }
        // A later payer can require other codes for the same services. The sessions of one visit have equal charges.
        boolean sharesDay = later.days().isEmpty()
                || earlier.days().isEmpty()
                || !Collections.disjoint(later.days(), earlier.days());
        return sharesVisit && isLaterPayer && sharesDay && later.charge().equals(earlier.charge());
    }

    /**
     * Finds the claims that repeat a claim on another card. Reviewers refuse such a claim, but not before the cards are
     * linked. Of identical claims, the first that the payer has accepted is the original.
     *
     * @return the original of each duplicate
     */
    static Map<BilledClaim, BilledClaim> duplicates(List<BilledClaim> claims) {
        Map<List<Object>, BilledClaim> originals = new HashMap<>();
        Map<BilledClaim, BilledClaim> duplicates = new HashMap<>();
        claims.stream()
                .filter(claim -> isPriced(claim) && !claim.services().isEmpty())
                .sorted(Comparator.comparing((BilledClaim claim) -> claim.state() != ClaimState.PAID_IN_PART)
                        .thenComparing(BilledClaim::isRefused))
                .forEach(claim -> {
                    BilledClaim original = originals.computeIfAbsent(billedContent(claim), content -> claim);
                    if (!original.resource()
                            .at("/meta/source")
                            .equals(claim.resource().at("/meta/source"))) {
                        duplicates.put(claim, original);
                    }
                });
        return duplicates;
    }

    private static List<Object> billedContent(BilledClaim claim) {
        return List.of(
                claim.payerDebt().debtor().id(),
                claim.rank(),
                claim.charge(),
                claim.services(),
                claim.resource().path("item").findValues("modifier"),
                claim.resource().path("careTeam").findValuesAsText("value"));
    }

    private static boolean isPriced(BilledClaim claim) {
        return claim.isOpen()
                && claim.charge().filter(charge -> charge.signum() > 0).isPresent();
    }

    /** Returns the part of a claim's charge that the given earlier claims for the same charge do not include. */
    static BigDecimal additionalCharge(BilledClaim claim, List<BilledClaim> earlier) {
        BigDecimal charge = claim.charge().orElse(BigDecimal.ZERO);
        if (earlier.isEmpty()
                || earlier.stream().anyMatch(other -> other.charge().equals(claim.charge()))) {
            return earlier.isEmpty() ? charge : BigDecimal.ZERO;
        }
        return claim.services().entrySet().stream()
                .filter(service ->
                        earlier.stream().noneMatch(other -> other.services().containsKey(service.getKey())))
                .map(Map.Entry::getValue)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}

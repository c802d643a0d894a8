package health.countersign.accounts.account;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Collects the postings of one account, and keeps the balance of each debt. Amounts of zero are not posted. */
final class PostingJournal {
    private record Movement(Debt debt, BigDecimal amount, Optional<Debt> from) {
        Movement(Debt debt, BigDecimal amount) {
            this(debt, amount, Optional.empty());
        }
    }

    private record Series(String source, String claim, Posting.Kind kind) {}

    private record Total(String claim, Posting.Kind kind) {}

    private final List<Posting> postings = new ArrayList<>();
    private final Map<String, Map<Debt, BigDecimal>> balances = new LinkedHashMap<>();
    private final Map<Series, Integer> counts = new HashMap<>();
    private final Map<Total, BigDecimal> totals = new HashMap<>();

    void charge(PostingSource source, Debt debt, BigDecimal amount, String reason) {
        post(Posting.Kind.CHARGE, source, new Movement(debt, amount), reason, Optional.empty());
    }

    void pay(PostingSource source, Debt debt, BigDecimal amount, String reason) {
        post(Posting.Kind.PAYMENT, source, new Movement(debt, amount.negate()), reason, Optional.empty());
    }

    void writeOff(PostingSource source, Debt debt, BigDecimal amount, String reason) {
        post(Posting.Kind.ADJUSTMENT, source, new Movement(debt, amount.negate()), reason, Optional.empty());
    }

    void transfer(PostingSource source, Debt from, Debt to, BigDecimal amount, String reason) {
        post(Posting.Kind.TRANSFER, source, new Movement(to, amount, Optional.of(from)), reason, Optional.empty());
    }

    /** Runs an action, and then reverses each posting that the action has added. */
    void postAndReverse(Runnable action, PostingSource cause) {
        int start = postings.size();
        action.run();
        for (Posting each : List.copyOf(postings.subList(start, postings.size()))) {
            Movement back = new Movement(each.debt(), each.amount().negate(), each.from());
            post(Posting.Kind.REVERSAL, cause, back, each.reason(), Optional.of(each));
        }
    }

    /** Runs an action whose postings offset each other, and count neither as paid nor as written off. */
    void postOutsideTotals(Runnable action) {
        Map<Total, BigDecimal> before = Map.copyOf(totals);
        action.run();
        totals.clear();
        totals.putAll(before);
    }

    /** Transfers the positive balances of the given debts to another debt, in order, up to a limit. */
    void collect(PostingSource source, List<Debt> debts, Debt to, BigDecimal limit) {
        BigDecimal rest = limit;
        for (Debt from : debts) {
            BigDecimal amount = balance(from).min(rest);
            if (amount.signum() > 0 && !from.equals(to)) {
                transfer(source, from, to, amount, "");
                rest = rest.subtract(amount);
            }
        }
    }

    private void post(
            Posting.Kind kind, PostingSource source, Movement movement, String reason, Optional<Posting> reverses) {
        Debt debt = movement.debt();
        BigDecimal amount = movement.amount();
        if (amount.signum() == 0) {
            return;
        }
        int position = counts.merge(new Series(source.reference(), debt.claim(), kind), 1, Integer::sum);
        String name = String.join(" ", source.reference(), debt.claim(), kind.name(), Integer.toString(position));
        String id =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        postings.add(new Posting(id, kind, source, debt, amount, movement.from(), reason, reverses));
        totals.merge(new Total(debt.claim(), reverses.map(Posting::kind).orElse(kind)), amount, BigDecimal::add);
        add(debt, amount);
        movement.from().ifPresent(reduced -> add(reduced, amount.negate()));
    }

    private void add(Debt debt, BigDecimal amount) {
        balances.computeIfAbsent(debt.claim(), claim -> new LinkedHashMap<>()).merge(debt, amount, BigDecimal::add);
    }

    BigDecimal balance(Debt debt) {
        return balances.getOrDefault(debt.claim(), Map.of()).getOrDefault(debt, BigDecimal.ZERO);
    }

    BigDecimal balance(List<Debt> debts) {
        return debts.stream().map(this::balance).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns the debts of the given claims that have postings. */
    List<Debt> debts(List<BilledClaim> claims) {
        return claims.stream()
                .flatMap(claim -> balances.getOrDefault(claim.id(), Map.of()).keySet().stream())
                .toList();
    }

    List<Debt> debts(List<BilledClaim> claims, Debtor.Kind kind) {
        return debts(claims).stream().filter(debt -> debt.isOf(kind)).toList();
    }

    /** Returns the amount by which the payments or the adjustments have reduced the debts of the given claims. */
    BigDecimal credited(List<BilledClaim> claims, Posting.Kind kind) {
        return claims.stream()
                .map(claim -> totals.getOrDefault(new Total(claim.id(), kind), BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::subtract);
    }

    /** Returns the postings by date. Postings of one day keep the order in which they were added. */
    List<Posting> postings() {
        return postings.stream()
                .sorted(Comparator.comparing(posting -> posting.source().date()))
                .toList();
    }
}

package health.countersign.accounts.account;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A provider's account for one episode of care: its claims to all payers, with their corrections.
 *
 * @param id the id of the account's first Claim
 * @param claims the claims, in the order of their payers and then of their dates
 * @param postings the postings, by date
 */
public record Account(String id, String currency, List<ClaimSummary> claims, List<Posting> postings) {
    public Account {
        claims = List.copyOf(claims);
        postings = List.copyOf(postings);
    }

    /** Returns the amount that each debtor with a posting owes. It is negative if the debtor has a credit. */
    public Map<Debtor, BigDecimal> debts() {
        // Two claims can spell the name of one payer differently.
        Map<List<Object>, Debtor> spellings = new HashMap<>();
        Map<Debtor, BigDecimal> debts = new LinkedHashMap<>();
        BiConsumer<Debtor, BigDecimal> add = (debtor, amount) -> debts.merge(
                spellings.computeIfAbsent(List.of(debtor.kind(), debtor.id()), key -> debtor), amount, BigDecimal::add);
        for (Posting posting : postings) {
            posting.from()
                    .ifPresent(
                            from -> add.accept(from.debtor(), posting.amount().negate()));
            add.accept(posting.debt().debtor(), posting.amount());
        }
        return debts;
    }

    /** Returns the amount that all debtors owe together. */
    public BigDecimal balance() {
        return claims.stream().map(ClaimSummary::balance).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}

package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The accounts of one patient. All states and amounts that the product reports for claims come from here.
 *
 * <pre>{@code
 * AccountBook book = new AccountBook(new ClaimIndex(resources, replaced), payment -> false);
 * book.summary(claim).ifPresent(summary -> show(summary.state(), summary.balance()));
 * }</pre>
 */
public final class AccountBook {
    private final List<Account> accounts = new ArrayList<>();
    private final Map<String, Account> accountsByClaim = new HashMap<>();
    private final Map<String, ClaimSummary> summaries = new HashMap<>();

    /**
     * Posts all claims of an index, except drafts and preauthorizations.
     *
     * @param isWrittenByPayer tests whether an insurer has written a version of a payment
     */
    public AccountBook(ClaimIndex index, Predicate<JsonNode> isWrittenByPayer) {
        List<BilledClaim> claims = index.claims().stream()
                .filter(ClaimIndex::isBill)
                .map(claim -> new BilledClaim(claim, index, isWrittenByPayer))
                .sorted(Comparator.comparingInt(BilledClaim::rank)
                        .thenComparing(claim -> claim.resource().path("created").asText()))
                .toList();
        for (List<BilledClaim> group : CareGrouper.group(claims, index)) {
            Account account = post(group, isWrittenByPayer);
            accounts.add(account);
            for (ClaimSummary summary : account.claims()) {
                accountsByClaim.put(summary.id(), account);
                summaries.put(summary.id(), summary);
            }
        }
    }

    private static Account post(List<BilledClaim> claims, Predicate<JsonNode> isWrittenByPayer) {
        PostingJournal journal = new PostingJournal();
        Map<BilledClaim, List<BilledClaim>> earlier = new HashMap<>();
        Map<BilledClaim, List<BilledClaim>> later = new HashMap<>();
        Map<BilledClaim, BilledClaim> duplicates = CareGrouper.duplicates(claims);
        for (int position = 0; position < claims.size(); position++) {
            BilledClaim claim = claims.get(position);
            List<BilledClaim> repeated = claims.subList(0, position).stream()
                    .filter(other -> !duplicates.containsKey(claim) && !duplicates.containsKey(other))
                    .filter(other -> CareGrouper.repeatsCharge(claim, other))
                    .toList();
            earlier.put(claim, repeated);
            later.put(claim, new ArrayList<>());
            repeated.forEach(other -> later.get(other).add(claim));
            ClaimPoster poster = new ClaimPoster(journal, claim, repeated);
            Optional.ofNullable(duplicates.get(claim)).ifPresentOrElse(poster::postDuplicateOf, poster::post);
        }
        new PaymentPoster(journal, claims, isWrittenByPayer).post();
        return new Account(
                claims.get(0).id(),
                claims.get(0).currency(),
                claims.stream()
                        .map(claim ->
                                new ClaimSummarizer(journal, claim, earlier.get(claim), later.get(claim)).summarize())
                        .toList(),
                journal.postings());
    }

    public List<Account> accounts() {
        return List.copyOf(accounts);
    }

    /** Returns the account of a Claim. Returns empty for a draft and for a preauthorization. */
    public Optional<Account> account(JsonNode claim) {
        return Optional.ofNullable(accountsByClaim.get(claim.path("id").asText()));
    }

    /** Returns the state and the amounts of a Claim. Returns empty for a draft and for a preauthorization. */
    public Optional<ClaimSummary> summary(JsonNode claim) {
        return Optional.ofNullable(summaries.get(claim.path("id").asText()));
    }
}

package health.countersign.lab.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the books with the accounts and the receivables that a member's service reports. The service must
 * report the relationships that the member is part of, and no others.
 *
 * @param permanent the postings of the earlier steps that must neither change nor disappear
 */
record AccountReconciler(Books books, ConsortiumDriver driver, String member, Set<String> permanent) {

    AccountReconciler(Books books, ConsortiumDriver driver, String member) {
        this(books, driver, member, new HashSet<>());
    }

    List<String> differences() {
        Comparison comparison = new Comparison(member);
        Set<String> postings = new HashSet<>();
        Map<String, Claim> claims = books.visits.stream()
                .flatMap(visit -> visit.claims.stream())
                .collect(Collectors.toMap(claim -> "Claim/" + claim.id, claim -> claim));
        for (Person person : books.people) {
            for (Person.Card card : person.cards) {
                JsonNode accounts = driver.read(member, "/v1/cards/" + card.id() + "/accounts")
                        .path("accounts");
                expectAccounts(comparison, person, card);
                accounts.forEach(account -> addAccount(comparison, card, account, claims));
                accounts.forEach(account -> permanentPostings(account).forEach(postings::add));
            }
        }
        permanent.stream()
                .filter(posting -> !postings.contains(posting))
                .forEach(posting -> comparison.expect("postings that have changed or disappeared", posting));
        compareReceivables(comparison, claims);
        List<String> differences = comparison.differences();
        if (differences.isEmpty()) {
            permanent.addAll(postings);
        }
        return differences;
    }

    /** Returns the charges, payments and payers' adjustments. Transfers and the office's write-offs are recomputed. */
    private static Stream<String> permanentPostings(JsonNode account) {
        return account.path("postings")
                .valueStream()
                .map(posting -> Stream.of("kind", "source", "claim", "amount", "id")
                        .map(field -> posting.path(field).asText())
                        .collect(Collectors.joining(" ")))
                .filter(posting -> posting.matches("(charge |payment |adjustment ClaimResponse/).*"));
    }

    private List<Account> accounts() {
        return books.visits.stream()
                .flatMap(visit -> visit.accountAt(member).stream())
                .toList();
    }

    private void expectAccounts(Comparison comparison, Person person, Person.Card card) {
        for (Account account : accounts()) {
            if (account.visit().person.equals(person)
                    && (person.isLinked
                            || account.claims().getFirst().encounter.card().equals(card))) {
                comparison.expect(
                        accountKey(names(account.claims().stream()), card),
                        account.debts() + ", receipts " + account.receipts());
            }
        }
    }

    private static void addAccount(
            Comparison comparison, Person.Card card, JsonNode account, Map<String, Claim> claims) {
        Map<String, Long> debts = new TreeMap<>();
        for (JsonNode debtor : account.path("debtors")) {
            debts.merge(debtor.path("id").asText(debtor.path("kind").asText()), cents(debtor, "balance"), Long::sum);
        }
        debts.values().removeIf(debt -> debt == 0);
        comparison.found(
                accountKey(names(account.path("claims").valueStream(), claims), card),
                debts + ", receipts " + receipts(account));
        account.path("claims").forEach(row -> compareFindings(comparison, row, claims));
        if (cents(account, "balance") != total(debts.values())) {
            comparison.found("accounts that do not add up", account.toString());
        }
    }

    /** Returns the patient's payments and refunds that no posting reverses, by receipt number. */
    private static Map<String, Long> receipts(JsonNode account) {
        List<String> reversed = account.path("postings").findValuesAsText("reverses");
        return account.path("postings")
                .valueStream()
                .filter(posting -> posting.path("kind").asText().equals("payment")
                        && posting.at("/debtor/kind").asText().equals(Account.PATIENT)
                        && !reversed.contains(posting.path("id").asText()))
                .collect(Collectors.toMap(
                        posting -> posting.path("check").asText(),
                        posting -> -cents(posting, "amount"),
                        Long::sum,
                        TreeMap::new));
    }

    private static void compareFindings(Comparison comparison, JsonNode row, Map<String, Claim> claims) {
        Optional.ofNullable(claims.get(row.path("claim").asText())).ifPresent(claim -> {
            claim.findings().forEach(code -> comparison.expect("findings on " + claim, code));
            row.path("findings").forEach(code -> comparison.found("findings on " + claim, code.asText()));
        });
    }

    private static String accountKey(String claims, Person.Card card) {
        return "account of %s on card %s".formatted(claims, card.recordNumber());
    }

    /** The rows of an account must add up to its balance, and each row must be the sum of its two parts. */
    private void compareReceivables(Comparison comparison, Map<String, Claim> claims) {
        for (Account account : accounts()) {
            long payers = total(account.debts().values()) - account.patientDebt();
            Map<String, Long> debts = new TreeMap<>(Map.of("payers", payers, Account.PATIENT, account.patientDebt()));
            comparison.expect("receivables of " + names(account.claims().stream()), debts + ", paid " + account.paid());
        }
        List<JsonNode> receivables = driver.readAll(member, "/v1/receivables?list=all&limit=999", "receivables");
        Map<String, List<JsonNode>> byAccount = receivables.stream()
                .filter(row -> books.hasCard(row.path("card").asText()))
                .collect(Collectors.groupingBy(row -> row.path("account").asText()));
        for (List<JsonNode> rows : byAccount.values()) {
            Map<String, Long> debts = new TreeMap<>(
                    Map.of("payers", sum(rows, "payerBalance"), Account.PATIENT, sum(rows, "patientBalance")));
            comparison.found("receivables of " + names(rows.stream(), claims), debts + ", paid " + sum(rows, "paid"));
            rows.forEach(row -> compareFindings(comparison, row, claims));
            rows.stream()
                    .filter(row -> cents(row, "balance") != cents(row, "payerBalance") + cents(row, "patientBalance"))
                    .forEach(row -> comparison.found("rows that do not add up", row.toString()));
        }
    }

    private static String names(Stream<JsonNode> rows, Map<String, Claim> claims) {
        return names(rows.map(row -> row.path("claim").asText())
                .map(reference -> Objects.toString(claims.get(reference), reference)));
    }

    private static String names(Stream<?> claims) {
        return claims.map(Object::toString).sorted().collect(Collectors.joining(" and "));
    }

    private static long total(Collection<Long> amounts) {
        return Cents.sum(amounts, Long::longValue);
    }

    private static long sum(List<JsonNode> rows, String field) {
        return Cents.sum(rows, row -> cents(row, field));
    }

    private static long cents(JsonNode node, String field) {
        return Cents.parse(node.path(field).asText());
    }
}

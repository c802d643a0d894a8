package health.countersign.claims.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.Account;
import health.countersign.accounts.account.Appeal;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.account.Debt;
import health.countersign.accounts.account.Debtor;
import health.countersign.accounts.account.Posting;
import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.Settlement;
import health.countersign.claims.authorization.AuthorizationFlags;
import health.countersign.claims.patient.AccountSourceRenderer;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.claims.patient.ProviderNameReader;
import health.countersign.store.entry.CurrentResourceVersion;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Renders a patient's accounts as JSON.
 *
 * @param isUncertain tests whether the amounts of a claim could be wrong
 */
record AccountRenderer(
        PatientClaims claims,
        BiPredicate<JsonNode, ClaimSummary> isUncertain,
        AuthorizationFlags flags,
        ProviderNameReader providers) {
    /** Returns the accounts with their claims, debtors and postings. Each is rendered only when it is consumed. */
    Stream<ObjectNode> accounts() {
        Map<String, JsonNode> resources = new HashMap<>();
        claims.index().claims().forEach(claim -> resources.put(claim.path("id").asText(), claim));
        return claims.book().accounts().stream().map(account -> render(account, resources));
    }

    private ObjectNode render(Account account, Map<String, JsonNode> resources) {
        JsonNode first = resources.get(account.id());
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("id", account.id())
                .put("provider", providers.of(claims.entry(first), first))
                .put("currency", account.currency())
                .put(
                        "incomplete",
                        account.claims().stream()
                                .anyMatch(claim -> isUncertain.test(resources.get(claim.id()), claim)));
        putAmount(node, "balance", account.balance());
        node.set(
                "findings",
                AuthorizationFlags.codes(account.claims().stream()
                        .flatMap(claim -> flags.onBill(claim.id()).stream())
                        .toList()));
        ArrayNode debtors = node.putArray("debtors");
        account.debts()
                .forEach((debtor, amount) -> putAmount(describe(debtors.addObject(), debtor), "balance", amount));
        ArrayNode rows = node.putArray("claims");
        account.claims().forEach(claim -> addClaim(rows.addObject(), resources.get(claim.id()), claim));
        ArrayNode postings = node.putArray("postings");
        account.postings().forEach(posting -> addPosting(postings.addObject(), posting));
        return node;
    }

    private void addClaim(ObjectNode row, JsonNode resource, ClaimSummary claim) {
        CurrentResourceVersion entry = claims.entry(resource);
        row.put("claim", "Claim/" + claim.id())
                .put("card", entry.card().value())
                .put("entry", entry.id())
                .put("number", resource.at("/identifier/0/value").asText())
                .put(
                        "payer",
                        claim.payer().equals(Debtor.PATIENT)
                                ? BillingReport.payerName(resource, "")
                                : claim.payer().name());
        addAmounts(row, claim);
        row.set("findings", AuthorizationFlags.codes(flags.onBill(claim.id())));
        row.set("flags", AuthorizationFlags.details(flags.onBill(claim.id())));
        row.set("approvals", flags.approvalsOf(claim.id()));
        ArrayNode responses = row.putArray("responses");
        claim.decisions().stream()
                .map(ClaimDecision::response)
                .forEach(response -> responses.add(response.path("resourceType").asText() + "/"
                        + response.path("id").asText()));
        ArrayNode decisions = row.putArray("decisions");
        claim.decisions().forEach(decision -> addDecision(decisions.addObject(), decision));
        putAmount(row, "undecidedRest", claim.undecidedRest());
        ArrayNode appeals = row.putArray("appeals");
        claim.appeals().forEach(appeal -> addAppeal(appeals.addObject(), appeal));
    }

    private static void addAppeal(ObjectNode node, Appeal appeal) {
        node.put("source", appeal.source().reference())
                .put("date", appeal.source().date())
                .put("note", appeal.note())
                .put("pending", appeal.isPending())
                .put("outcome", appeal.outcome().wire());
        ArrayNode responses = node.putArray("responses");
        appeal.answers().forEach(answer -> responses.add(AccountSourceRenderer.reference(answer.response())));
        if (!responses.isEmpty()) {
            putAmount(node, "paidBefore", Appeal.paid(appeal.before()));
            putAmount(node, "paid", Appeal.paid(appeal.after()));
        }
    }

    private static void addDecision(ObjectNode node, ClaimDecision decision) {
        JsonNode response = decision.response();
        node.put(
                        "response",
                        response.path("resourceType").asText() + "/"
                                + response.path("id").asText())
                .put("paysPatient", decision.paysPatient());
        addSettlement(node, decision.settlement());
        ArrayNode lines = node.putArray("lines");
        for (Settlement line : decision.settlement().lines()) {
            int sequence = decision.claim()
                    .path("item")
                    .path(lines.size())
                    .path("sequence")
                    .asInt();
            addSettlement(lines.addObject().put("sequence", sequence), line);
        }
    }

    private static void addSettlement(ObjectNode node, Settlement settlement) {
        putAmount(node, "charge", settlement.charge());
        putAmount(node, "paid", settlement.paid());
        addAdjustments(node, settlement.adjustments());
    }

    /** Adds the state and the amounts of a claim to a row. */
    static ObjectNode addAmounts(ObjectNode row, ClaimSummary claim) {
        row.put("state", claim.state().wire()).put("currency", claim.currency());
        claim.charge().ifPresent(charge -> putAmount(row, "charge", charge));
        putAmount(row, "paid", claim.paid());
        putAmount(row, "writtenOff", claim.writtenOff());
        putAmount(row, "patientShare", claim.patientShare());
        putAmount(row, "balance", claim.balance());
        putAmount(row, "payerBalance", claim.balance(Debtor.Kind.PAYER));
        putAmount(row, "patientBalance", claim.balance(Debtor.Kind.PATIENT));
        addAdjustments(row, claim.adjustments());
        return row;
    }

    private static void addAdjustments(ObjectNode node, List<Adjustment> adjustments) {
        ArrayNode list = node.putArray("adjustments");
        adjustments.forEach(adjustment -> putAmount(
                list.addObject().put("group", adjustment.group()).put("reason", adjustment.reason()),
                "amount",
                adjustment.amount()));
    }

    private static void addPosting(ObjectNode node, Posting posting) {
        node.put("id", posting.id())
                .put("kind", posting.kind().name().toLowerCase(Locale.ROOT))
                .put("source", posting.source().reference())
                .put("date", posting.source().date());
        addDebt(node, posting.debt());
        putAmount(node, "amount", posting.amount());
        posting.from().ifPresent(from -> addDebt(node.putObject("from"), from));
        posting.reverses().ifPresent(reversed -> node.put("reverses", reversed.id()));
        node.put("reason", posting.reason()).put("check", posting.source().check());
    }

    private static void addDebt(ObjectNode node, Debt debt) {
        describe(node.put("claim", "Claim/" + debt.claim()).putObject("debtor"), debt.debtor());
    }

    private static ObjectNode describe(ObjectNode node, Debtor debtor) {
        node.put("kind", debtor.kind().name().toLowerCase(Locale.ROOT));
        return debtor.kind() == Debtor.Kind.PAYER ? node.put("id", debtor.id()).put("name", debtor.name()) : node;
    }

    /** Keeps the trailing zeros, which the node factory would remove. */
    private static void putAmount(ObjectNode node, String field, BigDecimal amount) {
        node.set(field, DecimalNode.valueOf(amount));
    }
}

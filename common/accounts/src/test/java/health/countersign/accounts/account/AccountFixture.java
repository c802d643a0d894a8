package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimIndex;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the entries of one patient from short descriptions, and describes the resulting accounts. */
final class AccountFixture {
    private final Map<String, ObjectNode> resources = new LinkedHashMap<>();
    private final Map<String, List<JsonNode>> earlier = new HashMap<>();
    private final Set<String> replaced = new HashSet<>();

    /** Adds a claim for the visit v1. Each line is {@code code=charge}. */
    ObjectNode claim(String id, String payer, int rank, String... lines) {
        ObjectNode claim = add("Claim", id).put("use", "claim").put("created", "2026-04-10");
        claim.withObject("/provider/identifier").put("value", "1457390016");
        claim.withObject("/insurer/identifier").put("value", payer);
        claim.withObject("/insurance/0").put("sequence", rank).put("focal", true);
        for (String line : lines) {
            ObjectNode item = claim.withArray("item").addObject().put("servicedDate", "2026-04-02");
            item.put("sequence", claim.path("item").size());
            item.withObject("/encounter/0").put("reference", "Encounter/v1");
            item.withObject("/productOrService/coding/0").put("code", line.split("=", -1)[0]);
            item.putObject("net").put("value", new BigDecimal(line.split("=", -1)[1]));
        }
        return claim;
    }

    void replace(String original, ObjectNode replacement) {
        replaced.add(original);
        replacement.withObject("/related/0/claim").put("reference", "Claim/" + original);
        replacement.withObject("/related/0/relationship/coding/0").put("code", "prior");
    }

    /** Adds a response. Each adjustment is {@code group reason amount}. */
    ObjectNode response(String id, String claim, String payer, int paid, String... adjustments) {
        ObjectNode response =
                add("ClaimResponse", id).put("outcome", "complete").put("created", "2026-04-20");
        response.putObject("request").put("reference", "Claim/" + claim);
        response.withObject("/insurer/identifier").put("value", payer);
        response.withObject("/payment/amount").put("value", paid);
        for (String text : adjustments) {
            String[] parts = text.split(" ", -1);
            ObjectNode adjustment = response.withArray("adjudication").addObject();
            adjustment.withObject("/category/coding/0").put("code", parts[0]);
            adjustment.withObject("/reason/coding/0").put("code", parts[1]);
            adjustment.putObject("amount").put("value", new BigDecimal(parts[2]));
        }
        return response;
    }

    /** Limits a response to a part of its claim's charge. */
    static void part(ObjectNode response, int submitted) {
        response.withObject("/total/0/category/coding/0").put("code", "submitted");
        response.withObject("/total/0/amount").put("value", submitted);
    }

    /** Adds a PaymentNotice. An insurer has written it if its id starts with {@code payer}. */
    ObjectNode notice(String id, String claim, int amount) {
        ObjectNode notice = add("PaymentNotice", id).put("created", "2026-04-25");
        notice.putObject("request").put("reference", "Claim/" + claim);
        notice.putObject("amount").put("value", amount);
        return notice;
    }

    /** Adds a PaymentReconciliation for one of the office's actions, and returns its detail. */
    ObjectNode action(String id, String claim, PostingType type, int amount) {
        ObjectNode detail =
                add("PaymentReconciliation", id).put("created", "2026-04-26").withObject("/detail/0");
        detail.withObject("/type/coding/0").put("system", PostingType.SYSTEM).put("code", type.code());
        detail.putObject("request").put("reference", "Claim/" + claim);
        if (type == PostingType.WRITE_OFF || type == PostingType.PATIENT_WRITE_OFF) {
            detail.withObject("/extension/0")
                    .put("url", PostingType.AMOUNT_URL)
                    .putObject("valueMoney")
                    .put("value", amount);
        } else if (type != PostingType.APPEAL) {
            detail.putObject("amount").put("value", amount);
        }
        return detail;
    }

    ObjectNode get(String id) {
        return resources.get(id);
    }

    /** Stores the current version of a resource as an earlier one, and returns the new version for editing. */
    ObjectNode update(String id) {
        earlier.computeIfAbsent(id, first -> new ArrayList<>())
                .add(resources.get(id).deepCopy());
        return resources.get(id);
    }

    private ObjectNode add(String type, String id) {
        ObjectNode resource =
                JsonNodeFactory.instance.objectNode().put("resourceType", type).put("id", id);
        resources.put(id, resource.put("status", "active"));
        return resource;
    }

    AccountBook book() {
        return new AccountBook(
                new ClaimIndex(
                        resources.values(),
                        replaced,
                        each -> earlier.getOrDefault(each.path("id").asText(), List.of())),
                payment -> payment.path("id").asText().startsWith("payer"));
    }

    ClaimSummary summary(String claim) {
        return book().summary(resources.get(claim)).orElseThrow();
    }

    /** Describes each claim as {@code id state paid balance}. */
    List<String> claims() {
        return book().accounts().stream()
                .flatMap(account -> account.claims().stream())
                .map(claim ->
                        String.join(" ", claim.id(), claim.state().wire(), text(claim.paid()), text(claim.balance())))
                .toList();
    }

    /** Describes the open debts of the only account, and checks that they add up to its balance. */
    List<String> debts() {
        assertThat(book().accounts()).hasSize(1);
        Account account = book().accounts().get(0);
        assertThat(account.debts().values().stream().reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo(account.balance());
        assertThat(account.postings()).extracting(Posting::id).doesNotHaveDuplicates();
        return account.debts().entrySet().stream()
                .filter(debt -> debt.getValue().signum() != 0)
                .map(debt -> (debt.getKey().id().isEmpty()
                                ? debt.getKey().kind().name()
                                : debt.getKey().id()) + " " + text(debt.getValue()))
                .toList();
    }

    private static String text(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }
}

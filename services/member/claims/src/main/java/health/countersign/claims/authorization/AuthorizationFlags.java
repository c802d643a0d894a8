package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.AuthorizationFinding;
import health.countersign.accounts.authorization.BillAudit;
import health.countersign.claims.patient.AccountSourceRenderer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The findings on a patient's bills, for the JSON of accounts, receivables and authorizations. */
public final class AuthorizationFlags {
    private final BillAudit audit;
    private final Map<String, List<AuthorizationFinding>> byBill;

    AuthorizationFlags(BillAudit audit) {
        this.audit = audit;
        this.byBill = audit.findings().stream()
                .collect(Collectors.groupingBy(
                        finding -> finding.bill().path("id").asText()));
    }

    BillAudit audit() {
        return audit;
    }

    /** Returns the findings on the Claim with this FHIR id. */
    public List<AuthorizationFinding> onBill(String id) {
        return byBill.getOrDefault(id, List.of());
    }

    /** Returns the items of the Claim with this FHIR id that an approval covers. */
    public ArrayNode approvalsOf(String id) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        audit.approvals()
                .getOrDefault(id, List.of())
                .forEach(line -> rows.addObject()
                        .put("item", line.item())
                        .put("authorization", line.authorization())
                        .put("cause", line.cause().wire())
                        .put("number", line.number()));
        return rows;
    }

    /** Returns the distinct codes of findings, in alphabetical order. */
    public static ArrayNode codes(List<AuthorizationFinding> findings) {
        ArrayNode codes = JsonNodeFactory.instance.arrayNode();
        findings.stream().map(AuthorizationFinding::code).distinct().sorted().forEach(codes::add);
        return codes;
    }

    public static ArrayNode details(List<AuthorizationFinding> findings) {
        ArrayNode flags = JsonNodeFactory.instance.arrayNode();
        for (AuthorizationFinding finding : findings) {
            ObjectNode flag = flags.addObject()
                    .put("code", finding.code())
                    .put("cause", finding.cause().wire())
                    .put("detail", finding.cause().sentence())
                    .put("authorization", finding.authorization())
                    .put("claim", AccountSourceRenderer.reference(finding.bill()))
                    .put("item", finding.item());
            finding.denial()
                    .ifPresent(denial -> flag.put("response", AccountSourceRenderer.reference(denial.response()))
                            .put("reason", denial.reason()));
        }
        return flags;
    }
}

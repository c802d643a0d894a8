package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * The result of checking a patient's bills against the approvals.
 *
 * @param bills the valid Claims that state each authorization's number or use its approval, by the authorization's id
 * @param denials the responses that deny those services as not authorized or not necessary, rightly or wrongly
 * @param approvals the items that an approval covers, by the id of their bill
 */
public record BillAudit(
        List<AuthorizationFinding> findings,
        Map<String, List<JsonNode>> bills,
        Map<String, List<JsonNode>> denials,
        Map<String, List<ApprovedLine>> approvals) {
    public BillAudit {
        findings = List.copyOf(findings);
        bills = Map.copyOf(bills);
        denials = Map.copyOf(denials);
        approvals = Map.copyOf(approvals);
    }

    public List<AuthorizationFinding> findingsOf(Authorization authorization) {
        return findings.stream()
                .filter(finding -> finding.authorization().equals(authorization.id()))
                .toList();
    }

    public List<JsonNode> billsOf(Authorization authorization) {
        return List.copyOf(bills.getOrDefault(authorization.id(), List.of()));
    }

    public List<JsonNode> denialsOf(Authorization authorization) {
        return List.copyOf(denials.getOrDefault(authorization.id(), List.of()));
    }
}

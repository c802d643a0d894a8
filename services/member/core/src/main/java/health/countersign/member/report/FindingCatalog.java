package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.reviewer.Reviewer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps the code of each review finding to a readable description. A finding is either a reason for a refusal or a
 * remark on an approval. The descriptions are looked up locally, because organizations exchange only the codes.
 */
public final class FindingCatalog {
    private final Map<String, String> descriptions = new LinkedHashMap<>();

    /**
     * Creates a catalog that maps codes to their descriptions. It covers the built-in reasons for refusing a change or
     * a batch, and the defects that the given review rules can report.
     */
    public FindingCatalog(Map<String, String> rules) {
        descriptions.putAll(MandatoryRefusalReason.catalog());
        for (BatchValidityCondition condition : BatchValidityCondition.values()) {
            descriptions.put(condition.wire(), condition.description());
        }
        descriptions.putAll(Rejection.DESCRIPTIONS);
        descriptions.put("withdrawn", "The author withdrew the proposal.");
        descriptions.put("expired", "The proposal did not receive enough countersignatures before its deadline.");
        descriptions.put(
                Reviewer.HISTORY_INCOMPLETE,
                "The reviewing organization checked the change against an incomplete card, because it"
                        + " never received part of the card's history.");
        descriptions.putAll(rules);
    }

    public Map<String, String> all() {
        return Map.copyOf(descriptions);
    }

    /**
     * Returns the description of a review finding's code. Returns an empty string for an unknown code, such as the code
     * of another organization's custom rule.
     */
    public String describe(String code) {
        return descriptions.getOrDefault(code, "");
    }

    ArrayNode findings(List<ReviewFinding> findings) {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        findings.forEach(finding -> nodes.addObject()
                .put("code", finding.code())
                .put("pointer", finding.pointer())
                .put("sentence", describe(finding.code())));
        return nodes;
    }
}

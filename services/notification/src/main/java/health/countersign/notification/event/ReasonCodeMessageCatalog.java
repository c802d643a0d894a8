package health.countersign.notification.event;

import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The public catalog that maps the codes of review findings and rejections to human-readable messages. Kafka events
 * hold only the codes.
 */
public record ReasonCodeMessageCatalog(Map<String, String> byCode) {
    public ReasonCodeMessageCatalog {
        Map<String, String> all = new TreeMap<>(Rejection.DESCRIPTIONS);
        all.putAll(byCode);
        byCode = Map.copyOf(all);
    }

    /**
     * Returns the JSON form of the defects that a review found. Each has its code, its JSON pointer and, if the catalog
     * has one, its message.
     */
    public List<Map<String, Object>> findings(List<ReviewFinding> findings) {
        return findings.stream().map(this::finding).toList();
    }

    /** Returns the JSON form of a code, with its message if the catalog has one. */
    public Map<String, Object> code(String code) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("code", code);
        if (byCode.containsKey(code)) {
            tree.put("sentence", byCode.get(code));
        }
        return tree;
    }

    private Map<String, Object> finding(ReviewFinding finding) {
        Map<String, Object> tree = code(finding.code());
        tree.put("pointer", finding.pointer());
        return tree;
    }
}

package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.WarningIssues;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.write.WriteWarningSource;
import health.countersign.member.label.LabelNotice;
import health.countersign.platform.http.ApiResponse;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clinical warnings of one write request, which its response reports as OperationOutcome issues.
 *
 * @param byIndex the warnings of each Bundle entry
 * @param disclosedCards the cards about which the warnings disclose something
 */
record WriteWarnings(Map<Integer, List<ClinicalWarning<CurrentResourceVersion>>> byIndex, Set<CardId> disclosedCards)
        implements WriteWarningSource.Warnings {
    static final WriteWarnings NONE = new WriteWarnings(Map.of(), Set.of());

    private static final String HEADER = "warning";

    @Override
    public boolean concern(int index) {
        return !of(index).isEmpty();
    }

    @Override
    public ObjectNode addTo(int index, ObjectNode response) {
        if (!concern(index)) {
            return response;
        }
        ObjectNode copy = response.deepCopy();
        ArrayNode issues = copy.withObject("/response/outcome")
                .put("resourceType", "OperationOutcome")
                .withArrayProperty("issue");
        of(index).forEach(warning -> issues.add(WarningIssues.toIssue(warning)));
        return copy;
    }

    /** The header has only the kinds of the warnings, because proxies log headers. */
    @Override
    public ApiResponse addHeader(ApiResponse response) {
        if (!concern(0)) {
            return response;
        }
        String kinds =
                of(0).stream().map(warning -> warning.kind().code()).distinct().collect(Collectors.joining(" "));
        String own = LabelNotice.headerValue(
                "clinical-warning", kinds + ". Prefer: return=OperationOutcome returns the details.");
        String others = response.headers().get(HEADER);
        return response.with(HEADER, others == null ? own : others + ", " + own);
    }

    private List<ClinicalWarning<CurrentResourceVersion>> of(int index) {
        return byIndex.getOrDefault(index, List.of());
    }
}

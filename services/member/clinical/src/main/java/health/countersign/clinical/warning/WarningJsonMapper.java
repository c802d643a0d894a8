package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Map;

/** Maps clinical warnings to the JSON of the REST API. */
final class WarningJsonMapper {
    private WarningJsonMapper() {}

    /** Returns the response about a whole record. */
    static ObjectNode ofRecord(RecordChecker.RecordWarnings warnings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = body.putArray("entries");
        warnings.entries().forEach((entry, own) -> putWarnings(putEntry(entries.addObject(), entry.item()), own));
        putWarnings(body, warnings.notices());
        return body;
    }

    /** Returns the response about drafts. */
    static ObjectNode ofDrafts(List<List<ClinicalWarning<CurrentResourceVersion>>> warnings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode results = body.putArray("results");
        warnings.forEach(own -> putWarnings(results.addObject(), own));
        return body;
    }

    /** Returns the response about stored entries, given their warnings by reference. */
    static ObjectNode ofEntries(Map<String, List<ClinicalWarning<CurrentResourceVersion>>> warnings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = body.putArray("entries");
        warnings.forEach((reference, own) -> putWarnings(entries.addObject().put("entry", reference), own));
        return body;
    }

    private static void putWarnings(ObjectNode target, List<ClinicalWarning<CurrentResourceVersion>> warnings) {
        ArrayNode list = target.putArray("warnings");
        for (ClinicalWarning<CurrentResourceVersion> warning : warnings) {
            ArrayNode evidence = list.addObject()
                    .put("kind", warning.kind().code())
                    .put("reason", warning.reason())
                    .put("level", warning.level().code())
                    .put("summary", warning.summary())
                    .put("detail", warning.detail())
                    .putArray("evidence");
            warning.evidence()
                    .forEach(each -> putEntry(evidence.addObject(), each.entry().item())
                            .put("title", each.title())
                            .put("details", each.details())
                            .put("author", each.entry().author())
                            .put("firstAuthor", each.firstAuthor())
                            .put("source", each.source())
                            .put("changedBy", each.changedBy())
                            .put("date", each.date()));
        }
    }

    private static ObjectNode putEntry(ObjectNode target, CurrentResourceVersion entry) {
        return target.put("card", entry.card().value())
                .put("type", entry.type())
                .put("id", entry.id());
    }
}

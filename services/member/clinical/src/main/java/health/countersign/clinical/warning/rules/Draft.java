package health.countersign.clinical.warning.rules;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ReadingContext;

/**
 * A resource to check, which need not be stored. If it has the type and the id of a stored entry, it is a version of
 * that entry and is not compared with it.
 *
 * @param context resolves the references of the resource, and has the patient whose age selects the thresholds
 * @param author the id of the member that would sign the resource
 */
public record Draft(JsonNode resource, ReadingContext context, String author) {}

package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.Uncertainty;
import java.util.Set;

/**
 * The status that all evidence in a document gives to a medication, a problem or an allergy.
 *
 * @param code the FHIR status
 * @param end the end of the entry, or an empty string if it has none or if its end is in doubt
 * @param doubt a sentence that explains why the status is uncertain, or an empty string
 */
record EntryStatus(String code, String end, String doubt) {
    static final String NO_END = "The document marks it as completed, but gives no end date.";
    static final String SAME_START_AND_END = "The document gives its start as its end, so it may not have ended.";
    static final String CALLED_ENDED = "The document marks it as active, but also calls it ended.";
    static final String CALLED_ACTIVE = "The document marks it as ended, but also calls it active.";
    static final String ACTIVE_WITHOUT_END = "The document calls it active, but also marks it as completed.";
    static final String ACTIVE_POINT = "The document calls it active, but gives its start as its end.";

    /** The doubts that need nobody's attention, because the document itself shows that the entry is current. */
    static final Set<String> ROUTINE_DOUBTS = Set.of(ACTIVE_WITHOUT_END, ACTIVE_POINT);

    static EntryStatus certain(String code, String end) {
        return new EntryStatus(code, end, "");
    }

    static EntryStatus doubtful(String code, String doubt) {
        return new EntryStatus(code, "", doubt);
    }

    /** Returns the status of an entry that the document calls active although its end has passed. */
    static EntryStatus activeAfter(String code, String end) {
        return doubtful(code, "The document gives " + day(end) + " as its end, but also calls it active.");
    }

    static String day(String dateTime) {
        return dateTime.replaceFirst("T.*", "");
    }

    /** Gives a resource the uncertainty extension, unless the doubt is empty. It replaces an earlier doubt. */
    static ObjectNode withDoubt(ObjectNode resource, String doubt) {
        if (!doubt.isEmpty()) {
            Uncertainty.mark(resource, doubt);
        }
        return resource;
    }
}

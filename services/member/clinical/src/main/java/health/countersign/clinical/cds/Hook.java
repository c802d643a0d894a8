package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The supported hooks. Each has one service, whose id is the name of the hook. */
enum Hook {
    PATIENT_VIEW(
            "What other organizations have recorded",
            "Shows critical results, allergies, alerts and current medications from the shared record."),
    ORDER_SELECT(
            "Check selected orders against the shared record",
            "Warns of allergies, duplicate medications, repeated tests and impossible quantities in the selected"
                    + " orders. It checks neither interactions nor dosing."),
    ORDER_SIGN(
            "Check orders against the shared record before signing",
            "Warns of allergies, duplicate medications, repeated tests and impossible quantities in all draft"
                    + " orders. It checks neither interactions nor dosing.");

    /** The prefetch key of the Patient. */
    static final String PATIENT_KEY = "patient";

    private final String title;
    private final String description;

    Hook(String title, String description) {
        this.title = title;
        this.description = description;
    }

    static Optional<Hook> find(String id) {
        return Stream.of(values()).filter(hook -> hook.id().equals(id)).findFirst();
    }

    /** Returns the response of the discovery endpoint. */
    static ObjectNode discovery() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        for (Hook hook : values()) {
            body.withArrayProperty("services")
                    .addObject()
                    .put("id", hook.id())
                    .put("hook", hook.id())
                    .put("title", hook.title)
                    .put("description", hook.description)
                    .putObject("prefetch")
                    .put(PATIENT_KEY, "Patient/{{context.patientId}}");
        }
        return body;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

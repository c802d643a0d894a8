package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.FhirJsonBuilder;

/** An item of {@code Encounter.location} for a place that a patient visits without giving up the assigned bed. */
public final class TemporaryLocation {
    private static final String TEXT = "Temporary location";

    private TemporaryLocation() {}

    /** Returns the item for a reference to a place. */
    public static ObjectNode of(ObjectNode place) {
        return FhirJsonBuilder.object(
                "location", place, "status", "active", "physicalType", FhirJsonBuilder.object("text", TEXT));
    }

    /** Returns whether an item of {@code Encounter.location} is a temporary one. */
    public static boolean matches(JsonNode stay) {
        return stay.at("/physicalType/text").asText().equals(TEXT);
    }
}

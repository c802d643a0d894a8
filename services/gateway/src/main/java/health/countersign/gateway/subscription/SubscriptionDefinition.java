package health.countersign.gateway.subscription;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Set;

/**
 * The encrypted part of a subscription. The names of the components are stored, so they must not change.
 *
 * @param resource the accepted Subscription resource, with the values of its headers; never modified
 * @param base the public base URL of the FHIR API
 * @param types the types that a caller must be allowed to search. An update never removes one, because earlier events
 *     remain.
 * @param provenance whether the client that last wrote the subscription may read Provenance resources
 * @param patient the Patient that the filters name, or {@link PatientVersion#NONE}
 * @param adjusted whether filters were removed, and the client has yet to accept the remaining ones
 * @param ofSite whether a site has created it, which manages it at the gateway and not below {@code base}
 */
record SubscriptionDefinition(
        ObjectNode resource,
        String base,
        Set<String> types,
        boolean provenance,
        PatientVersion patient,
        boolean adjusted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ofSite) {

    /** A Patient's id, and a change that wrote the Patient. That change is erased only with the whole card. */
    record PatientVersion(String id, String change) {
        static final PatientVersion NONE = new PatientVersion("", "");
    }

    /** Returns a copy without the client's texts, any of which may identify the patient. */
    SubscriptionDefinition erased(Instant now) {
        ObjectNode rest = resource.deepCopy()
                .retain("resourceType", "criteria", "channel")
                .put("reason", "Erased")
                .put("end", now.toString());
        rest.withObjectProperty("channel").retain("type", "payload", "_payload");
        return new SubscriptionDefinition(rest, base, types, provenance, PatientVersion.NONE, false, ofSite);
    }
}

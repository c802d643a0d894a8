package health.countersign.gateway.hl7v2.map;

import java.net.URI;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/**
 * The defaults of an HL7 v2 endpoint, for information that incoming messages omit.
 *
 * @param zone the sender's time zone, for a timestamp if neither it nor the message time (MSH-7) has a UTC offset
 * @param systems maps the name of an assigning authority or local coding system to its FHIR system URI
 * @param organization the organization that runs this gateway
 * @param bills whether the organization is a billing office, which writes charges instead of patients and clinical data
 * @param replaces whether a repeated report, allergy list or diagnosis list is complete
 * @param takesTests whether messages that are not marked as production (MSH-11) are accepted
 */
public record SenderDefaults(
        Optional<ZoneId> zone,
        Map<String, URI> systems,
        String organization,
        boolean bills,
        boolean replaces,
        boolean takesTests) {
    public SenderDefaults {
        systems = Map.copyOf(systems);
    }

    Optional<String> system(String name) {
        return systems.entrySet().stream()
                .filter(system -> system.getKey().equalsIgnoreCase(name))
                .map(system -> system.getValue().toString())
                .findFirst();
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.Optional;

/** The postal address of a payer, which an 835 must contain. */
public record PayerAddress(String street, String city, String state, String postalCode) {
    /** Stands in for an unknown address. X12 requires a street and a city. */
    static final PayerAddress UNKNOWN = new PayerAddress("UNKNOWN", "UNKNOWN", "", "");

    private static final String EXTENSION = Claim837Mapper.OWN + "address";

    /** Reads the segments N3 and N4 of a party. */
    static Optional<PayerAddress> of(Loop party) {
        String street = (party.first("N3").get(1) + " " + party.first("N3").get(2)).strip();
        Segment place = party.first("N4");
        return street.isEmpty() || place.get(1).isEmpty()
                ? Optional.empty()
                : Optional.of(new PayerAddress(street, place.get(1), place.get(2), place.get(3)));
    }

    /** Reads the address that {@link #addTo} has added to a FHIR Reference. */
    static Optional<PayerAddress> of(JsonNode reference) {
        return reference
                .path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(EXTENSION))
                .map(extension -> extension.path("valueAddress"))
                .findFirst()
                .map(address -> new PayerAddress(
                        address.at("/line/0").asText(),
                        address.path("city").asText(),
                        address.path("state").asText(),
                        address.path("postalCode").asText()));
    }

    void addTo(ObjectNode reference) {
        ObjectNode address = reference
                .putArray("extension")
                .addObject()
                .put("url", EXTENSION)
                .putObject("valueAddress");
        address.put("city", city)
                .put("state", state)
                .put("postalCode", postalCode)
                .removeIf(value -> value.asText().isEmpty());
        address.putArray("line").add(street);
    }
}

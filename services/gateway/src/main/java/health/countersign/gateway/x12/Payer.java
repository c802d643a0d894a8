package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The payer that has responded to a claim.
 *
 * @param id the X12 payer id, or an empty string
 * @param insurance the payer's entry in {@code Claim.insurance}; missing if the claim does not list the payer
 */
record Payer(String id, String name, Optional<PayerAddress> address, JsonNode insurance) {
    /**
     * Finds the author of a response among the claim's payers, by id and then by name. A response that identifies no
     * other payer is attributed to the payer to which the claim was sent.
     */
    static Payer of(JsonNode claim, JsonNode response) {
        List<Payer> listed = new ArrayList<>(List.of(read(claim.path("insurer"), claim.at("/insurance/0"))));
        claim.path("insurance").valueStream().skip(1).forEach(insurance -> listed.add(readOther(insurance)));
        Payer stated = read(response.path("insurer"), MissingNode.getInstance());
        // The ids of other systems, such as NAIC codes, cannot be compared with an X12 payer id.
        String system = response.at("/insurer/identifier/system").asText();
        boolean hasPayerId = !stated.id.isEmpty() && (system.isEmpty() || system.startsWith(Claim837Mapper.OWN));
        return listed.stream()
                .filter(payer -> !stated.id.isEmpty() && payer.id.equals(stated.id))
                .findFirst()
                .or(() -> listed.stream()
                        .filter(payer -> payer.name.equalsIgnoreCase(stated.name))
                        .findFirst())
                .orElse(hasPayerId ? stated : listed.get(0));
    }

    /** Reads another payer. A Claim that release 9781805c wrote has only the payer's name. */
    private static Payer readOther(JsonNode insurance) {
        return insurance
                .path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(Claim837Mapper.OTHER_PAYER))
                .findFirst()
                .map(extension -> read(extension.path("valueReference"), insurance))
                .orElseGet(
                        () -> new Payer("", insurance.at("/coverage/display").asText(), Optional.empty(), insurance));
    }

    private static Payer read(JsonNode reference, JsonNode insurance) {
        String id = reference.at("/identifier/value").asText();
        return new Payer(id, reference.path("display").asText(id), PayerAddress.of(reference), insurance);
    }

    /** Returns a string that identifies the payer across claims. */
    String key() {
        return id.isEmpty() ? name : id;
    }

    boolean isAddressee() {
        return insurance.path("focal").asBoolean();
    }

    /** Returns 1, 2 or 3 for the primary, the secondary or a later payer. An unlisted payer counts as secondary. */
    int rank() {
        return Math.min(3, insurance.path("sequence").asInt(2));
    }
}

package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The payer that has responded to a claim.
 *
 * @param reference the FHIR Reference to the payer
 * @param insurance the payer's entry in {@code Claim.insurance}; missing if the claim does not list the payer
 */
public record Payer(JsonNode reference, JsonNode insurance) {
    private static final Pattern SELF_PAY = Pattern.compile("(self|private)[- ]?pay", Pattern.CASE_INSENSITIVE);

    /**
     * Finds the author of a response among the claim's payers, by id and then by name. A response that identifies no
     * other payer is attributed to the payer to which the claim was sent.
     */
    public static Payer of(JsonNode claim, JsonNode response) {
        List<Payer> listed = listedIn(claim);
        Payer stated = new Payer(response.path("insurer"), MissingNode.getInstance());
        // The ids of other systems, such as NAIC codes, cannot be compared with an X12 payer id.
        String system = response.at("/insurer/identifier/system").asText();
        boolean hasPayerId = !stated.id().isEmpty() && (system.isEmpty() || system.startsWith(X12Extension.BASE));
        return listed.stream()
                .filter(payer -> !stated.id().isEmpty() && payer.id().equals(stated.id()))
                .findFirst()
                .or(() -> listed.stream()
                        .filter(payer ->
                                !stated.name().isEmpty() && payer.name().equalsIgnoreCase(stated.name()))
                        .findFirst())
                .orElse(hasPayerId ? stated : listed.get(0));
    }

    /** Returns the payers that a claim names, starting with the one to which it was sent. */
    public static List<Payer> listedIn(JsonNode claim) {
        JsonNode focal = focalInsurance(claim);
        List<Payer> listed = new ArrayList<>(List.of(new Payer(claim.path("insurer"), focal)));
        claim.path("insurance")
                .valueStream()
                .filter(insurance -> !insurance.equals(focal))
                .forEach(insurance -> listed.add(readOther(insurance)));
        return listed;
    }

    /** Returns the entry of {@code insurance} to which a request is addressed. The default is the first entry. */
    public static JsonNode focalInsurance(JsonNode request) {
        return request.path("insurance")
                .valueStream()
                .filter(insurance -> insurance.path("focal").asBoolean())
                .findFirst()
                .orElse(request.at("/insurance/0"));
    }

    /** Reads another payer. A Claim that release 0.3.0 wrote has only the payer's name. */
    private static Payer readOther(JsonNode insurance) {
        return new Payer(
                X12Extension.PAYER
                        .in(insurance)
                        .findFirst()
                        .map(extension -> extension.path("valueReference"))
                        .orElseGet(() -> JsonNodeFactory.instance
                                .objectNode()
                                .put(
                                        "display",
                                        insurance.at("/coverage/display").asText())),
                insurance);
    }

    /** Returns the payer id, or an empty string. */
    public String id() {
        return reference.path("identifier").path("value").asText();
    }

    public String name() {
        return reference.path("display").asText(id());
    }

    /** Returns a string that identifies the payer across claims. */
    public String key() {
        return id().isEmpty() ? name() : id();
    }

    /** Returns whether the claim states that the patient pays it herself, in place of a payer's name. */
    public boolean isPatient() {
        String stated = reference.isEmpty() ? insurance.at("/coverage/display").asText() : name();
        return id().isEmpty() && SELF_PAY.matcher(stated.strip()).matches();
    }

    public boolean isAddressee() {
        return insurance.path("focal").asBoolean();
    }

    /** Returns 1, 2 or 3 for the primary, the secondary or a later payer. An unlisted payer counts as secondary. */
    public int rank() {
        return Math.min(3, insurance.path("sequence").asInt(2));
    }
}

package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.ServiceLimitCheck;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.Map;

/** Checks the Claim of a PAS Bundle. It does not apply the PAS profiles, so requests of older versions pass. */
final class PasClaimValidator {
    private static final int MAX_ELEMENTS = 999;

    private PasClaimValidator() {}

    static void validate(JsonNode claim) {
        if (!claim.path("use").asText().equals("preauthorization")) {
            throw Problems.malformed("Claim.use must be 'preauthorization'. Send a bill to POST /fhir/Claim.");
        }
        for (Map.Entry<String, JsonNode> field : claim.properties()) {
            if (field.getValue().size() > MAX_ELEMENTS) {
                throw Problems.tooLarge(
                        "Claim.%.64s can have at most %d elements.".formatted(field.getKey(), MAX_ELEMENTS));
            }
        }
        ObjectNode checked = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) claim);
        requireStructure(checked.remove(List.of("id", "meta", "text", "contained")));
        JsonNode items = claim.path("item");
        if (items.valueStream().map(item -> item.path("sequence")).distinct().count() < items.size()) {
            throw Problems.malformed("Each Claim.item must have a different sequence.");
        }
        if (claim.path("status").asText().equals("entered-in-error")) {
            throw Problems.malformed(
                    "Claim.status cannot be 'entered-in-error'. To withdraw a request, use 'cancelled'.");
        }
    }

    /** Fails with 400 if no bill could match an item, because of its quantity or its period. */
    static void requireBillable(JsonNode item) {
        String name = "The item with the sequence " + item.path("sequence").asInt();
        if (ServiceLimitCheck.hasNegativeQuantity(item)) {
            throw Problems.malformed(name + " has a negative quantity.");
        }
        if (ServiceLimitCheck.hasReversedPeriod(item)) {
            throw Problems.malformed(name + " has a period that ends before it starts.");
        }
    }

    /** Fails with 422 unless a Claim has the structure that FHIR R4 defines. */
    static void requireStructure(JsonNode claim) {
        List<OperationOutcomeIssue> issues = StructureValidator.r4().check(claim).stream()
                .map(OperationOutcomeIssue::of)
                .toList();
        if (!issues.isEmpty()) {
            throw OperationOutcomeIssue.invalid(issues).exception();
        }
    }
}

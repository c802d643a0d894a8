package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A payer's rejection of a claim that its provider has sent again unchanged.
 *
 * @param codes the status category, the status code and optionally an entity code, for the 277CA
 * @param reason the explanation for the provider, with the payer's own reason
 */
record PayerRejection(List<String> codes, String reason) {

    static final String CODE = "claim-rejected";

    /** Returns the rejection of a claim that is open, and that the payer has returned without adjudicating it. */
    static Optional<PayerRejection> of(JsonNode claim, PatientClaimHistory history) {
        return history.responsesTo(claim)
                .filter(response -> new ClaimResponseReader(response).isRejection())
                .reduce((older, newer) -> newer)
                .filter(response -> history.isRejected(claim))
                .map(response -> PayerNotice.ofRejection(claim, response))
                .map(notice -> new PayerRejection(
                        notice.statusCodes(),
                        CODE + ": " + asSentence(notice.text())
                                + " Correct the claim, or send it as a replacement (CLM05-3 is 7)."));
    }

    private static String asSentence(String text) {
        return text.replaceAll("\\p{Cntrl}", " ").strip().replaceFirst("\\.?$", ".");
    }

    /** Returns the rejections of the Claims with the given ids, by id. It loads only the patients that have one. */
    static Future<Map<String, PayerRejection>> find(List<String> claimIds, FhirServer fhir) {
        Map<String, PayerRejection> found = new HashMap<>();
        ChunkedSearch search = new ChunkedSearch(fhir);
        return search.find("Claim", "_id", claimIds)
                .compose(claims -> withRejections(patients(claims.stream()), search))
                .compose(patients -> SequentialFutures.each(
                        patients,
                        patient -> PatientClaimHistory.of(patient, fhir).onSuccess(history -> addAll(history, found))))
                .map(found);
    }

    private static void addAll(PatientClaimHistory history, Map<String, PayerRejection> found) {
        for (JsonNode claim : history.claims()) {
            String id = claim.path("id").asText();
            of(claim, history).ifPresent(rejection -> found.put(id, rejection));
        }
    }

    private static Future<List<String>> withRejections(List<String> patients, ChunkedSearch search) {
        return search.find("ClaimResponse", "patient", patients, Map.of("outcome", "error"))
                .compose(responses -> search.find("ExplanationOfBenefit", "patient", patients)
                        .map(explanations -> patients(Stream.concat(responses.stream(), explanations.stream())
                                .filter(response -> new ClaimResponseReader(response).isRejection()))));
    }

    private static List<String> patients(Stream<ObjectNode> resources) {
        return resources
                .map(resource -> resource.at("/patient/reference").asText())
                .filter(reference -> reference.matches("Patient/[A-Za-z0-9.-]+"))
                .distinct()
                .toList();
    }
}

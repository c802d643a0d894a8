package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One patient's Claims that were created from X12 837 files, together with the insurers' responses to them. */
record PatientClaimHistory(List<ObjectNode> claims, List<ObjectNode> responses) {
    static final List<String> RESPONSE_TYPES = List.of("ClaimResponse", "ExplanationOfBenefit");

    /**
     * Loads the claims and claim responses of a patient.
     *
     * @param patient a reference of the form {@code Patient/id}
     */
    static Future<PatientClaimHistory> of(String patient, FhirServer fhir) {
        Map<String, String> query = Map.of("patient", patient);
        return fhir.search("Claim", query)
                .compose(claims -> SequentialFutures.map(RESPONSE_TYPES, type -> fhir.search(type, query))
                        .map(responses -> new PatientClaimHistory(
                                claims.stream()
                                        .filter(claim -> identifier(claim, Claim837Mapper.FILE_NUMBER)
                                                .isPresent())
                                        .toList(),
                                responses.stream().flatMap(List::stream).toList())));
    }

    /** Returns the Claim's first identifier whose system starts with the given prefix. */
    static Optional<JsonNode> identifier(JsonNode claim, String system) {
        return claim.path("identifier")
                .valueStream()
                .filter(identifier -> identifier.path("system").asText().startsWith(system))
                .findFirst();
    }

    /** Returns the claim number (CLM01) of a Claim. */
    static String number(JsonNode claim) {
        return identifier(claim, Claim837Mapper.CLAIM_NUMBER)
                .map(number -> number.path("value").asText())
                .orElse("");
    }

    /** Returns when the organization's service received the current version of a resource. */
    static Instant received(JsonNode resource) {
        return OffsetDateTime.parse(resource.at("/meta/lastUpdated").asText()).toInstant();
    }

    static boolean isWithdrawn(JsonNode resource) {
        return Set.of("cancelled", "entered-in-error")
                .contains(resource.path("status").asText());
    }

    static boolean isReplaced(JsonNode claim) {
        return claim.at("/meta/tag")
                .valueStream()
                .anyMatch(tag -> tag.path("code").asText().equals("replaced"));
    }

    /** Returns the claim responses that refer to the claim, by reference or by claim number, oldest first. */
    Stream<ObjectNode> responsesTo(JsonNode claim) {
        return responses.stream()
                .filter(response -> claimOf(response).filter(claim::equals).isPresent())
                .sorted(Comparator.comparing((ObjectNode response) ->
                                response.path("created").asText())
                        .thenComparing(PatientClaimHistory::received));
    }

    /**
     * Returns the claim that an insurer's response refers to. If several claims have the same claim number, only the
     * active ones are considered. Returns empty unless this leaves exactly one claim.
     */
    private Optional<ObjectNode> claimOf(JsonNode response) {
        JsonNode target = response.has("request") ? response.path("request") : response.path("claim");
        String system = target.at("/identifier/system").asText();
        List<ObjectNode> candidates = claims.stream()
                .filter(claim -> target.has("reference")
                        ? target.path("reference")
                                .asText()
                                .matches(".*Claim/" + claim.path("id").asText() + "(/.*)?")
                        : identifier(claim, Claim837Mapper.CLAIM_NUMBER)
                                .filter(number -> number.path("value").equals(target.at("/identifier/value")))
                                .filter(number -> system.isEmpty()
                                        || system.equals(number.path("system").asText()))
                                .isPresent())
                .toList();
        List<ObjectNode> active = candidates.size() > 1 ? active(candidates) : candidates;
        return active.size() == 1 ? Optional.of(active.get(0)) : Optional.empty();
    }

    /**
     * Returns the earlier claims that a new claim might replace or cancel. The method first searches by the insurer's
     * claim number. If that finds nothing, it searches for claims that have the same provider-assigned claim number as
     * the new claim and overlapping service dates.
     *
     * @param later the new claim, which is a replacement or a cancellation (void)
     */
    List<ObjectNode> priorClaims(JsonNode later, String payersNumber) {
        List<ObjectNode> own = claims.stream()
                .filter(claim -> claim.at("/provider/identifier").equals(later.at("/provider/identifier")))
                .filter(claim -> !claim.path("id").equals(later.path("id")) && !isReplaced(claim))
                .toList();
        List<ObjectNode> byPayerNumber = own.stream()
                .filter(claim -> claim.path("id").asText().equals(payersNumber)
                        || responsesTo(claim)
                                .flatMap(response -> response.path("identifier").valueStream())
                                .anyMatch(number -> !payersNumber.isEmpty()
                                        && number.path("value").asText().equals(payersNumber)))
                .toList();
        List<ObjectNode> candidates = byPayerNumber.isEmpty()
                ? own.stream()
                        .filter(claim -> hasSameNumberAndDates(claim, later))
                        .toList()
                : byPayerNumber;
        return candidates.size() > 1 ? active(candidates) : candidates;
    }

    private static boolean hasSameNumberAndDates(JsonNode claim, JsonNode later) {
        return identifier(claim, Claim837Mapper.CLAIM_NUMBER).equals(identifier(later, Claim837Mapper.CLAIM_NUMBER))
                && claim.at("/insurer/identifier").equals(later.at("/insurer/identifier"))
                && beginsBeforeEnd(claim, later)
                && beginsBeforeEnd(later, claim);
    }

    private static boolean beginsBeforeEnd(JsonNode claim, JsonNode other) {
        return claim.at("/billablePeriod/start")
                        .asText()
                        .compareTo(other.at("/billablePeriod/end").asText())
                <= 0;
    }

    private static List<ObjectNode> active(List<ObjectNode> claims) {
        return claims.stream()
                .filter(claim -> !isWithdrawn(claim) && !isReplaced(claim))
                .toList();
    }
}

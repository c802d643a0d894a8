package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.AccountBook;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One patient's Claims, together with the insurers' responses to them.
 *
 * @param earlier the earlier versions of the responses by their id, oldest first, if they have been loaded
 */
public record PatientClaimHistory(
        List<ObjectNode> claims, ClaimIndex index, AccountBook book, Map<String, List<JsonNode>> earlier) {
    private PatientClaimHistory(List<ObjectNode> claims, ClaimIndex index, Map<String, List<JsonNode>> earlier) {
        this(claims, index, new AccountBook(index, payment -> false), earlier);
    }

    public PatientClaimHistory(List<ObjectNode> claims, List<ObjectNode> responses) {
        this(claims, responses, Map.of());
    }

    PatientClaimHistory(List<ObjectNode> claims, List<ObjectNode> responses, Map<String, List<JsonNode>> earlier) {
        this(
                claims,
                new ClaimIndex(
                        Stream.concat(
                                        claims.stream(),
                                        responses.stream().sorted(Comparator.comparing(PatientClaimHistory::received)))
                                .toList(),
                        claims.stream()
                                .filter(PatientClaimHistory::isReplaced)
                                .map(claim -> claim.path("id").asText())
                                .collect(Collectors.toSet()),
                        response -> earlier.getOrDefault(response.path("id").asText(), List.of())),
                earlier);
    }

    /**
     * Loads the claims of a patient that were sent as X12, and the responses to them.
     *
     * @param patient a reference of the form {@code Patient/id}
     */
    static Future<PatientClaimHistory> of(String patient, FhirServer fhir) {
        return load(patient, fhir, claim -> sender(claim).isPresent());
    }

    /** Loads like {@link #of}, but includes the claims that were sent through other interfaces. */
    public static Future<PatientClaimHistory> ofAllClaims(String patient, FhirServer fhir) {
        return load(patient, fhir, claim -> true);
    }

    private static Future<PatientClaimHistory> load(String patient, FhirServer fhir, Predicate<JsonNode> isIncluded) {
        Map<String, String> query = Map.of("patient", patient);
        return fhir.search("Claim", query)
                .compose(claims -> SequentialFutures.map(ClaimIndex.RESPONSE_TYPES, type -> fhir.search(type, query))
                        .map(responses -> new PatientClaimHistory(
                                claims.stream().filter(isIncluded).toList(),
                                responses.stream().flatMap(List::stream).toList())));
    }

    /** Returns the sender (ISA06) of the file in which a Claim arrived. Returns empty unless it was sent as X12. */
    static Optional<String> sender(JsonNode claim) {
        return identifier(claim, Claim837Mapper.FILE_NUMBER)
                .map(number -> number.path("system").asText().substring(Claim837Mapper.FILE_NUMBER.length()));
    }

    /** Returns the versions of a response that precede the given one, oldest first. */
    List<JsonNode> versionsBefore(JsonNode version) {
        return earlier.getOrDefault(version.path("id").asText(), List.of()).stream()
                .takeWhile(each -> !each.at("/meta/versionId").equals(version.at("/meta/versionId")))
                .toList();
    }

    /** Returns the Claim's first identifier whose system starts with the given prefix. */
    static Optional<JsonNode> identifier(JsonNode claim, String system) {
        return claim.path("identifier")
                .valueStream()
                .filter(identifier -> identifier.path("system").asText().startsWith(system))
                .findFirst();
    }

    /** Returns the claim number (CLM01) of a Claim. Without an X12 number, it is the first identifier, or the id. */
    public static String number(JsonNode claim) {
        return identifier(claim, Claim837Mapper.CLAIM_NUMBER)
                .map(number -> number.path("value"))
                .orElse(claim.at("/identifier/0/value"))
                .asText(claim.path("id").asText());
    }

    /** Returns when the organization's service received the current version of a resource. */
    public static Instant received(JsonNode resource) {
        return OffsetDateTime.parse(resource.at("/meta/lastUpdated").asText()).toInstant();
    }

    /** Returns the state of a claim, as far as its provider determines it. */
    public static ClaimState state(JsonNode claim) {
        return ClaimState.of(claim, isReplaced(claim));
    }

    private static boolean isReplaced(JsonNode claim) {
        return claim.at("/meta/tag")
                .valueStream()
                .anyMatch(tag -> tag.path("code").asText().equals("replaced"));
    }

    /** Returns the claim responses that refer to the claim, by reference or by claim number, oldest first. */
    public Stream<JsonNode> responsesTo(JsonNode claim) {
        return index.responsesTo(claim).stream();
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

    /** Returns the claims that the payer has rejected, and that a new claim repeats by provider, number and dates. */
    List<ObjectNode> rejectedVersionsOf(JsonNode later) {
        return claims.stream()
                .filter(claim -> hasSameNumberAndDates(claim, later) && isRejected(claim))
                .toList();
    }

    /** Returns whether a claim is open, and the payer has returned it without adjudicating it. */
    boolean isRejected(JsonNode claim) {
        return summary(claim)
                .filter(summary -> summary.state() == ClaimState.REJECTED)
                .isPresent();
    }

    /** Returns the state and the amounts that follow from the responses. Returns empty unless the claim is a bill. */
    public Optional<ClaimSummary> summary(JsonNode claim) {
        return book.summary(claim);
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
        return claims.stream().filter(claim -> !state(claim).isClosed()).toList();
    }
}

package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.TimeRange;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/** Recognizes the requests and decisions of prior authorizations, and reads the elements that relate them. */
public final class AuthorizationResources {
    /** The system of the {@code supportingInfo} category that marks a Claim as a request. */
    public static final String MARKER_SYSTEM = "https://countersign.health/supporting-info";

    public static final String MARKER_CODE = "pas-request";

    private static final String CANCEL = "3";
    private static final Set<String> URGENT_LEVELS = Set.of("U", "03");

    private AuthorizationResources() {}

    /** Returns whether a resource is a request, an update or a cancellation. Unmarked preauthorizations are not. */
    public static boolean isRequest(JsonNode resource) {
        return isPreauthorization(resource, "Claim")
                && resource.path("supportingInfo")
                        .valueStream()
                        .flatMap(info -> info.at("/category/coding").valueStream())
                        .anyMatch(coding -> coding.path("system").asText().equals(MARKER_SYSTEM)
                                && coding.path("code").asText().equals(MARKER_CODE));
    }

    /**
     * Returns the id of the Claim to which an active preauthorization response refers. The response is a decision if
     * that Claim {@linkplain #isRequest is a request}. Returns empty for any other resource.
     */
    public static Optional<String> decidedClaimId(JsonNode resource) {
        return isPreauthorization(resource, "ClaimResponse")
                        && resource.path("status").asText().equals("active")
                ? claimId(resource.path("request"))
                : Optional.empty();
    }

    /** Returns the id of the Claim that a request updates or cancels. */
    public static Optional<String> priorId(JsonNode request) {
        return request.path("related")
                .valueStream()
                .filter(related ->
                        related.path("relationship").findValuesAsText("code").contains("prior"))
                .flatMap(related -> claimId(related.path("claim")).stream())
                .findFirst();
    }

    /** Returns the member id of a request's payer. */
    public static String payer(JsonNode request) {
        return request.at("/insurer/identifier/value").asText();
    }

    /** Returns whether a request has the priority {@code stat}, or the level of service "urgent" or "emergency". */
    public static boolean isUrgent(JsonNode request) {
        return request.path("priority").findValuesAsText("code").contains("stat")
                || !Collections.disjoint(PasExtension.LEVEL_OF_SERVICE.codes(request), URGENT_LEVELS);
    }

    /** Returns whether a request, or one item of a request, is marked as canceled. */
    public static boolean isCanceled(JsonNode element) {
        return ClaimState.isWithdrawn(element)
                || PasExtension.CERTIFICATION_TYPE.codes(element).contains(CANCEL)
                || PasExtension.INFO_CANCELED
                        .first(element)
                        .path("valueBoolean")
                        .asBoolean();
    }

    /** Returns the value of {@code created}, or empty unless it has a time of day and a time zone. */
    public static Optional<Instant> statedTime(JsonNode resource) {
        return TimeRange.of(resource.path("created"))
                .filter(range -> range.earliest().equals(range.latest()))
                .map(TimeRange::earliest);
    }

    private static boolean isPreauthorization(JsonNode resource, String type) {
        return resource.path("resourceType").asText().equals(type)
                && resource.path("use").asText().equals("preauthorization");
    }

    private static Optional<String> claimId(JsonNode reference) {
        String text = reference.path("reference").asText();
        FhirReference target = FhirReference.of(text.substring(text.lastIndexOf("/Claim/") + 1));
        return Optional.of(target.id()).filter(id -> target.refersTo("Claim", id));
    }
}

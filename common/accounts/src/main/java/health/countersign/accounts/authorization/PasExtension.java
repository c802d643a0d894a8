package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.stream.Stream;

/** The extensions of Da Vinci PAS 2.2.1 that determine the state and the scope of an authorization. */
public enum PasExtension {
    AUTHORIZATION_NUMBER("extension-authorizationNumber"),
    AUTHORIZED_DETAIL("extension-itemAuthorizedDetail"),
    AUTHORIZED_PERIOD("extension-itemPreAuthPeriod"),
    CERTIFICATION_TYPE("extension-certificationType"),
    CODE_RANGE_END("extension-productOrServiceCodeEnd"),
    INFO_CANCELED("modifierextension-infoCancelled"),
    INFO_CHANGED("extension-infoChanged"),
    LEVEL_OF_SERVICE("extension-levelOfServiceCode"),
    REVENUE_CODE("extension-revenueCode"),
    REVIEW_ACTION("extension-reviewAction"),
    REVIEW_ACTION_CODE("extension-reviewActionCode");

    private final String url;

    PasExtension(String id) {
        url = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/" + id;
    }

    public String url() {
        return url;
    }

    /** Returns an element's extensions and modifier extensions of this kind. */
    public Stream<JsonNode> in(JsonNode element) {
        return withUrl(element, url);
    }

    /** Returns the first extension of this kind, or a missing node. */
    JsonNode first(JsonNode element) {
        return in(element).findFirst().orElse(MissingNode.getInstance());
    }

    /** Returns the codes in the value of the first extension of this kind. */
    List<String> codes(JsonNode element) {
        return first(element).path("valueCodeableConcept").findValuesAsText("code");
    }

    static Stream<JsonNode> withUrl(JsonNode element, String url) {
        return Stream.of("extension", "modifierExtension")
                .flatMap(field -> element.path(field).valueStream())
                .filter(extension -> extension.path("url").asText().equals(url));
    }
}

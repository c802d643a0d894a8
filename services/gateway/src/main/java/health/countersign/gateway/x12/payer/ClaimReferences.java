package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The resources that a Claim refers to, as far as an 837 needs them and the payer can read them.
 *
 * @param byReference the resources, by the text of the reference
 */
record ClaimReferences(Map<String, JsonNode> byReference) {
    static Future<ClaimReferences> load(JsonNode claim, FhirServer fhir) {
        ClaimReferences references = new ClaimReferences(new HashMap<>());
        claim.path("contained")
                .forEach(contained ->
                        references.byReference.put("#" + contained.path("id").asText(), contained));
        JsonNode coverage = Payer.focalInsurance(claim).path("coverage");
        List<JsonNode> direct = new ArrayList<>(List.of(claim.path("provider"), coverage));
        direct.addAll(claim.path("careTeam").findValues("provider"));
        return SequentialFutures.each(direct, reference -> references.fetch(reference, fhir))
                .compose(loaded -> references.fetch(references.resolve(coverage).path("subscriber"), fhir))
                .map(references);
    }

    private Future<?> fetch(JsonNode reference, FhirServer fhir) {
        String text = reference.path("reference").asText();
        return byReference.containsKey(text)
                        || !text.matches(
                                "(Organization|Practitioner|Coverage|Patient|RelatedPerson)/(?!\\.+$)[A-Za-z0-9.-]+")
                ? Future.succeededFuture()
                : fhir.read(text).onSuccess(found -> found.ifPresent(resource -> byReference.put(text, resource)));
    }

    /** Returns the target of a Reference, or a missing node. */
    JsonNode resolve(JsonNode reference) {
        return byReference.getOrDefault(reference.path("reference").asText(), MissingNode.getInstance());
    }

    /** Returns the value of an identifier that a Reference or its target has, or an empty string. */
    String identifier(JsonNode reference, String system) {
        return Stream.concat(
                        Stream.of(reference.path("identifier")),
                        resolve(reference).path("identifier").valueStream())
                .filter(identifier -> identifier.path("system").asText().equals(system))
                .map(identifier -> identifier.path("value").asText())
                .findFirst()
                .orElse("");
    }
}

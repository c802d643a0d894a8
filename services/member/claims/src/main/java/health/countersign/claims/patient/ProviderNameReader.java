package health.countersign.claims.patient;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.access.PatientNameReader;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.entry.ResourceRepository;
import java.util.Optional;

/** Reads the name that identifies the provider of a claim or a request in lists across patients. */
public record ProviderNameReader(ResourceAccessPolicy access) {
    /** Returns the name of {@code Claim.provider}, or else its identifier. The result is empty if it has neither. */
    public String of(CardId card, JsonNode claim) {
        JsonNode provider = claim.path("provider");
        if (provider.hasNonNull("display")) {
            return provider.path("display").asText();
        }
        return findTarget(card, claim, provider.path("reference").asText())
                .map(this::nameOf)
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> provider.at("/identifier/value").asText());
    }

    private Optional<JsonNode> findTarget(CardId card, JsonNode claim, String reference) {
        if (reference.startsWith("#")) {
            return claim.path("contained")
                    .valueStream()
                    .filter(each -> reference.equals("#" + each.path("id").asText()))
                    .findFirst();
        }
        FhirReference target = FhirReference.of(reference);
        if (!target.isLocal()) {
            return Optional.empty();
        }
        ResourceRepository resources = new ResourceRepository(access.session());
        return resources
                .onCard(card, target.type(), target.id())
                .or(() -> target.type().flatMap(type -> resources.find(type, target.id())))
                .filter(access::allows)
                .map(resources::tree);
    }

    private String nameOf(JsonNode provider) {
        JsonNode name = provider.path("name");
        return name.isArray()
                ? new PatientNameReader(access)
                        .preferredAmong(name.valueStream().toList())
                : name.asText(provider.at("/practitioner/display").asText());
    }
}

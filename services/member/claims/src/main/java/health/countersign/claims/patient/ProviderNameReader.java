package health.countersign.claims.patient;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.access.PatientNameReader;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.Optional;

/** Reads the name that identifies the provider of a claim or a request in lists across patients. */
public record ProviderNameReader(Epoch epoch, ResourceAccessPolicy access) {
    /**
     * Returns the name of {@code Claim.provider}, or of the member that has its identifier, or else the identifier. The
     * result is empty if the provider has none of them.
     */
    public String of(CurrentResourceVersion entry, JsonNode claim) {
        JsonNode provider = claim.path("provider");
        if (provider.hasNonNull("display")) {
            return provider.path("display").asText();
        }
        return findTarget(entry.card(), claim, provider.path("reference").asText())
                .map(this::nameOf)
                .filter(name -> !name.isEmpty())
                .or(() -> provider.has("identifier") ? findMemberName(entry, claim) : Optional.empty())
                .orElseGet(() -> provider.at("/identifier/value").asText());
    }

    private Optional<String> findMemberName(CurrentResourceVersion entry, JsonNode claim) {
        SqlSession session = access.session();
        return RestrictedEntryAccess.findHeader(session, new ResourceRepository(session).change(entry))
                .map(header -> SiteTag.authorOf(header.author(), claim))
                .flatMap(author -> new RelationshipResolver(epoch, session).namedProvider(entry.card(), claim, author))
                .filter(provider -> provider.site().isEmpty())
                .flatMap(provider -> epoch.currentOrFormerMember(provider.member()))
                .map(Organization::name);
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

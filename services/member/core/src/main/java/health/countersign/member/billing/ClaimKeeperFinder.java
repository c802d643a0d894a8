package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Relationship;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.billing.ClaimReplacementFinder;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the organizations that keep the financial record of a patient's claims despite a restriction.
 *
 * <ul>
 *   <li>A <em>biller</em> is the claim's provider or one of the offices that read it. Without a relationship, it has
 *       written the claim, is its provider, or has recorded a visit that it bills.
 *   <li>A <em>payer</em> is the insurer to which the claim is addressed, or one that has responded to it.
 * </ul>
 */
final class ClaimKeeperFinder {
    private static final String CLAIM = "Claim";
    private static final String ENCOUNTER = "Encounter";

    private final Epoch epoch;
    private final ResourceRepository resources;
    private final Set<CardId> cards;
    private final BillingEntryLoader loader;
    private final List<JsonNode> trees;
    private final ClaimIndex index;

    /** Loads all committed billing entries of the given cards, which belong to one patient. */
    public ClaimKeeperFinder(Epoch epoch, ResourceRepository resources, Set<CardId> cards) {
        this(epoch, resources, cards, BillingEntryLoader.entriesOf(resources, cards));
    }

    /** Loads some billing entries of the cards. They must include all other entries of their accounts. */
    ClaimKeeperFinder(
            Epoch epoch, ResourceRepository resources, Set<CardId> cards, List<CurrentResourceVersion> stored) {
        this.epoch = epoch;
        this.resources = resources;
        this.cards = cards;
        this.loader = new BillingEntryLoader(epoch, resources, stored, (entry, version) -> true);
        this.trees = loader.load(stored);
        this.index = indexWith(List.of());
    }

    /** Returns an index of the loaded entries and of further responses and payments. */
    ClaimIndex indexWith(List<JsonNode> proposed) {
        return new ClaimIndex(
                Stream.concat(trees.stream(), proposed.stream()).toList(),
                ClaimReplacementFinder.findAmong(trees).keySet(),
                loader::earlierVersions);
    }

    public ClaimIndex index() {
        return index;
    }

    public BillingEntryLoader loader() {
        return loader;
    }

    /** Returns the loaded claims, responses and payments. */
    public List<JsonNode> loaded() {
        return Collections.unmodifiableList(trees);
    }

    /** Returns the stored entry of a loaded resource. */
    public CurrentResourceVersion entry(JsonNode resource) {
        return loader.origin(resource).entry();
    }

    /** Returns the id of a claim, or the ids of the claims to which any version of another resource refers. */
    public Set<String> claimsOf(JsonNode resource) {
        return entry(resource).type().equals(CLAIM)
                ? Set.of(id(resource))
                : Stream.concat(Stream.of(resource), loader.earlierVersions(resource).stream())
                        .flatMap(ClaimIndex::parts)
                        .flatMap(part -> index.claimOf(part).stream())
                        .map(ClaimKeeperFinder::id)
                        .collect(Collectors.toSet());
    }

    public boolean isBiller(JsonNode claim, OrganizationId member) {
        Optional<Header> header = RestrictedEntryAccess.findHeader(resources.session(), resources.change(entry(claim)));
        Optional<Relationship> relationship = header.flatMap(Header::relationship);
        if (relationship.isPresent()) {
            return relationship.get().provider().equals(member)
                    || (header.get().isInRelationship(member)
                            && !relationship.get().isPayer(member));
        }
        return loader.author(claim).equals(member)
                || MemberReferenceResolver.of(claim.path("provider"), epoch.document(), epoch.features())
                        .filter(provider -> provider.id().equals(member))
                        .isPresent()
                || isFirstAuthor(entry(claim), member)
                || billedVisits(claim).anyMatch(visit -> isFirstAuthor(visit, member));
    }

    private boolean isFirstAuthor(CurrentResourceVersion entry, OrganizationId member) {
        List<ResourceRepository.Content> newestFirst = resources.versions(entry);
        return !newestFirst.isEmpty()
                && newestFirst.get(newestFirst.size() - 1).author().equals(member);
    }

    /** A pharmacy's claim names the visit of its prescription, but does not bill that visit. */
    private Stream<CurrentResourceVersion> billedVisits(JsonNode claim) {
        CardId card = entry(claim).card();
        return FoundReference.at(claim, "item.encounter")
                .map(FoundReference::reference)
                .filter(visit -> visit.isLocal() && !claim.has("prescription"))
                .map(FhirReference::id)
                .distinct()
                .flatMap(id ->
                        resources
                                .onCard(card, Optional.of(ENCOUNTER), id)
                                .or(() -> resources.find(ENCOUNTER, id))
                                .stream())
                .filter(visit -> cards.contains(visit.card()));
    }

    public boolean isPayer(JsonNode claim, OrganizationId member) {
        CurrentResourceVersion entry = entry(claim);
        return new PayerAudience(epoch).isInsurer(member)
                && (index.responsesTo(claim).stream().map(loader::author).anyMatch(member::equals)
                        || new RelationshipResolver(epoch, resources.session())
                                .payerOf(entry, claim)
                                .equals(Optional.of(member)));
    }

    private static String id(JsonNode resource) {
        return resource.path("id").asText();
    }
}

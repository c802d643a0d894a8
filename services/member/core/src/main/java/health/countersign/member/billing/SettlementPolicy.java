package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a change is a <em>settlement</em>, which a paused card still accepts. A settlement has only responses
 * and payments for committed claims, and its author {@linkplain ClaimKeeperFinder keeps} each of those claims. An
 * instance serves one request.
 */
public final class SettlementPolicy {
    private static final String CLAIM = "Claim";
    private static final List<String> CLAIM_REFERENCES = List.of("request", "claim", "response");

    private final Epoch epoch;
    private final CardId card;
    private final ResourceRepository resources;
    private final ClaimKeeperFinder finder;
    private final CitedVisitFinder citedVisits;
    private final Map<String, JsonNode> byFhirId = new HashMap<>();

    /** Loads the claims of a card and of its linked cards. */
    public SettlementPolicy(LocalMember self, Epoch epoch, SqlSession session, CardId card) {
        this.epoch = epoch;
        this.card = card;
        this.resources = new ResourceRepository(session);
        this.finder = new ClaimKeeperFinder(epoch, resources, new LinkedCardFinder(resources).of(card));
        this.citedVisits = new CitedVisitFinder(self, session);
        finder.loaded().forEach(tree -> byFhirId.put(name(tree), tree));
    }

    /** Returns whether a change is a settlement. Every author in a relationship keeps that relationship's claims. */
    public boolean allows(Header header, List<JsonNode> written, List<Citation> citations) {
        return header.relationship().isPresent()
                ? !settledClaims(header.author(), written, citations).isEmpty()
                : !keepersOfSettledClaims(header.author(), written, citations).isEmpty();
    }

    /** Returns the keepers of each claim that a change settles, or an empty list if it is not a settlement. */
    public List<Set<OrganizationId>> keepersOfSettledClaims(
            OrganizationId author, List<JsonNode> written, List<Citation> citations) {
        List<Set<OrganizationId>> keepers = settledClaims(author, written, citations).stream()
                .map(id -> keepers(byFhirId.get(CLAIM + "/" + id)))
                .toList();
        return keepers.stream().allMatch(each -> each.contains(author)) ? keepers : List.of();
    }

    /** Returns the ids of the claims that a change settles, or none if it does anything else. */
    private Set<String> settledClaims(OrganizationId author, List<JsonNode> written, List<Citation> citations) {
        if (!citations.isEmpty() || !written.stream().allMatch(SettlementPolicy::isResponseOrPayment)) {
            return Set.of();
        }
        List<JsonNode> proposed = written.stream()
                .map(resource -> finder.loader().loadProposed(card, resource))
                .toList();
        ClaimIndex index = finder.indexWith(proposed);
        Set<String> claims = new HashSet<>();
        for (JsonNode resource : proposed) {
            Set<String> settled = settledClaims(resource, index);
            Optional<JsonNode> replaced = stored(resource);
            if (settled.isEmpty()
                    || replaced.filter(old -> isForeignWithoutClaim(old, author))
                            .isPresent()) {
                return Set.of();
            }
            claims.addAll(settled);
            replaced.map(finder::claimsOf).ifPresent(claims::addAll);
        }
        return Set.copyOf(claims);
    }

    /** Returns whether an organization keeps a claim, and another party that keeps it could countersign. */
    public boolean canSettle(OrganizationId author, CurrentResourceVersion claim, Parties parties) {
        Set<OrganizationId> keepers = Optional.ofNullable(byFhirId.get(CLAIM + "/" + claim.name()))
                .map(this::keepers)
                .orElse(Set.of());
        return keepers.contains(author)
                && epoch.members(parties).stream().anyMatch(party -> !party.equals(author) && keepers.contains(party));
    }

    private static boolean isResponseOrPayment(JsonNode resource) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        String type = resource.path("resourceType").asText();
        return (ClaimIndex.RESPONSE_TYPES.contains(type) || ClaimIndex.PAYMENT_TYPES.contains(type))
                && resource.path("contained").findValuesAsText("resourceType").stream()
                        .noneMatch(contained -> contained.equals(CLAIM)
                                || !sections.supports(contained)
                                || sections.sectionOf(contained) == Section.MEDICAL);
    }

    /**
     * Returns the ids of the bills that a resource refers to, or none if it also refers to anything else. A detail that
     * refers to nothing, such as interest, belongs to the other details.
     */
    private static Set<String> settledClaims(JsonNode resource, ClaimIndex index) {
        List<Optional<JsonNode>> claims = ClaimIndex.parts(resource)
                .filter(part -> CLAIM_REFERENCES.stream().anyMatch(part::has))
                .map(part -> index.claimOf(part).filter(ClaimIndex::isBill))
                .toList();
        return claims.stream().allMatch(Optional::isPresent)
                ? claims.stream()
                        .flatMap(Optional::stream)
                        .map(claim -> claim.path("id").asText())
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns whether another organization wrote an entry that refers to no claim, such as an invoice's payment. */
    private boolean isForeignWithoutClaim(JsonNode stored, OrganizationId author) {
        return finder.claimsOf(stored).isEmpty()
                && !finder.loader().author(stored).equals(author);
    }

    /** Returns the committed version that a resource replaces. */
    private Optional<JsonNode> stored(JsonNode resource) {
        return resources
                .onCard(
                        card,
                        Optional.of(resource.path("resourceType").asText()),
                        resource.path("id").asText())
                .map(entry -> byFhirId.get(entry.type() + "/" + entry.name()));
    }

    /** Billing offices and insurers cannot read visits, so they know the author of a visit only from its citation. */
    private Set<OrganizationId> keepers(JsonNode claim) {
        ResourceRepository.Content signed = resources.content(finder.entry(claim));
        Stream<OrganizationId> cited = FoundReference.at(signed.tree(), "item.encounter")
                .filter(visit -> !claim.has("prescription"))
                .flatMap(visit -> Stream.ofNullable(citedVisits
                        .authors(signed.change())
                        .get(visit.reference().id())));
        return Stream.concat(
                        cited,
                        epoch.members().stream()
                                .filter(member -> finder.isBiller(claim, member) || finder.isPayer(claim, member)))
                .collect(Collectors.toSet());
    }

    private static String name(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }
}

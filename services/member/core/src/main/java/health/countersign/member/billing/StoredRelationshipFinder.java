package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Relationship;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.PayerSpecificEntries;
import health.countersign.member.relationship.ProviderFinder;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the relationship of stored entries, also from before the feature. An instance serves one request. */
public final class StoredRelationshipFinder {
    private final Epoch epoch;
    private final SqlSession session;
    private final RelationshipResolver resolver;
    private final CitedVisitFinder citedVisits;
    private final Map<ChangeId, Header> headers = new HashMap<>();

    public StoredRelationshipFinder(LocalMember self, Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.session = session;
        this.resolver = new RelationshipResolver(epoch, session);
        this.citedVisits = new CitedVisitFinder(self, session);
    }

    /** Returns the header of a committed or proposed change, which must be stored. */
    Header headerOf(ChangeId change) {
        return headers.computeIfAbsent(
                change, _ -> RestrictedEntryAccess.findHeader(session, change).orElseThrow());
    }

    /**
     * Returns the relationship of an entry. For a bill from before the feature, it is resolved from the content.
     *
     * @param writer the member that continues the entry. If all insurers read the bill and it identifies none of them,
     *     the insurer that responds is its payer.
     */
    Relationship of(ChangeId version, JsonNode resource, OrganizationId writer) {
        Header header = headerOf(version);
        return header.relationship().orElseGet(() -> {
            Participant author = Participant.of(header.author());
            Participant provider = new ProviderFinder(epoch, session, resolver, header.card())
                    .find(
                            resource,
                            author,
                            visit -> Optional.ofNullable(
                                    citedVisits.headers(version).get(visit.id())))
                    .orElse(author);
            if (!PayerSpecificEntries.REQUEST_TYPES.contains(
                    resource.path("resourceType").asText())) {
                return resolver.withPayer(header.card(), resource, provider);
            }
            boolean mayRespond = header.audience().isEmpty() && new PayerAudience(epoch).readsOnlyOwnClaims(writer);
            return new Relationship(
                    provider.member(),
                    resolver.payerOf(header.card(), resource, () -> List.of(header))
                            .or(() -> Optional.of(writer).filter(_ -> mayRespond)));
        });
    }

    /**
     * Returns the provider's offices that may read the successors of some versions. If the provider has no known
     * office, an office keeps the bills that it has written.
     */
    Set<OrganizationId> officesFor(Participant provider, Collection<ChangeId> versions) {
        List<OrganizationId> offices = resolver.offices().officesOf(provider, epoch.members());
        return offices.isEmpty()
                ? versions.stream()
                        .map(version -> headerOf(version).author())
                        .filter(author -> resolver.offices()
                                .onlyOfficeAmong(List.of(author))
                                .isPresent())
                        .collect(Collectors.toSet())
                : Set.copyOf(offices);
    }

    /** Returns whether a member receives the later responses and payments for a bill, given as it was signed. */
    public boolean isFollowedBy(OrganizationId member, ChangeId version, JsonNode bill) {
        Relationship relationship = of(version, bill, member);
        return relationship.sides().contains(member)
                || officesFor(SiteTag.providerOf(relationship.provider(), bill), List.of(version))
                        .contains(member);
    }
}

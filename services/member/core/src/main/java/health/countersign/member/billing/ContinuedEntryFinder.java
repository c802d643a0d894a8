package health.countersign.member.billing;

import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Relationship;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.PayerSpecificEntries;
import health.countersign.member.relationship.ProviderFinder;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.CardEntry;
import health.countersign.rules.billing.AffectedClaimFinder;
import health.countersign.store.engine.SqlSession;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the entries from which a proposed entry inherits its relationship: its stored version, the claim that it
 * replaces, and the bills that it decides or pays. Authors and reviewers use it. An instance serves one change.
 */
public final class ContinuedEntryFinder {
    private final SqlSession session;
    private final RelationshipResolver resolver;
    private final Epoch epoch;
    private final CitedVisitFinder citedVisits;
    private final AffectedClaimFinder affected;
    private final Map<ChangeId, Header> headers = new HashMap<>();

    public ContinuedEntryFinder(LocalMember self, Epoch epoch, SqlSession session, AffectedClaimFinder affected) {
        this.epoch = epoch;
        this.session = session;
        this.affected = affected;
        this.resolver = new RelationshipResolver(epoch, session);
        this.citedVisits = new CitedVisitFinder(self, session);
    }

    /** Returns whether entries of a type are the payer's statements. */
    public static boolean isResponse(String type) {
        return ClaimIndex.RESPONSE_TYPES.contains(type) || type.equals("CoverageEligibilityResponse");
    }

    /** Returns whether entries of a type are responses or payments, as opposed to bills and requests. */
    public static boolean isResult(String type) {
        return isResponse(type) || ClaimIndex.PAYMENT_TYPES.contains(type);
    }

    /**
     * Returns the continued entries. Those of the same change have no version.
     *
     * @param stored the version that the entry replaces
     */
    public List<CardEntry> of(CardEntry entry, Optional<CardEntry> stored) {
        if (!isResult(entry.type())) {
            return stored.map(List::of)
                    .orElseGet(() -> affected.replacedBy(entry).toList());
        }
        // A response or a payment from before the feature belongs to the relationship of its bill.
        return Stream.concat(
                        stored
                                .filter(version ->
                                        headerOf(version).relationship().isPresent())
                                .stream(),
                        affected.billsOf(entry))
                .toList();
    }

    /** Returns the header of a stored entry. */
    public Header headerOf(CardEntry stored) {
        return headers.computeIfAbsent(
                stored.version().orElseThrow(),
                change -> RestrictedEntryAccess.findHeader(session, change).orElseThrow());
    }

    /**
     * Returns the relationship of a stored entry. For a bill from before the feature, it is resolved from the content.
     *
     * @param writer the member that continues the entry. If all insurers read the bill and it identifies none of them,
     *     the insurer that responds is its payer.
     */
    public Relationship relationshipOf(CardEntry stored, OrganizationId writer) {
        Header header = headerOf(stored);
        return header.relationship().orElseGet(() -> {
            OrganizationId provider = new ProviderFinder(epoch, session, resolver, header.card())
                    .find(stored.resource(), header.author(), visit -> citedHeader(stored, visit))
                    .orElse(header.author());
            if (!PayerSpecificEntries.REQUEST_TYPES.contains(stored.type())) {
                return resolver.withPayer(header.card(), stored.resource(), provider);
            }
            boolean mayRespond = header.audience().isEmpty() && new PayerAudience(epoch).readsOnlyOwnClaims(writer);
            return new Relationship(
                    provider,
                    resolver.payerOf(header.card(), stored.resource(), () -> List.of(header))
                            .or(() -> Optional.of(writer).filter(_ -> mayRespond)));
        });
    }

    private Optional<Header> citedHeader(CardEntry stored, FhirReference visit) {
        return Optional.ofNullable(
                citedVisits.headers(stored.version().orElseThrow()).get(visit.id()));
    }

    /**
     * Returns the provider's offices that may read an entry. If the provider has no known office, an office keeps the
     * bills that it has written.
     */
    public Set<OrganizationId> officesFor(Relationship relationship, List<CardEntry> continued) {
        List<OrganizationId> offices = resolver.offices().officesOf(relationship.provider(), epoch.members());
        return offices.isEmpty()
                ? continued.stream()
                        .filter(entry -> entry.version().isPresent())
                        .map(entry -> headerOf(entry).author())
                        .filter(author -> resolver.offices()
                                .onlyOfficeAmong(List.of(author))
                                .isPresent())
                        .collect(Collectors.toSet())
                : Set.copyOf(offices);
    }
}

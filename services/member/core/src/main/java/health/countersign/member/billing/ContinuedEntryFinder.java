package health.countersign.member.billing;

import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Relationship;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.CardEntry;
import health.countersign.rules.billing.AffectedClaimFinder;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the entries from which a proposed entry inherits its relationship: its stored version, the claim that it
 * replaces, and the bills that it decides or pays. Authors and reviewers use it. An instance serves one change.
 */
public final class ContinuedEntryFinder {
    private final StoredRelationshipFinder relationships;
    private final AffectedClaimFinder affected;

    public ContinuedEntryFinder(LocalMember self, Epoch epoch, SqlSession session, AffectedClaimFinder affected) {
        this.relationships = new StoredRelationshipFinder(self, epoch, session);
        this.affected = affected;
    }

    /** Returns whether entries of a type are the payer's statements. */
    public static boolean isResponse(String type) {
        return ClaimIndex.RESPONSE_TYPES.contains(type) || type.equals("CoverageEligibilityResponse");
    }

    /** Returns whether entries of a type are responses or payments, as opposed to bills and requests. */
    public static boolean isResult(String type) {
        return isResponse(type) || isPayment(type);
    }

    /** Returns whether entries of a type record money, or an action of the billing office. */
    public static boolean isPayment(String type) {
        return ClaimIndex.PAYMENT_TYPES.contains(type);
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
        return relationships.headerOf(stored.version().orElseThrow());
    }

    /** Returns the relationship of a stored entry that the given member continues. */
    public Relationship relationshipOf(CardEntry stored, OrganizationId writer) {
        return relationships.of(stored.version().orElseThrow(), stored.resource(), writer);
    }

    /** Returns the provider's offices that may read an entry that continues the given ones. */
    public Set<OrganizationId> officesFor(Participant provider, List<CardEntry> continued) {
        return relationships.officesFor(
                provider,
                continued.stream().flatMap(entry -> entry.version().stream()).toList());
    }
}

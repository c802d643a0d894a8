package health.countersign.member.billing;

import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Relationship;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.billing.AffectedClaimFinder;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the entries of a change belong to the relationship in its header, and to the author's side of it. Authors
 * run this check before they sign, and the readers of the change before they approve.
 */
public final class RelationshipReview {
    private final Header header;
    private final Relationship relationship;
    private final Participant provider;
    private final ProposedChange change;
    private final ReviewerCardView card;
    private final RelationshipResolver resolver;
    private final ContinuedEntryFinder continued;

    public RelationshipReview(
            LocalMember self,
            Epoch epoch,
            SqlSession session,
            Header header,
            ProposedChange change,
            ReviewerCardView card) {
        this.header = header;
        this.relationship = header.relationship().orElseThrow();
        this.provider = providerOf(change.entries().getFirst());
        this.change = change;
        this.card = card;
        this.resolver = new RelationshipResolver(epoch, session);
        this.continued = new ContinuedEntryFinder(self, epoch, session, new AffectedClaimFinder(change, card));
    }

    /** Returns whether the author may write one of the change's entries. */
    public boolean allows(CardEntry entry) {
        Optional<CardEntry> stored = change.replacedVersion(entry, card);
        List<CardEntry> earlier = continued.of(entry, stored);
        return providerOf(entry).equals(provider)
                && isForAuthorsSide(entry)
                && stored.stream().allMatch(this::isByAuthorsSide)
                && (earlier.isEmpty()
                        ? namesNoOtherProvider(entry)
                        : earlier.stream().allMatch(this::isInRelationship));
    }

    public boolean hasPayment() {
        return change.entries().stream().anyMatch(entry -> ClaimIndex.PAYMENT_TYPES.contains(entry.type()));
    }

    public boolean hasAuthorizationDecision() {
        return change.entries().stream()
                .anyMatch(entry -> entry.type().equals("ClaimResponse")
                        && entry.resource().path("use").asText().equals("preauthorization"));
    }

    /** Returns whether every reader is the provider, the payer or an office of the provider. */
    public boolean hasFitAudience() {
        List<CardEntry> earlier = change.entries().stream()
                .flatMap(entry -> continued.of(entry, change.replacedVersion(entry, card)).stream())
                .toList();
        Set<OrganizationId> offices = continued.officesFor(provider, earlier);
        return header.audience().orElseThrow().members().stream()
                .allMatch(member -> relationship.sides().contains(member) || offices.contains(member));
    }

    /** Without a payer, the provider's side also records the responses. */
    private boolean isForAuthorsSide(CardEntry entry) {
        if (ContinuedEntryFinder.isResponse(entry.type())) {
            return relationship.payer().stream().allMatch(header.author()::equals);
        }
        if (ClaimIndex.PAYMENT_TYPES.contains(entry.type())) {
            return !isOnlyPayer(header.author())
                    || entry.isWithdrawn()
                    || ClaimIndex.parts(entry.resource())
                            .allMatch(part -> PostingType.of(part).isEmpty());
        }
        return !entry.type().equals("Coverage") && !isOnlyPayer(header.author());
    }

    private boolean isByAuthorsSide(CardEntry stored) {
        return isOnlyPayer(continued.headerOf(stored).author()) == isOnlyPayer(header.author());
    }

    /** A member can insure the patients that it treats. An insurer is its own provider if its entry names no other. */
    private boolean isOnlyPayer(OrganizationId member) {
        return relationship.isPayer(member) && !member.equals(relationship.provider());
    }

    private boolean namesNoOtherProvider(CardEntry entry) {
        return resolver
                .namedProvider(header.card(), entry.resource(), SiteTag.authorOf(header.author(), entry.resource()))
                .stream()
                .allMatch(provider::equals);
    }

    private Participant providerOf(CardEntry entry) {
        return SiteTag.providerOf(relationship.provider(), entry.resource());
    }

    private boolean isInRelationship(CardEntry earlier) {
        if (earlier.version().isEmpty()) {
            return true;
        }
        if (!providerOf(earlier).equals(provider)) {
            return false;
        }
        Header stored = continued.headerOf(earlier);
        Relationship own = continued.relationshipOf(earlier, header.author());
        if (stored.relationship().isPresent() || own.provider().equals(relationship.provider())) {
            return own.equals(relationship);
        }
        // A member that cannot tell who has recorded the visit of an older claim takes its author for the provider.
        boolean isUncertain = relationship.provider().equals(stored.author())
                || (own.provider().equals(stored.author())
                        && resolver.offices().isOffice(stored.author(), relationship.provider()));
        return isUncertain && own.payer().equals(relationship.payer());
    }
}

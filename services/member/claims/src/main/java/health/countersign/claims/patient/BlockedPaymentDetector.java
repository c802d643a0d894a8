package health.countersign.claims.patient;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.account.Debtor;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.billing.SettlementPolicy;
import health.countersign.member.billing.StoredRelationshipFinder;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects the claims that may have been paid without this organization's knowledge. With relationships, it has no part
 * in such a claim. Without them, the payer is no longer a party of the card, or the card is paused and the claim cannot
 * be settled. An instance serves one request.
 */
public final class BlockedPaymentDetector {
    private final LocalMember self;
    private final Epoch epoch;
    private final ResourceAccessPolicy access;
    private final Map<CardId, CardState> cards = new HashMap<>();
    private final Map<CardId, SettlementPolicy> settlements = new HashMap<>();
    private final Map<CardId, Boolean> hasWithheldClaims = new HashMap<>();
    private final StoredRelationshipFinder relationships;

    private record CardState(boolean isPaused, Optional<Parties> parties) {}

    public BlockedPaymentDetector(LocalMember self, ResourceAccessPolicy access) {
        this.self = self;
        this.epoch = self.epoch();
        this.access = access;
        this.relationships = new StoredRelationshipFinder(self, epoch, access.session());
    }

    public boolean isBlocked(CurrentResourceVersion entry, JsonNode claim, ClaimSummary summary) {
        if (epoch.hasRelationships(Section.BILLING)) {
            // A former party can settle its claims, also on a paused card.
            return mayBeOutdated(entry);
        }
        boolean awaitsPayer = ReceivableList.UNDECIDED.includes(summary, false)
                || summary.balance(Debtor.Kind.PAYER).signum() != 0;
        if (!awaitsPayer && summary.balance().signum() == 0) {
            return false;
        }
        CardState card = cards.computeIfAbsent(entry.card(), this::state);
        return (card.isPaused() && !canBeSettled(entry, card.parties().orElseThrow()))
                || (awaitsPayer && lacksPayer(card, entry, claim));
    }

    /** Returns whether the payer cannot record a decision on a request for prior authorization. */
    public boolean isDecisionBlocked(CurrentResourceVersion entry, JsonNode request) {
        CardState card = cards.computeIfAbsent(entry.card(), this::state);
        return card.isPaused()
                || (epoch.hasRelationships(Section.INSURANCE)
                        ? mayBeOutdated(entry)
                        : lacksPayer(card, entry, request));
    }

    /**
     * Returns whether a withheld change may concern a claim. That applies to another provider's claim from before the
     * feature, and to the claims of a provider that has changed its office.
     */
    public boolean mayBeOutdated(CurrentResourceVersion claim) {
        if (!epoch.hasRelationships(Section.BILLING)
                || !hasWithheldClaims.computeIfAbsent(claim.card(), this::hasWithheldClaims)) {
            return false;
        }
        ResourceRepository.Content signed = new ResourceRepository(access.session()).content(claim);
        return !relationships.isFollowedBy(self.id(), signed.change(), signed.tree());
    }

    /** Confidential changes do not count, because the flag would reveal them. Their claims are withheld too. */
    private boolean hasWithheldClaims(CardId card) {
        SqlSession session = access.session();
        return new LinkedCardFinder(session)
                .of(card).stream()
                        .flatMap(each -> new RestrictedChangeTable(session).withheldClaims(each).stream())
                        .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                        .anyMatch(Header::isPayerRestricted);
    }

    private boolean lacksPayer(CardState card, CurrentResourceVersion entry, JsonNode claim) {
        List<OrganizationId> parties = card.parties().map(epoch::members).orElse(List.of());
        return new RelationshipResolver(epoch, access.session())
                .payerOf(entry, claim)
                .filter(payer -> !parties.contains(payer))
                .isPresent();
    }

    private boolean canBeSettled(CurrentResourceVersion claim, Parties parties) {
        SettlementPolicy policy = settlements.computeIfAbsent(
                claim.card(), card -> new SettlementPolicy(self, epoch, access.session(), card));
        return epoch.members(parties).stream().anyMatch(party -> policy.canSettle(party, claim, parties));
    }

    private CardState state(CardId card) {
        return new CardState(
                PrivacyNotice.ofPause(access, epoch, card).isPresent(), new CardTable(access.session()).parties(card));
    }
}

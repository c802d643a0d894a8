package health.countersign.claims.patient;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.account.Debtor;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.billing.SettlementPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.ledger.CardTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects the open claims whose payments can no longer be recorded, because the payer is no longer a party of the card,
 * or because the card is paused and the claim cannot be settled. Such a claim may have been paid. An instance serves
 * one request.
 */
public final class BlockedPaymentDetector {
    private final LocalMember self;
    private final Epoch epoch;
    private final ResourceAccessPolicy access;
    private final Map<CardId, CardState> cards = new HashMap<>();
    private final Map<CardId, SettlementPolicy> settlements = new HashMap<>();

    private record CardState(boolean isPaused, Optional<Parties> parties) {}

    public BlockedPaymentDetector(LocalMember self, ResourceAccessPolicy access) {
        this.self = self;
        this.epoch = self.epoch();
        this.access = access;
    }

    public boolean isBlocked(CurrentResourceVersion entry, JsonNode claim, ClaimSummary summary) {
        boolean awaitsPayer = ReceivableList.UNDECIDED.includes(summary, false)
                || summary.balance(Debtor.Kind.PAYER).signum() != 0;
        if (!awaitsPayer && summary.balance().signum() == 0) {
            return false;
        }
        if (epoch.hasRelationships(Section.BILLING)) {
            // A former party can settle its claims, also on a paused card.
            return false;
        }
        CardState card = cards.computeIfAbsent(entry.card(), this::state);
        return (card.isPaused() && !canBeSettled(entry, card.parties().orElseThrow()))
                || (awaitsPayer && lacksPayer(card, entry, claim));
    }

    /** Returns whether the payer cannot record a decision on a request for prior authorization. */
    public boolean isDecisionBlocked(CurrentResourceVersion entry, JsonNode request) {
        CardState card = cards.computeIfAbsent(entry.card(), this::state);
        return card.isPaused() || (!epoch.hasRelationships(Section.INSURANCE) && lacksPayer(card, entry, request));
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

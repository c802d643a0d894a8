package health.countersign.member.label;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries the service may update because of a label. A member of staff needs no scope for such an entry,
 * because a label that depended on the token's scopes would protect too little. A patient or a guardian does need one,
 * and so cannot hide a clinician's entries by referring to them.
 */
final class EditPermission {

    private final LocalMember self;
    private final ResourceAccessPolicy updates;
    private final Map<CardId, Set<CardId>> linkedCards = new HashMap<>();
    private final Map<CardId, Boolean> writable = new HashMap<>();

    /** A header lists all entries of its change, so reading it for each entry would take quadratic time. */
    private final Map<ChangeId, Optional<OrganizationId>> authors = new HashMap<>();

    /** @param updates the caller's permission to update resources */
    EditPermission(LocalMember self, ResourceAccessPolicy updates) {
        this.self = self;
        this.updates = updates;
    }

    SqlSession session() {
        return updates.session();
    }

    /** Returns whether an entry may be updated together with one of the written entries that cause the update. */
    boolean allows(EntryNode node, Set<EntryNode> causes) {
        return node.write.isPresent()
                || (causes.stream().anyMatch(cause -> cause.card.equals(node.card)) && isEditable(node));
    }

    /** Returns whether an entry's author and the token's scopes allow the service to update the entry. */
    boolean isEditable(EntryNode node) {
        return !isForeign(node) && isInScope(node);
    }

    /**
     * Returns whether an entry may get a label. Unlike other edits, a label also reaches the patient's linked cards.
     * Another organization's entry never gets one, even if the request updates it, because that would fail the request.
     */
    boolean allowsLabel(EntryNode node, Set<EntryNode> causes) {
        return !isForeign(node) && (allows(node, causes) || (isOnLinkedCard(node, causes) && isInScope(node)));
    }

    /** Returns whether another organization wrote the latest version of an entry. */
    boolean isForeign(EntryNode node) {
        return node.stored
                .filter(version -> !author(node)
                        .map(signer -> SiteTag.authorOf(signer, version.body()))
                        .equals(Optional.of(updates.caller().participant())))
                .isPresent();
    }

    /** Returns whether this organization can write a medical entry to a card now. */
    boolean isWritable(CardId card) {
        Epoch epoch = self.epoch();
        return writable.computeIfAbsent(
                card,
                unknown -> new CardTable(session())
                        .expectedParties(card)
                        .filter(parties ->
                                epoch.isParty(parties, self.id()) && epoch.canBeWritten(Section.MEDICAL, parties))
                        .filter(parties -> !CardRestrictions.forAuthor(session(), card, updates.now(), Set.of())
                                .pause(epoch, parties))
                        .isPresent());
    }

    /** Returns the organization that wrote the latest version of an entry. */
    Optional<OrganizationId> author(EntryNode node) {
        return node.stored.flatMap(version -> authors.computeIfAbsent(
                version.change(),
                change -> RestrictedEntryAccess.findHeader(session(), change).map(Header::author)));
    }

    private boolean isOnLinkedCard(EntryNode node, Set<EntryNode> causes) {
        Set<CardId> linked = linkedCards.computeIfAbsent(node.card, new LinkedCardFinder(session())::of);
        return causes.stream().anyMatch(cause -> linked.contains(cause.card)) && isWritable(node.card);
    }

    private boolean isInScope(EntryNode node) {
        Caller caller = updates.caller();
        return caller.isStaff() || updates.allows(node.type, node.card);
    }
}

package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.member.billing.OwnClaimFinder;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CommittedEntryFinder;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.LockedCardFinder.Cause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Hides the entries of locked cards that this organization did not write, except for the financial record of its own
 * claims. It caches the locks for one request.
 */
final class CardLockFilter {
    /** The number of cards that are looked up one by one. For more cards, one query for all locks is cheaper. */
    private static final int MAX_SINGLE_LOOKUPS = 16;

    private final LockedCardFinder finder;
    private final Set<CardId> ownCards;
    private final Function<Set<CardId>, List<CurrentResourceVersion>> billingEntries;
    private final Map<CardId, Optional<Lock>> locks = new HashMap<>();
    private final Map<CardId, OwnClaimFinder.FinancialRecord> financialRecords = new HashMap<>();
    private Set<CardId> allLocked;

    private record Lock(Cause cause, boolean isParty, boolean isAuthor) {}

    /**
     * Creates a filter.
     *
     * @param ownCards the caller's own cards. A patient's restriction does not stop a party from serving that patient.
     * @param billingEntries returns the entries of a patient's cards among which the financial record is found
     */
    CardLockFilter(
            LockedCardFinder finder,
            Set<CardId> ownCards,
            Function<Set<CardId>, List<CurrentResourceVersion>> billingEntries) {
        this.billingEntries = billingEntries;
        this.finder = finder;
        this.ownCards = ownCards;
    }

    Optional<Cause> cause(CardId card) {
        return lock(card).map(Lock::cause);
    }

    Set<CardId> lockedCards() {
        if (allLocked == null) {
            allLocked = finder.all();
        }
        return allLocked;
    }

    boolean servesAnything(CardId card) {
        return lock(card)
                .map(lock -> lock.isParty() || hasOwnEntries(lock, card))
                .orElse(true);
    }

    /**
     * Returns whether entries of a type are served regardless of their author. The Patient identifies the entries that
     * this organization keeps. A party needs the Consents to reverse a restriction.
     */
    boolean servesAll(String type, CardId card) {
        return lock(card)
                .map(lock -> (type.equals("Patient") && hasOwnEntries(lock, card))
                        || (lock.isParty() && type.equals(PermittingConsent.TYPE)))
                .orElse(true);
    }

    boolean allows(AuthoredEntry entry) {
        return isOwn(entry)
                || servesAll(entry.type(), entry.card())
                || (OwnClaimFinder.covers(entry.type())
                        && financialRecord(entry.card())
                                .kept()
                                .contains(new OwnClaimFinder.EntryId(entry.card(), entry.type(), entry.id())));
    }

    /** Returns whether a billing entry is on a locked card, and cannot affect any claim that is served. */
    boolean isUnrelated(CurrentResourceVersion entry) {
        return lock(entry.card()).isPresent()
                && !financialRecord(entry.card()).relevant().contains(OwnClaimFinder.EntryId.of(entry));
    }

    private boolean isOwn(AuthoredEntry entry) {
        Optional<SiteId> site = finder.session().site();
        return entry.author().equals(finder.self())
                && (site.isEmpty()
                        || SiteTag.authorOf(entry.author(), entry.body()).site().equals(site));
    }

    private boolean hasOwnEntries(Lock lock, CardId card) {
        return lock.isAuthor() || financialRecord(card).cards().contains(card);
    }

    /** Only a consortium with protocol features has locks. Its latest document suffices to tell the members' roles. */
    private OwnClaimFinder.FinancialRecord financialRecord(CardId card) {
        if (!financialRecords.containsKey(card)) {
            ResourceRepository resources = new ResourceRepository(finder.session());
            Set<CardId> cards = new LinkedCardFinder(resources).of(card);
            OwnClaimFinder.FinancialRecord found = resources
                    .latestEpoch()
                    .map(epoch -> new OwnClaimFinder(
                                    epoch, finder.self(), resources, cards, billingEntries.apply(cards))
                            .find(each -> lock(each).isPresent()))
                    .orElse(OwnClaimFinder.FinancialRecord.EMPTY);
            cards.forEach(each -> financialRecords.put(each, found));
        }
        return financialRecords.get(card);
    }

    private Optional<Lock> lock(CardId card) {
        if ((allLocked != null || locks.size() >= MAX_SINGLE_LOOKUPS)
                && !lockedCards().contains(card)) {
            return Optional.empty();
        }
        return locks.computeIfAbsent(card, this::find);
    }

    private Optional<Lock> find(CardId card) {
        SqlSession session = finder.session();
        CommittedEntryFinder entries = new CommittedEntryFinder(session);
        return finder.of(card)
                .map(cause -> new Lock(
                        cause,
                        cause != Cause.EMERGENCY_ENDED
                                && !new ResourceRepository(session).isReadOnly(card)
                                && session.site()
                                        .flatMap(site -> finder.ofSite(site, card))
                                        .isEmpty(),
                        session.site()
                                .map(site -> entries.hasAuthor(card, site))
                                .orElseGet(() -> entries.hasAuthor(card, finder.self()))))
                .filter(lock -> !(lock.isParty() && ownCards.contains(card)));
    }
}

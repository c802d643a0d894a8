package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CommittedEntryFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.LockedCardFinder.Cause;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Hides the entries of locked cards that this organization did not write. It caches the locks for one request. */
final class CardLockFilter {
    /** The number of cards that are looked up one by one. For more cards, one query for all locks is cheaper. */
    private static final int MAX_SINGLE_LOOKUPS = 16;

    private final LockedCardFinder finder;
    private final Set<CardId> ownCards;
    private final Map<CardId, Optional<Lock>> locks = new HashMap<>();
    private Set<CardId> allLocked;

    private record Lock(Cause cause, boolean isParty, boolean isAuthor) {}

    /**
     * Creates a filter.
     *
     * @param ownCards the caller's own cards. A patient's restriction does not stop a party from serving that patient.
     */
    CardLockFilter(LockedCardFinder finder, Set<CardId> ownCards) {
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
        return lock(card).map(lock -> lock.isParty() || lock.isAuthor()).orElse(true);
    }

    /**
     * Returns whether entries of a type are served regardless of their author. The Patient identifies the entries that
     * this organization wrote. A party needs the Consents to reverse a restriction.
     */
    boolean servesAll(String type, CardId card) {
        return lock(card)
                .map(lock -> (lock.isAuthor() && type.equals("Patient"))
                        || (lock.isParty() && type.equals(PermittingConsent.TYPE)))
                .orElse(true);
    }

    boolean allows(AuthoredEntry entry) {
        return entry.author().equals(finder.self()) || servesAll(entry.type(), entry.card());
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
        return finder.of(card)
                .map(cause -> new Lock(
                        cause,
                        cause != Cause.EMERGENCY_ENDED && !new ResourceRepository(session).isReadOnly(card),
                        new CommittedEntryFinder(session).hasAuthor(card, finder.self())))
                .filter(lock -> !(lock.isParty() && ownCards.contains(card)));
    }
}

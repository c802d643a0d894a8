package health.countersign.claims.receivable;

import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.claims.account.BillingReport;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.SharingRestriction;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.entry.CardLink;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.receivable.AccountIndexTable;
import health.countersign.store.receivable.AuthorizationIndexTable;
import health.countersign.store.receivable.ReceivableIndexTable;
import health.countersign.store.receivable.StaleReceivableTable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the cards that can have rows on a list of receivables, and keeps the stored indexes of receivables and
 * authorizations current. They have the lists as this organization's staff see them.
 */
public record ReceivableIndex(LocalMember self, SqlSession session) {
    /** The name of the stored {@link #basis}. */
    private static final String BASIS = "receivable index basis";

    /** Increase this number if a release puts the same entries on other lists. Its first start rebuilds the index. */
    private static final int FORMAT = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ReceivableIndex.class);

    /** The next step in indexing a marked card. */
    sealed interface Step {}

    /** The card cannot be indexed, so every list must examine it. */
    record Exclude() implements Step {}

    /** Any account can have changed, so all of the card's changes must be queued. */
    record Restart() implements Step {}

    /** A batch of queued changes has been computed. */
    record Batch(IndexRows rows) implements Step {}

    /** A step with the mark and the settings for which it was computed. */
    record Update(StaleReceivableTable.Mark mark, String basis, Step step) {}

    /** Returns up to {@code limit} cards in ascending order. No card that has a matching claim is skipped. */
    List<CardId> candidates(ReceivableIndexTable.Query query, Optional<CardId> after, int limit) {
        StaleReceivableTable stale = new StaleReceivableTable(session);
        if (!isUsable()) {
            return new ResourceRepository(session).cardsWithClaims(after, limit);
        }
        return Stream.concat(
                        new ReceivableIndexTable(session).find(query, after, limit).stream(),
                        stale.cards(after, limit).stream())
                .distinct()
                .sorted()
                .limit(limit)
                .toList();
    }

    /** Returns whether the indexes have the reader's lists. A site sees other accounts than its host's staff. */
    public boolean isUsable() {
        return session.site().isEmpty() && !hasUnmarkedChanges();
    }

    /** Returns whether an upgrade or an amendment has outdated unmarked cards. */
    public boolean hasUnmarkedChanges() {
        return !isBuiltOn(basis());
    }

    /** Marks the cards that {@link #hasUnmarkedChanges} has reported. */
    void markChanges() {
        String basis = basis();
        if (!isBuiltOn(basis)) {
            new StaleReceivableTable(session).markAll();
            new StoreMetadata(session).put(BASIS, basis);
        }
    }

    /**
     * Computes the next step for a marked card. This only reads the store.
     *
     * @param batchSize see {@link IndexRowCalculator#compute}
     */
    Update compute(StaleReceivableTable.Mark mark, int batchSize, Instant now) {
        String basis = basis();
        Caller staff = new Caller(self.id(), Set.of("cards:read"), "receivable index", now);
        BillingReport report = new BillingReport(
                self,
                ResourceAccessPolicy.of(new ResourceRepository(session), staff, SmartScopeOperation.SEARCH),
                LocalDate.ofInstant(now, ZoneOffset.UTC));
        try {
            if (canChangeWithoutMark(mark.card(), now)) {
                return new Update(mark, basis, new Exclude());
            }
            return new Update(
                    mark,
                    basis,
                    mark.isPartial()
                            ? new Batch(new IndexRowCalculator(report, mark.card()).compute(batchSize))
                            : new Restart());
        } catch (StoreException unavailable) {
            throw unavailable;
        } catch (RuntimeException failure) {
            // One card must not hold up the others. The failure's message can contain patient data.
            LOG.atWarn()
                    .addKeyValue("card", mark.card())
                    .addKeyValue("failure", failure.getClass().getSimpleName())
                    .log("failed to index the receivables of a card; every list will examine the card");
            return new Update(mark, basis, new Exclude());
        }
    }

    /** Stores the result of a step. Returns false if it is discarded, because it has become outdated. */
    boolean store(Update update) {
        if (!isBuiltOn(update.basis())) {
            return false;
        }
        StaleReceivableTable stale = new StaleReceivableTable(session);
        StaleReceivableTable.Mark mark = update.mark();
        CardId card = mark.card();
        boolean isCurrent = switch (update.step()) {
            case Exclude _ -> stale.makePermanent(mark);
            case Restart _ -> stale.queueAll(mark, new LinkedCardFinder(session).of(card), ClaimIndex.TYPES);
            case Batch(IndexRows rows) -> stale.dequeue(mark, rows.changes());
        };
        if (isCurrent && update.step() instanceof Batch(IndexRows rows)) {
            rows.store(session, card);
        } else if (isCurrent) {
            new AccountIndexTable(session, card).clear();
            new AuthorizationIndexTable(session).put(card, List.of());
        }
        return isCurrent;
    }

    /** A lock can begin or end with time, and a link can wait for content that may never arrive. */
    private boolean canChangeWithoutMark(CardId card, Instant now) {
        LinkedCardGroup person = new LinkedCardFinder(session).person(card);
        return person.hasLink(CardLink.State.INCOMPLETE)
                || person.cards().stream()
                        .anyMatch(each -> mayHoldEmergencyCopy(each) || hasTimedRestriction(each, now));
    }

    private boolean mayHoldEmergencyCopy(CardId card) {
        return new PartialCardTable(session).of(card).contains(PartialCardTable.Cause.READER_ONLY);
    }

    private boolean hasTimedRestriction(CardId card, Instant now) {
        return new RestrictionTable(session)
                .current(card).stream()
                        .map(RestrictionTable.StoredRestriction::terms)
                        .filter(terms -> terms.appliesTo(self.id()))
                        .flatMap(terms -> Stream.of(terms.from(), terms.until()))
                        .anyMatch(limit -> limit.isAfter(now) && limit.isBefore(SharingRestriction.NO_END));
    }

    private boolean isBuiltOn(String basis) {
        return new StoreMetadata(session).get(BASIS).equals(Optional.of(basis));
    }

    /** Returns a digest of the settings on which the lists depend. A key rotation does not change it. */
    private String basis() {
        Epoch epoch = self.epoch();
        List<String> members = epoch.document().organizations().stream()
                .map(member -> "%s %s %s %s"
                        .formatted(member.id().value(), member.name(), member.isInsurer(), member.isProvider()))
                .toList();
        return Digest.of(
                        (FORMAT + " " + members + epoch.features() + self.deadlines()).getBytes(StandardCharsets.UTF_8))
                .hex();
    }
}

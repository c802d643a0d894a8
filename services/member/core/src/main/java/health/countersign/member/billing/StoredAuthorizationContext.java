package health.countersign.member.billing;

import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.AuthorizationContext;
import health.countersign.rules.CardEntry;
import health.countersign.rules.EntryOrigin;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the times, authors and payers for one review from the local database, and only when a rule needs them. */
public final class StoredAuthorizationContext implements AuthorizationContext {
    private final LocalMember self;
    private final SqlSession session;
    private final Header reviewed;
    private final Supplier<Instant> firstAppend;
    private final StoredEntryHistory history;
    private final Map<String, EntryOrigin> origins = new HashMap<>();
    private Instant appended;

    public StoredAuthorizationContext(
            LocalMember self, SqlSession session, Header reviewed, Supplier<Instant> firstAppend) {
        this.self = self;
        this.session = session;
        this.reviewed = reviewed;
        this.history = new StoredEntryHistory(session, reviewed);
        this.firstAppend = firstAppend;
    }

    @Override
    public Instant appended() {
        if (appended == null) {
            appended = firstAppend.get();
        }
        return appended;
    }

    @Override
    public EntryOrigin originOf(CardEntry stored) {
        return origins.computeIfAbsent(
                stored.name(),
                name -> SignedVersion.load(
                                self, session, history.headerOf(stored).card(), stored.type(), history.idOnCard(stored))
                        .origin());
    }

    @Override
    public int compareOrder(CardEntry one, CardEntry other) {
        return history.firstVersion(one)
                .position()
                .compareTo(history.firstVersion(other).position());
    }

    @Override
    public Optional<String> payerOf(CardEntry claim) {
        Header current = history.headerOf(claim);
        return new RelationshipResolver(self.epoch(), session)
                .payerOf(
                        current.card(),
                        claim.resource(),
                        () -> claim.version().isEmpty()
                                ? List.of(current)
                                : List.of(
                                        history.header(
                                                history.firstVersion(claim).change()),
                                        current))
                .map(OrganizationId::value);
    }

    @Override
    public boolean isMoreConfidential(CardEntry stored) {
        return !reviewed.isConfidentialClaim() && history.headerOf(stored).isConfidentialClaim();
    }
}

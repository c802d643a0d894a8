package health.countersign.rules;

import health.countersign.accounts.authorization.AuthorizationResources;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** A context in which the organization {@code author} has written every entry, at the time that the entry states. */
final class FixedAuthorizationContext implements AuthorizationContext {
    static final Instant NOW = Instant.parse("2026-03-05T12:00:00Z");

    @Override
    public Instant appended() {
        return NOW;
    }

    @Override
    public EntryOrigin originOf(CardEntry stored) {
        return new EntryOrigin(
                "author", AuthorizationResources.statedTime(stored.resource()).orElse(NOW), Set.of());
    }

    @Override
    public int compareOrder(CardEntry one, CardEntry other) {
        return originOf(one).arrival().compareTo(originOf(other).arrival());
    }

    @Override
    public Optional<String> payerOf(CardEntry claim) {
        return Optional.of(AuthorizationResources.payer(claim.resource()));
    }

    @Override
    public boolean isMoreConfidential(CardEntry stored) {
        return false;
    }
}

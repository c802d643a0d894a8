package health.countersign.defects;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.LedgerException.LedgerRefused;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;

/**
 * Helper methods for injected defects that are too complex for a short Byte Buddy advice method. Advice code is inlined
 * and cannot contain a lambda, so it calls these methods instead.
 */
public final class DefectImplementations {
    private DefectImplementations() {}

    /** Simulates a bug: reports the transaction as committed as soon as a ledger node has accepted it. */
    public static void commitOnAccept(Future<Void> posted, Promise<Optional<LedgerRefused>> outcome) {
        posted.onSuccess(accepted -> outcome.tryComplete(Optional.empty()));
    }

    /** Simulates a bug: returns all parties of a card, including those that may not read the section. */
    public static List<OrganizationId> allParties(ConsortiumDocument document, Parties parties) {
        return document.organizations().stream()
                .map(Organization::id)
                .filter(parties::isListedOrHasNoList)
                .toList();
    }

    /**
     * Simulates a bug: returns a signature verifier that confuses a member's keys. It accepts a signature made with the
     * approval key where the seal key or the recovery key is required.
     */
    public static SignatureVerifier withEitherKey(ConsortiumDocument document, SignatureVerifier verifier) {
        return (key, message, signature) -> verifier.verifies(key, message, signature)
                || document.organizations().stream()
                        .map(Organization::keys)
                        .filter(keys ->
                                keys.seal().equals(key) || keys.recovery().equals(key))
                        .anyMatch(keys -> verifier.verifies(keys.approval(), message, signature));
    }
}

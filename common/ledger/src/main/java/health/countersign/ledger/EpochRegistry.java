package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.BatchValidator;
import health.countersign.domain.Consortium;
import health.countersign.domain.Epoch;
import health.countersign.domain.LaneState;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.SignatureVerifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the epochs that this process has read from the ledger so far. An epoch is the period in which one version of
 * the consortium document applies. Each new version is committed on lane 0 first, and on the other lanes afterward. If
 * two proposed versions compete, the one committed on lane 0 wins. This class is thread-safe.
 */
public final class EpochRegistry {
    private final SignatureVerifier verifier;
    private final List<EpochTransactionRules> entered = new CopyOnWriteArrayList<>();

    public EpochRegistry(Consortium consortium, SignatureVerifier verifier) {
        this.verifier = verifier;
        entered.add(EpochTransactionRules.of(Epoch.first(consortium), verifier));
    }

    /** Returns the latest epoch that has started on lane 0. */
    public EpochTransactionRules latest() {
        return entered.get(entered.size() - 1);
    }

    /** Returns the organizations that are or were members in any known epoch. */
    public Set<OrganizationId> everMembers() {
        return entered.stream()
                .flatMap(rules -> rules.epoch().members().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the rules for building and validating ledger transactions under the given version of the consortium
     * document.
     *
     * @throws UnsupportedTransactionException if this process has not yet read that version from the ledger
     */
    public EpochTransactionRules at(long version) {
        if (version > entered.size()) {
            throw UnsupportedTransactionException.early();
        }
        return entered.get((int) version - 1);
    }

    /**
     * Returns the amendment that replaced the given version of the consortium document, or empty if no later version is
     * known.
     */
    public Optional<Amendment> amendmentAfter(long version) {
        return version < entered.size() ? at(version + 1).epoch().amendment() : Optional.empty();
    }

    /**
     * Returns whether a lane is allowed to apply an amendment to the consortium document. Lane 0 chooses the next
     * amendment for all lanes, so it can apply any valid one. Every other lane must apply the amendment that lane 0
     * chose.
     */
    public boolean admits(LaneState lane, Amendment amendment) {
        return AmendmentSignatureCounter.isValid(at(lane.version()).epoch(), amendment, verifier)
                && (lane.lane() == 0
                        || amendmentAfter(lane.version())
                                .map(Amendment::fingerprint)
                                .equals(Optional.of(amendment.fingerprint())));
    }

    /**
     * Registers the new version of the consortium document that an amendment creates. The caller must already have
     * validated the amendment. Registering the same amendment again has no effect.
     */
    public synchronized void enter(Amendment amendment) {
        if (amendment.version() > entered.size()) {
            entered.add(
                    EpochTransactionRules.of(at(amendment.version() - 1).epoch().next(amendment), verifier));
        }
    }

    /**
     * Returns whether a proposed change has a valid signature from its author. The author's key is taken from the
     * consortium version that the change's header names.
     */
    public boolean hasAuthorSignature(Proposal proposal) {
        return at(Math.min(proposal.header().consortium().version(), latest().version()))
                .validator()
                .hasAuthorSignature(proposal);
    }

    /**
     * Returns whether the predicate is true for the {@link BatchValidator} of any epoch. The latest epoch is tried
     * first. Use the result only for display, never to decide whether a change is valid.
     */
    public boolean anyMatch(Predicate<BatchValidator> holds) {
        for (int i = entered.size() - 1; i >= 0; i--) {
            if (holds.test(entered.get(i).validator())) {
                return true;
            }
        }
        return false;
    }
}

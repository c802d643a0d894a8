package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasureHistoryTable.ErasedSection;
import health.countersign.store.proposal.ProposalTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether an erasure covers a message that a gateway has stored. The erased patient's identifiers are no longer
 * known, so the message is compared with the tombstones. An instance is valid for one transaction.
 */
public record ErasedMessageMatcher(SqlSession session) {

    /**
     * A message, or one patient's part of a message.
     *
     * @param received when the gateway received or created the message, in epoch milliseconds
     * @param sections the sections whose content the message carries
     * @param changes the changes that the message has written
     */
    public record Message(long received, Set<Section> sections, List<ChangeId> changes, MessageSubject subject) {}

    /** The effect of this organization's erasures on a message. */
    public enum Verdict {
        /** No erasure concerns the message. */
        KEEP,

        /** An erasure covers the message. */
        ERASE,

        /** The message arrived after its patient's whole card was erased, and the patient has not registered again. */
        UNREGISTERED,

        /** The message may be about an erased patient or about another person, such as a twin. A user must decide. */
        UNCERTAIN
    }

    public Verdict check(Message message) {
        Set<CardId> written = new HashSet<>();
        for (ChangeId change : message.changes()) {
            if (session.exists("SELECT 1 FROM proposals WHERE change_id = ? AND content = 'erased'", change.hex())) {
                return Verdict.ERASE;
            }
            new ProposalTable(session)
                    .summary(change)
                    .filter(summary -> !summary.card().isDirectory())
                    .ifPresent(summary -> written.add(summary.card()));
        }
        ErasedPatientFinder.Match match = new ErasedPatientFinder(session).find(message.subject());
        if (!written.isEmpty()) {
            // A delivery has settled whose message this is. Its card can be that of a new registration.
            written.removeIf(
                    card -> !match.certain().contains(card) && !match.possible().contains(card));
            return check(message, written);
        }
        Verdict verdict = check(message, match.certain());
        return verdict == Verdict.KEEP && check(message, match.possible()) != Verdict.KEEP
                ? Verdict.UNCERTAIN
                : verdict;
    }

    /** Returns the verdict for a message that is about the patient of the given cards. */
    private Verdict check(Message message, Set<CardId> cards) {
        List<ErasedSection> erasures = cards.stream()
                .flatMap(card -> new ErasureHistoryTable(session).of(card).stream())
                .filter(erased -> erased.isWholeCard() || message.sections().contains(erased.section()))
                .toList();
        if (erasures.stream().anyMatch(erased -> message.received() <= erased.at())) {
            return Verdict.ERASE;
        }
        boolean unregistered = erasures.stream().anyMatch(ErasedSection::isWholeCard)
                && new ErasedPatientFinder(session)
                        .storedCardsOf(message.subject())
                        .isEmpty();
        return unregistered ? Verdict.UNREGISTERED : Verdict.KEEP;
    }
}

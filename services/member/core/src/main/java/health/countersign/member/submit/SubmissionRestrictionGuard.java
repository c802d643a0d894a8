package health.countersign.member.submit;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.RestrictionCheck;
import health.countersign.member.reviewer.RestrictionCheck.Violation;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Rejects a change before it is signed if it contradicts the patient's restrictions, and tells the caller why. */
record SubmissionRestrictionGuard(LocalMember self, Epoch epoch, SqlSession session, Instant now) {

    /**
     * Checks a change.
     *
     * @throws DependencyPendingException if the change has to wait until an excluded party has been removed
     * @throws ProblemException if the change is not allowed
     */
    void require(Header header, Submission submission) {
        if (!RestrictedEntryAccess.touchesOnlyOwnEntries(session, header)) {
            throw foreignEntry();
        }
        RestrictionCheck check = new RestrictionCheck(
                epoch,
                session,
                card -> CardRestrictions.forAuthor(
                        session, card, now, card.equals(header.card()) ? submission.names() : Set.of()));
        Optional<Violation> violation = check.ofHeader(header)
                .or(() -> check.ofContent(header, submission.resources(), now))
                .or(() -> check.ofSettlement(self, header, submission.resources(), submission.citations()));
        if (violation.isPresent()) {
            throw failure(violation.get());
        }
    }

    private RuntimeException failure(Violation violation) {
        return switch (violation) {
            case HANDOVER_PENDING -> DependencyPendingException.removalOfExcludedParty();
            case PAUSED -> CardRestrictions.paused();
            case HANDOVER ->
                violated("The new parties include an organization with which the patient does not share this card.");
            case READER ->
                violated("The Consent permits an organization with which the patient does not share this"
                        + " card. End that restriction first.");
            case LINK ->
                violated("The cards cannot be linked, because the patient does not share one of them with a"
                        + " party of the other.");
            case SECOND_CARD ->
                violated("The patient already has a card, and does not share it with one of the new card's"
                        + " parties. A new card"
                        + " would bypass that restriction. Write to the existing card,"
                        + " or create the card without that party.");
            case NAMES_AUTHOR ->
                violated("An organization cannot name itself as a reader of restricted entries. The patient can name it"
                        + " at another party, such as the author of the entries.");
            case OWN_EXCLUSION ->
                violated("An excluded organization cannot alter its own exclusion. The patient can end it at"
                        + " another party.");
        };
    }

    static ProblemException foreignEntry() {
        return new ProblemException(
                409,
                "restricted-entry-foreign",
                "Entry belongs to another organization",
                "Only the organization that last wrote an entry can restrict it, or update it while it is"
                        + " restricted. An update also restricts an entry if it adds a restricted fact."
                        + " Write a new entry instead.");
    }

    static ProblemException violated(String detail) {
        return new ProblemException(409, "restriction-violated", "Patient has restricted sharing", detail);
    }
}

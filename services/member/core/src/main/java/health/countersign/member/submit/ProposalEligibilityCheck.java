package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.UnsatisfiablePolicyException;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.DefaultPartySelector;
import health.countersign.member.party.SubstituteFinder;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.ErasureTable;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import java.time.Instant;
import java.util.List;

/**
 * Checks that this organization is allowed to propose a change, and that the other members would be able to approve it.
 */
public record ProposalEligibilityCheck(LocalMember self, Epoch epoch) {
    /**
     * Authorizes a submission and returns the parties that must approve it.
     *
     * @throws health.countersign.platform.http.ProblemException if the submission is not allowed
     */
    Parties require(SqlSession session, Submission submission, Instant now) {
        if (submission.card().isDirectory()) {
            return new DirectorySubmissionGuard(self, epoch).require(session, submission);
        }
        if (submission.card().isCheck()) {
            return requireCheck(session, submission);
        }
        Parties parties = submission.opens().isPresent()
                ? opening(session, submission, submission.opens().get())
                : new CardTable(session)
                        .expectedParties(submission.card())
                        .orElseThrow(DependencyPendingException::card);
        Section section = submission.section();
        if (submission.needsRelationship(epoch)) {
            requireCurrentOrFormerParty(session, submission, parties);
            requireNotErased(session, submission.card());
            return parties;
        }
        if (!epoch.isLimitedWriter(self.id(), section) || !epoch.isParty(parties, self.id())) {
            requireWriter(self, epoch, section, parties);
        }
        requireNotErased(session, submission.card());
        EmergencyConsentGuard.require(session, submission);
        requireApprovers(session, submission, parties, now);
        submission.handover().ifPresent(handover -> require(session, submission.card(), handover));
        return parties;
    }

    private void requireApprovers(SqlSession session, Submission submission, Parties parties, Instant now) {
        Section section = submission.section();
        try {
            epoch.resolve(
                    section,
                    epoch.withReaders(parties, submission.substitute().stream().toList()),
                    self.id());
        } catch (UnsatisfiablePolicyException e) {
            if (submission.opens().isEmpty()
                    && new SubstituteFinder(self, epoch, session, now)
                            .rescue(submission.card(), parties)
                            .isPresent()) {
                throw DependencyPendingException.rescue(submission.card(), now);
            }
            throw unsatisfiable("The parties of this card cannot provide the approvals that a change to the " + section
                    + " section needs: " + e.getMessage() + ".");
        }
    }

    private void requireCurrentOrFormerParty(SqlSession session, Submission submission, Parties parties) {
        boolean knowsCard = epoch.isParty(parties, self.id())
                || new PeerHistoryAccessPolicy(self, session, submission.card()).isOrWasParty(self.id());
        if (!knowsCard || !epoch.document().reads(self.id(), submission.section())) {
            throw forbidden(self, submission.section());
        }
    }

    private Parties requireCheck(SqlSession session, Submission submission) {
        if (!submission.names().stream()
                .allMatch(name ->
                        CheckCardEntries.position(submission.card(), name).isPresent())) {
            throw Problems.notFound();
        }
        Parties parties = submission
                .opens()
                .or(() -> new CardTable(session).parties(submission.card()))
                .orElseThrow(DependencyPendingException::card);
        List<OrganizationId> readers = epoch.readers(Section.IDENTITY, parties);
        if (!readers.contains(self.id()) || readers.size() < 2) {
            throw unsatisfiable("A change to a check needs two current members that read the identity section.");
        }
        return parties;
    }

    /**
     * Rejects the request unless the organization is a party of the card and has a role with write access to the
     * section.
     */
    public static void requireWriter(LocalMember self, Epoch epoch, Section section, Parties parties) {
        if (!epoch.document().writes(self.id(), section) || !epoch.isParty(parties, self.id())) {
            throw forbidden(self, section);
        }
    }

    private static ProblemException forbidden(LocalMember self, Section section) {
        return Problems.forbidden(self.id() + " is not allowed to write to the " + section + " section of this card.");
    }

    /** Rejects the request if the whole card is erased. */
    public static void requireNotErased(SqlSession session, CardId card) {
        if (new ErasureTable(session).of(card).stream().anyMatch(ErasureTable.LatestErasure::wholeCard)) {
            throw new ProblemException(
                    410, "card-erased", "Card erased", "The card has been erased. Create a new card.");
        }
    }

    private Parties opening(SqlSession session, Submission submission, Parties parties) {
        if (!epoch.members().containsAll(parties.listed().orElse(List.of()))) {
            throw new ProblemException(
                    422,
                    "card-not-opened",
                    "Card cannot be created",
                    "All parties of a new card must be consortium members.");
        }
        if (submission.section() != Section.IDENTITY) {
            throw new ProblemException(
                    422,
                    "card-not-opened",
                    "Card cannot be created",
                    "A card's first change must write to the identity section, for example by" + " adding a Patient.");
        }
        return parties.equals(Parties.ALL)
                ? DefaultPartySelector.of(
                        epoch,
                        provider -> new OfficeFinder(epoch, session).officesOf(provider, epoch.members()),
                        self.id(),
                        submission.resources())
                : parties;
    }

    private void require(SqlSession session, CardId card, Handover handover) {
        if (!epoch.members().containsAll(handover.parties())) {
            throw new ProblemException(
                    422,
                    "card-not-handed-over",
                    "Card's parties cannot be changed",
                    "All parties must be consortium members.");
        }
        if (!epoch.canBeWritten(Section.IDENTITY, Parties.of(handover.parties()))) {
            throw unsatisfiable("The new list of parties cannot satisfy the approval policy of the identity section, so"
                    + " the parties could never be changed again. Include enough organizations to"
                    + " satisfy that policy.");
        }
        if (new CardTable(session).parties(card).isEmpty()) {
            throw DependencyPendingException.card();
        }
    }

    static ProblemException unsatisfiable(String detail) {
        return new ProblemException(422, "policy-unsatisfiable", "Approval policy cannot be satisfied", detail);
    }
}

package health.countersign.member.submit;

import health.countersign.domain.Epoch;
import health.countersign.domain.Participant;
import health.countersign.domain.Parties;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.ProfileResource;
import health.countersign.member.relationship.ProfileValidator;
import health.countersign.member.relationship.SiteValidator;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.HomeAddressDetector;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import java.util.Optional;

/** Checks a change to a provider directory before it is signed. */
public record DirectorySubmissionGuard(LocalMember self, Epoch epoch) {
    /** Returns the 403 error for a write to a directory that this organization does not own. */
    public static ProblemException notOwner() {
        return Problems.forbidden("Only its owner can change a provider directory. To list the provider in your own"
                + " directory, send it with POST.");
    }

    /** Returns the 422 error for an operation that a directory does not allow. */
    public static ProblemException misused(String detail) {
        return new ProblemException(422, "directory-misused", "Not allowed in a provider directory", detail);
    }

    /** Returns the directory's parties, or throws a {@link ProblemException} if the change is not allowed. */
    Parties require(SqlSession session, Submission submission) {
        if (!self.directory(session).equals(Optional.of(submission.card()))) {
            throw notOwner();
        }
        if (!submission.resources().stream().allMatch(DirectoryContentPolicy::allows)) {
            throw misused("All members read a provider directory. It holds only providers, places, endpoints"
                    + " and medications that have no restricted label and no reference to patient data.");
        }
        if (submission.resources().stream().anyMatch(HomeAddressDetector::isHome)) {
            throw misused("The Location is a person's home, and all members read a provider directory. Send it in a"
                    + " Bundle with the patient's resources, or write it to the patient's card.");
        }
        if (!submission.handover().stream()
                .allMatch(handover -> handover.parties().equals(epoch.members()))) {
            throw misused("All members must remain parties of a provider directory.");
        }
        submission.entries().stream()
                .filter(entry -> ProfileResource.isProfile(self.id(), entry.type(), entry.id()))
                .forEach(entry ->
                        new ProfileValidator(epoch, session).validate(entry.resource(), Participant.of(self.id())));
        submission.entries().stream()
                .filter(entry -> Site.isEntry(entry.type(), entry.id()))
                .forEach(entry -> new SiteValidator(epoch, session, self.id()).validate(entry.resource()));
        return new CardTable(session).expectedParties(submission.card()).orElseGet(epoch::allMemberParties);
    }
}

package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Form;
import health.countersign.domain.Handover;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.UnsatisfiablePolicyException;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.store.Cards;
import health.countersign.member.store.Session;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.util.List;

/** Whether this organization may propose a change, and others could approve it. */
final class Entitlement {
    private final MemberIdentity self;
    private final Epoch epoch;

    Entitlement(MemberIdentity self, Epoch epoch) {
        this.self = self;
        this.epoch = epoch;
    }

    /**
     * The parties that approve a submission.
     *
     * @throws health.countersign.platform.http.ProblemException if it cannot be
     */
    Parties require(Session session, Submission submission) {
        Parties parties = submission.opens().isPresent()
                ? opening(submission, submission.opens().get())
                : new Cards(session).partiesSoon(submission.card()).orElseThrow(NotYetException::card);
        Section section = submission.section();
        if (!epoch.document().writes(self.id(), section) || !epoch.names(parties, self.id())) {
            throw Problems.forbidden(self.id() + " may not write section " + section + " of this card.")
                    .exception();
        }
        try {
            epoch.resolve(section, parties, self.id());
        } catch (UnsatisfiablePolicyException e) {
            throw unsatisfiable("The parties of this card cannot endorse a change of section " + section + ": "
                    + e.getMessage() + ".");
        }
        submission.handover().ifPresent(handover -> require(session, submission.card(), handover));
        return parties;
    }

    private Parties opening(Submission submission, Parties parties) {
        if (!epoch.members().containsAll(parties.listed().orElse(List.of()))
                || submission.section() != Section.IDENTITY) {
            throw Problem.of(
                            422,
                            "card-not-opened",
                            "Card cannot be opened",
                            "The first change must have entries of section identity, and all parties must be members.")
                    .exception();
        }
        return parties.equals(Parties.ALL) ? epoch.everybody() : parties;
    }

    private void require(Session session, CardId card, Handover handover) {
        if (!epoch.allows(Form.HANDOVER)) {
            throw notHandedOver("The parties of a card can change once the consortium has made its first amendment.");
        }
        if (!epoch.members().containsAll(handover.parties())) {
            throw notHandedOver("All parties must be members.");
        }
        if (!epoch.canBeWritten(Section.IDENTITY, Parties.of(handover.parties()))) {
            throw unsatisfiable(
                    "These parties could not endorse a change of section identity, and so never hand the card on.");
        }
        if (new Cards(session).parties(card).isEmpty()) {
            throw NotYetException.card();
        }
    }

    private static ProblemException notHandedOver(String detail) {
        return Problem.of(422, "card-not-handed-over", "Card cannot be handed over", detail)
                .exception();
    }

    private static ProblemException unsatisfiable(String detail) {
        return Problem.of(422, "policy-unsatisfiable", "Policy cannot be satisfied", detail)
                .exception();
    }
}

package health.countersign.member.view;

import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.member.answer.ConsentReading;
import health.countersign.member.answer.EntryFill;
import health.countersign.member.answer.Handovers;
import health.countersign.member.erase.Holders;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.store.CardReaders;
import health.countersign.member.store.Cards;
import health.countersign.member.store.Changes;
import health.countersign.member.store.CommittedChange;
import health.countersign.member.store.Proposals;
import health.countersign.member.store.Session;
import health.countersign.member.store.Touches;
import java.time.Instant;

/** All that a change which stands on the ledger does to the view. */
public final class Commit {

    private final MemberIdentity self;
    private final Session session;

    public Commit(MemberIdentity self, Session session) {
        this.self = self;
        this.session = session;
    }

    /** Applies it; consents have begun or ended by this time. */
    public void apply(CommittedChange change, Instant now) {
        Proposal proposal = change.evidence().proposal();
        Header header = proposal.header();
        new Changes(session).add(change);
        new Touches(session).commit(proposal);
        if (header.opensCard()) {
            new Cards(session).open(proposal);
        }
        new Proposals(session).committed(proposal.id());
        new CardReaders(session).add(change);
        new EntryFill(self, session).fill(proposal);
        new ConsentReading(self, session).commit(proposal, now);
        header.handover().ifPresent(next -> new Handovers(self, session).commit(header, next));
        if (header.erasure().isPresent()) {
            new Holders(self, session).erase(proposal);
        }
    }
}

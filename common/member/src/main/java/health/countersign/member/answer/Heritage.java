package health.countersign.member.answer;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.store.Changes;
import health.countersign.member.store.CommittedChange;
import health.countersign.member.store.Session;
import health.countersign.member.store.Touches;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a party of a card may have of its committed changes: those that name it, and those that a handover opened. */
public final class Heritage {
    private final MemberIdentity self;
    private final Session session;
    private final CardId card;

    public Heritage(MemberIdentity self, Session session, CardId card) {
        this.self = self;
        this.session = session;
        this.card = card;
    }

    /** Whether a committed change is for an organization, if that reads its section. */
    public boolean reaches(Proposal change, OrganizationId organization) {
        Header header = change.header();
        if (self.epoch().names(header.parties(), organization)) {
            return true;
        }
        CommittedChange written = new Changes(session).find(change.id()).orElseThrow();
        return versions(TouchKey.CARD).stream()
                .filter(later -> later.position().seq() > written.position().seq()
                        || (later.position().seq() == written.position().seq() && later.place() >= written.place()))
                .flatMap(later -> later.evidence().header().handover().stream())
                .anyMatch(handover -> Handovers.opens(handover, header.section(), organization));
    }

    /** The committed changes that gave a section keys, the latest first. */
    public List<Proposal> keys(Section section) {
        return versions(TouchKey.keys(section)).stream()
                .map(change -> change.evidence().proposal())
                .filter(change -> change.header().section() == section)
                .toList();
    }

    private List<CommittedChange> versions(String name) {
        Changes changes = new Changes(session);
        List<CommittedChange> versions = new ArrayList<>();
        Optional<CommittedChange> next = new Touches(session)
                .current(card, TouchKey.structural(card, name))
                .flatMap(changes::find);
        while (next.isPresent()) {
            versions.add(next.get());
            next = next.get()
                    .evidence()
                    .header()
                    .structural(name)
                    .flatMap(Touch::base)
                    .flatMap(changes::find);
        }
        return versions;
    }
}

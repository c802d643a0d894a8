package health.countersign.member.card;

import health.countersign.domain.ErasureScope;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.ledger.PatientLookupQueue;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.ledger.RevokedAdmissionTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Queues the work by which a card's parties follow the patient, whenever a committed change may call for it. */
public record PartyWorkScheduler(LocalMember self, SqlSession session, Instant now) {
    /** The time in which the other changes of the same request arrive, so that one lookup serves all of them. */
    private static final Duration LOOKUP_DELAY = Duration.ofSeconds(1);

    /** Handles a change to any card, whether or not this organization can read it. */
    public void onCommit(Header header) {
        if (!self.epoch().allows(ProtocolFeature.ADMISSION)) {
            return;
        }
        if (header.erasure().filter(ErasureScope::wholeCard).isPresent()) {
            new RemoteMatchTable(session).removeCard(header.card());
        } else if (header.restrictions().stream().anyMatch(each -> each.isInEffect(now) && each.appliesTo(self.id()))) {
            new RemoteMatchTable(session).removeFound(header.card());
        }
        if (header.handover().isPresent() && self.isAmong(header.parties()) && applies(header)) {
            lookUp(header);
        }
    }

    /**
     * Handles the content of a change, which can arrive long after its commit.
     *
     * @param types the resource types of the change's entries
     */
    void onEntries(Proposal change, Set<String> types) {
        Header header = change.header();
        if (header.handover().isPresent() && isOwnRevocation(change)) {
            new RevokedAdmissionTable(session).add(header.card());
        }
        if (!applies(header)) {
            return;
        }
        if (header.section() == Section.IDENTITY) {
            new RemoteMatchTable(session)
                    .awaiting(header.card())
                    .forEach(own -> new PatientLookupQueue(session).schedule(own, now, false));
        }
        boolean describesPatient = types.contains("Patient") || types.contains("Coverage");
        if (describesPatient || header.handover().isPresent()) {
            new LinkedCardFinder(session)
                    .of(header.card())
                    .forEach(card -> new RestrictionCheckQueue(session).schedule(card, now));
        }
        if (describesPatient || (types.contains("Encounter") && header.author().equals(self.id()))) {
            lookUp(header);
        }
    }

    private boolean applies(Header header) {
        return self.epoch().sharing().isPresent()
                && self.writes(Section.IDENTITY)
                && !header.card().isDirectory()
                && !header.card().isCheck();
    }

    /** A rebuilt read model applies all changes again, and must not repeat their lookups. */
    private void lookUp(Header header) {
        if (header.deadline().isAfter(now)) {
            new PatientLookupQueue(session).schedule(header.card(), now.plus(LOOKUP_DELAY), true);
        }
    }

    private boolean isOwnRevocation(Proposal handover) {
        Header header = handover.header();
        return !self.isAmong(header.newParties().orElseThrow())
                && new PartyHistory(self, session, header.card())
                        .lastStepOf(self.id())
                        .filter(step -> step.is(HandoverCause.Kind.REVOCATION))
                        .isPresent();
    }
}

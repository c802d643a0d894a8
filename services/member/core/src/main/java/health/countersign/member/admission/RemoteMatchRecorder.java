package health.countersign.member.admission;

import health.countersign.domain.CardId;
import health.countersign.domain.SharingTerm;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.RemoteMatch;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.RemoteMatchTable.State;
import health.countersign.store.ledger.CardTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides what this organization does about the cards that a lookup has found for one of its cards. */
record RemoteMatchRecorder(LocalMember self, SqlSession session, TreatmentQuery query, Instant now) {
    /** Stores the matches of all members, and returns how many other cards are still of interest. */
    long record(List<RemoteMatch> found) {
        CardId card = query.card();
        RemoteMatchTable table = new RemoteMatchTable(session);
        LinkedCardGroup person = new LinkedCardFinder(session).person(card);
        Map<CardId, RemoteMatch> best = new TreeMap<>();
        found.forEach(match -> best.merge(match.other(), match, (one, other) -> one.certain() ? one : other));
        for (RemoteMatch match : best.values()) {
            boolean isDecided = table.find(card, match.other())
                    .filter(row -> row.state() != State.UNDECIDED)
                    .isPresent();
            if (!isDecided) {
                stateOf(person, match).ifPresent(state -> table.put(new RemoteMatchTable.Row(card, match, state)));
            }
        }
        return table.of(card).stream()
                .filter(row -> row.state() != State.DIFFERENT)
                .count();
    }

    private Optional<State> stateOf(LinkedCardGroup person, RemoteMatch match) {
        CardId other = match.other();
        if (new CardTable(session).parties(other).isEmpty()
                || other.equals(query.card())
                || other.isDirectory()
                || other.isCheck()
                || person.isDifferentFrom(other)
                || new PeerDisclosurePolicy(self, session, now).isRestrictedFor(other, self.id())) {
            return Optional.empty();
        }
        if (query.isShared(self.epoch(), session, self.id(), other)) {
            // The list of possible duplicates already has the less certain matches among this organization's cards.
            return Optional.of(State.WANTED).filter(_ -> match.certain() && person.isUndecidedAbout(other));
        }
        boolean isAutomatic = match.certain() && self.epoch().sharing().equals(Optional.of(SharingTerm.TREATMENT));
        return Optional.of(isAutomatic ? State.WANTED : State.UNDECIDED);
    }
}

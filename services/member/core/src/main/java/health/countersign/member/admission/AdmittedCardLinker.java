package health.countersign.member.admission;

import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.CardLinkEntry;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.submit.Submission;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.SamePatientDecision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the link between one of this organization's cards and a card to which it has been admitted. */
record AdmittedCardLinker(LocalMember self, SqlSession session, Instant now) {
    /**
     * Returns the changes that link the cards, which can be none, or empty while the other card is still arriving. The
     * match is checked again here, because the link must not rely on another member's word.
     */
    Optional<List<Submission>> plan(TreatmentQuery query, RemoteMatchTable.Row row) {
        TreatmentMatcher matcher = new TreatmentMatcher(self, session, now);
        if (!matcher.hasIdentity(row.other())) {
            return Optional.empty();
        }
        if (row.state() == RemoteMatchTable.State.CONFIRMED) {
            return Optional.of(new SamePatientDecisionPlanner(self, session)
                    .decide(row.card(), row.other(), SamePatientDecision.SAME));
        }
        LinkedCardFinder cards = new LinkedCardFinder(session);
        boolean isCertain = matcher.find(query, self.id()).disclosed().stream()
                .anyMatch(match -> match.other().equals(row.other()) && match.certain());
        if (!isCertain || !cards.person(row.card()).isUndecidedAbout(row.other())) {
            return Optional.of(List.of());
        }
        CurrentResourceVersion own = cards.patient(row.card()).orElseThrow();
        CurrentResourceVersion other = cards.patient(row.other()).orElseThrow();
        return Optional.of(Stream.of(
                        CardLinkEntry.of(own, other, Optional.empty()), CardLinkEntry.of(other, own, Optional.empty()))
                .filter(link -> link.isNew(session))
                .map(CardLinkEntry::submission)
                .toList());
    }
}

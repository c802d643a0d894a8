package health.countersign.member.admission;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.RemoteMatch;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.PatientLookupQueue;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Asks other members for the cards of this organization's patients, and applies users' decisions on the matches. */
public record PatientLookupService(
        LocalMember self, StoreExecutor store, Submitter submitter, AdmissionClient client, InstantSource clock) {
    /**
     * The result of a lookup.
     *
     * @param matches the number of other cards that await an admission or a decision
     * @param unanswered the members that sent no valid response
     */
    public record Outcome(long matches, List<OrganizationId> unanswered) {}

    /**
     * Returns a user's query for the patient of a card.
     *
     * @throws ProblemException 404 if this organization is not a party, or 409 if no lookup is possible
     */
    public TreatmentQuery requireQuery(SqlSession session, CardId card, String reason) {
        if (new CardTable(session).parties(card).filter(self::isAmong).isEmpty()) {
            throw Problems.notFound();
        }
        return TreatmentQuery.of(self, session, card, reason, clock.instant())
                .filter(query -> self.writes(Section.IDENTITY)
                        && (session.site().isEmpty() || session.site().equals(query.site())))
                .orElseThrow(() -> new ProblemException(
                        409,
                        "lookup-not-possible",
                        "Patient cannot be looked up",
                        "A lookup needs a provider in a consortium with a sharing term, and a Patient with a full name"
                                + " and birth date. The patient must not have opted out, and the card's provider must"
                                + " not have turned off discovery. A site must name the card that it has created."));
    }

    /** Searches this organization's read model and those of the given members, except those that she excludes. */
    public Future<Outcome> ask(TreatmentQuery query, List<OrganizationId> members) {
        return store.read(session -> members.stream()
                        .filter(member -> !member.equals(self.id())
                                && !new PeerDisclosurePolicy(self, session, clock.instant())
                                        .isRestrictedFor(query.card(), member))
                        .toList())
                .compose(asked -> {
                    Map<OrganizationId, Future<Optional<List<RemoteMatch>>>> replies = new TreeMap<>();
                    asked.forEach(member -> replies.put(member, client.lookUp(member, query)));
                    return Future.all(List.copyOf(replies.values())).compose(_ -> record(query, replies));
                });
    }

    private Future<Outcome> record(
            TreatmentQuery query, Map<OrganizationId, Future<Optional<List<RemoteMatch>>>> replies) {
        List<OrganizationId> unanswered = replies.keySet().stream()
                .filter(member -> replies.get(member).result().isEmpty())
                .toList();
        return store.read(session -> new TreatmentMatcher(self, session, clock.instant()).find(query, self.id()))
                .compose(local -> auditLocal(query, local.found()).map(local))
                .map(local -> Stream.concat(
                                Stream.of(local.disclosed()),
                                replies.values().stream().flatMap(reply -> reply.result().stream()))
                        .flatMap(List::stream)
                        .toList())
                .compose(found -> found.isEmpty()
                        ? Future.succeededFuture(0L)
                        : store.write(session ->
                                new RemoteMatchRecorder(self, session, query, clock.instant()).record(found)))
                .map(matches -> new Outcome(matches, unanswered));
    }

    /** A site's search of its host's other cards is a lookup like that of another member. */
    private Future<Void> auditLocal(TreatmentQuery query, List<CardId> found) {
        return query.site().isEmpty() || found.isEmpty()
                ? Future.succeededFuture()
                : store.update(session -> found.forEach(card -> WriteAuditor.recordAutomatic(
                        session, self.id(), clock.instant(), card, AuditAction.PATIENT_LOOKUP, query.purpose())));
    }

    /** Schedules the admissions that a user's lookup has made possible. */
    public Future<Void> pursue(CardId card) {
        return store.update(session -> new PatientLookupQueue(session).schedule(card, clock.instant(), false));
    }

    /** Returns the match between two cards, in either order, if this organization is not a party of the found card. */
    public Optional<RemoteMatchTable.Row> findRemote(SqlSession session, CardId one, CardId other) {
        RemoteMatchTable table = new RemoteMatchTable(session);
        return table.find(one, other)
                .or(() -> table.find(other, one))
                .filter(row -> new CardTable(session)
                        .parties(row.other())
                        .filter(self::isAmong)
                        .isEmpty());
    }

    /**
     * Carries out a user's decision on a card that this organization does not share. For the decision {@code same},
     * the future fails unless a party of that card has proposed the admission.
     *
     * @param consent whether the user attests the patient's consent
     */
    public Future<Void> decide(RemoteMatchTable.Row row, SamePatientDecision decision, boolean consent) {
        if (decision == SamePatientDecision.DIFFERENT) {
            return store.update(session -> new RemoteMatchTable(session).put(row.in(RemoteMatchTable.State.DIFFERENT)));
        }
        return store.read(session -> requireQuery(session, row.card(), "a user has confirmed the match"))
                .compose(query -> requestAdmission(new AdmissionRequest(row.other(), query, true, consent)))
                .compose(_ -> store.update(
                        session -> new RemoteMatchTable(session).put(row.in(RemoteMatchTable.State.CONFIRMED))))
                .compose(_ -> pursue(row.card()));
    }

    /** Asks for the admission of this organization, and then admits the site that asks, if any. */
    Future<Void> requestAdmission(AdmissionRequest request) {
        return store.read(session -> request.query()
                        .site()
                        .filter(_ -> new CardTable(session)
                                .parties(request.card())
                                .filter(self::isAmong)
                                .isPresent()))
                .compose(site -> site.map(own -> admitSite(request, own)).orElseGet(() -> askParties(request)));
    }

    private Future<Void> admitSite(AdmissionRequest request, SiteId site) {
        return store.write(session -> new AdmissionPlanner(self, session, clock.instant())
                        .planForSite(request, site)
                        .map(admission -> {
                            OutboxRecord signed = submitter.signWithin(session, admission);
                            WriteAuditor.recordAutomatic(
                                    session,
                                    self.id(),
                                    clock.instant(),
                                    request.card(),
                                    UnfollowedAdmissionFinder.describe(signed.change(), request),
                                    request.query().purpose());
                            return signed;
                        }))
                .compose(signed -> signed.map(submitter::send).orElseGet(Future::succeededFuture));
    }

    /** Asks the providers among the card's parties, starting with its creator. */
    private Future<Void> askParties(AdmissionRequest request) {
        return store.read(session -> {
                    CardTable cards = new CardTable(session);
                    Optional<OrganizationId> opener = cards.opener(request.card());
                    PeerDisclosurePolicy policy = new PeerDisclosurePolicy(self, session, clock.instant());
                    return self.epoch().members(cards.parties(request.card()).orElseThrow()).stream()
                            .filter(party -> self.document().writes(party, Section.IDENTITY)
                                    && !policy.isRestrictedFor(request.query().card(), party))
                            .sorted(Comparator.comparing(party -> !opener.equals(Optional.of(party))))
                            .toList();
                })
                .compose(parties -> client.requestAdmission(parties, request));
    }
}

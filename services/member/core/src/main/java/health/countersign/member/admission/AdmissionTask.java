package health.countersign.member.admission;

import health.countersign.domain.Backoff;
import health.countersign.domain.CardId;
import health.countersign.domain.SharingTerm;
import health.countersign.member.api.Capability;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.RemoteMatchTable.Row;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.PatientLookupQueue;
import health.countersign.store.ledger.PatientLookupQueue.DueLookup;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A periodic task that gets the records of this organization's patients. It asks the parties of a patient's card for
 * her other cards, asks to be admitted to the certain matches, and links them once they have arrived.
 */
public record AdmissionTask(PatientLookupService lookups) implements Capability {
    private static final String REASON = "registered for treatment";
    private static final int BATCH_SIZE = 20;
    private static final Backoff RETRY_SECONDS = Backoff.doubling(2, 3_600);

    /** The attempts for which a party that does not respond is asked again. They take about three days. */
    private static final int MAX_ASKS = 80;

    /** The attempts after which a match that has not arrived is shown to a person. They take about half an hour. */
    private static final int MAX_PURSUITS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionTask.class);

    @Override
    public void scheduleWriters(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        scheduler.every(
                Duration.ofMillis(500),
                "look up patients at other members",
                () -> caughtUp.getAsBoolean() && self().epoch().sharing().isPresent()
                        ? store().read(session -> new PatientLookupQueue(session).due(now(), BATCH_SIZE))
                                .compose(due ->
                                        Future.join(due.stream().map(this::run).toList()))
                        : Future.succeededFuture());
    }

    private Future<Void> run(DueLookup lookup) {
        return store().read(session -> TreatmentQuery.of(self(), session, lookup.card(), REASON, now()))
                .compose(query -> query.map(found -> run(lookup, found)).orElseGet(() -> giveUp(lookup)))
                // A card that always fails must not keep the others from their turn.
                .recover(failure -> finish(lookup, lookup.asks(), true).compose(_ -> Future.failedFuture(failure)));
    }

    private Future<Void> run(DueLookup lookup, TreatmentQuery query) {
        return (lookup.asks() ? ask(lookup, query) : Future.succeededFuture(false))
                .compose(asksAgain -> pursued(query.card())
                        .compose(rows -> SequentialFutures.each(rows, row -> pursue(query, row)))
                        .compose(_ -> pursued(query.card()))
                        .compose(left -> !lookup.asks() && lookup.attempts() >= MAX_PURSUITS
                                ? giveUp(lookup)
                                : finish(lookup, asksAgain, !left.isEmpty())));
    }

    /** Asks the card's parties, and returns whether some of them must be asked again. */
    private Future<Boolean> ask(DueLookup lookup, TreatmentQuery query) {
        CardId card = lookup.card();
        return store().read(session -> new CardTable(session)
                        .parties(card)
                        .filter(_ -> new RegistrationDetector(self(), session).asksFor(card))
                        .map(self().epoch()::members))
                .compose(parties -> parties.isEmpty()
                        ? Future.succeededFuture(false)
                        : audit(lookup, query)
                                .compose(_ -> lookups.ask(query, parties.get()))
                                .map(outcome -> !outcome.unanswered().isEmpty() && lookup.attempts() < MAX_ASKS));
    }

    private Future<Void> audit(DueLookup lookup, TreatmentQuery query) {
        return lookup.attempts() > 0
                ? Future.succeededFuture()
                : store().update(session -> WriteAuditor.recordAutomatic(
                        session, self().id(), now(), query.card(), AuditAction.PATIENT_LOOKUP, query.purpose()));
    }

    private Future<List<Row>> pursued(CardId card) {
        return store().read(session -> new RemoteMatchTable(session)
                .of(card).stream().filter(Row::isPursued).toList());
    }

    private Future<Void> pursue(TreatmentQuery query, Row row) {
        return store().read(session -> query.isShared(self().epoch(), session, self().id(), row.other()))
                .compose(isParty -> isParty ? link(query, row) : lookups.requestAdmission(request(query, row)))
                .recover(failure -> {
                    if (!(failure instanceof ProblemException refused)) {
                        return Future.failedFuture(failure);
                    }
                    return refused.problem().retryable()
                            ? Future.succeededFuture()
                            : giveUp(row, refused.problem().code());
                });
    }

    /** Under the term {@code consent}, a party has accepted a confirmed match only with the patient's consent. */
    private AdmissionRequest request(TreatmentQuery query, Row row) {
        boolean confirmed = row.state() == RemoteMatchTable.State.CONFIRMED;
        boolean consent = confirmed && self().epoch().sharing().equals(Optional.of(SharingTerm.CONSENT));
        return new AdmissionRequest(row.other(), query, confirmed, consent);
    }

    private Future<Void> giveUp(DueLookup lookup) {
        return pursued(lookup.card())
                .compose(rows -> SequentialFutures.each(rows, row -> giveUp(row, "unavailable")))
                .compose(_ -> finish(lookup, false, false));
    }

    /** The match stays in the list of possible duplicates, so that the record keeps its warning. */
    private Future<Void> giveUp(Row row, String code) {
        LOG.atInfo()
                .addKeyValue("card", row.card())
                .addKeyValue("code", code)
                .log("a certain match was not admitted or linked; a user must decide");
        return store().update(session -> {
            RemoteMatchTable table = new RemoteMatchTable(session);
            if (table.find(row.card(), row.other()).equals(Optional.of(row))) {
                table.put(new Row(row.card(), row.match().inDoubt(), RemoteMatchTable.State.UNDECIDED));
            }
        });
    }

    private Future<Void> link(TreatmentQuery query, Row row) {
        return store().read(session -> new AdmittedCardLinker(self(), session, now()).plan(query, row))
                .compose(changes -> changes.isEmpty()
                        ? Future.succeededFuture()
                        : SequentialFutures.each(changes.get(), this::propose)
                                .compose(_ -> store().update(session -> new RemoteMatchTable(session).remove(row))));
    }

    private Future<?> propose(Submission change) {
        return lookups.submitter()
                .enqueue(
                        change, (session, id) -> WriteAuditor.recordAutomatic(session, self().id(), now(), change, id));
    }

    private Future<Void> finish(DueLookup lookup, boolean asksAgain, boolean pursuesAgain) {
        return store().update(session -> {
            PatientLookupQueue queue = new PatientLookupQueue(session);
            if (asksAgain || pursuesAgain) {
                queue.retry(lookup, now().plusSeconds(RETRY_SECONDS.delay(lookup.attempts())), asksAgain);
            } else {
                queue.remove(lookup);
            }
        });
    }

    private LocalMember self() {
        return lookups.self();
    }

    private StoreExecutor store() {
        return lookups.store();
    }

    private Instant now() {
        return lookups.clock().instant();
    }
}

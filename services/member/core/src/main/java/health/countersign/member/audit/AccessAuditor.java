package health.countersign.member.audit;

import health.countersign.domain.CardId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.http.TransientFailure;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasedPatientQueryRedactor;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the access audit log, which records who read or wrote which data of which patient. Request handlers wait until
 * the audit entry is written before they return any data. The only exception is an emergency read while the database is
 * full or busy. Such a read is recorded in the application log immediately, and in the audit log as soon as possible.
 * Use this class from only one event loop.
 */
public final class AccessAuditor {
    /** The HL7 purpose-of-use codes for emergency treatment and for "break the glass". */
    private static final Set<String> EMERGENCIES = Set.of("ETREAT", "BTG");

    private static final long EMERGENCY_WAIT_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 1_000;
    private static final int MAX_PENDING = 10_000;
    /**
     * The maximum length of an audit entry's description of what was read. Longer descriptions, such as search queries,
     * are truncated.
     */
    private static final int MAX_WHAT_LENGTH = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(AccessAuditor.class);

    private final StoreExecutor store;
    private final InstantSource clock;
    private int pending;

    public AccessAuditor(StoreExecutor store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * Records that a caller reads data of a card. Send the response only after the future succeeds.
     *
     * @param what a description of the data that is read, such as {@code card} or {@code citation <change>}
     * @param reason the caller's stated reason, such as an HL7 PurposeOfUse code
     */
    public Future<Void> record(Caller caller, CardId card, String what, Optional<String> reason) {
        return record(caller, List.of(card), what, reason);
    }

    /**
     * Records that a caller reads data of several cards. If none is a patient's, one entry without a card is recorded.
     * The read is audited even then, because the caller also learns something from an empty result.
     */
    public Future<Void> record(Caller caller, Collection<CardId> cards, String what, Optional<String> reason) {
        return record(caller, cards, List.of(what), reason);
    }

    /** Records several reads of one card in a single database transaction. */
    public Future<Void> recordAll(Caller caller, CardId card, List<String> descriptions, Optional<String> reason) {
        return descriptions.isEmpty() ? Future.succeededFuture() : record(caller, List.of(card), descriptions, reason);
    }

    private Future<Void> record(
            Caller caller, Collection<CardId> cards, List<String> descriptions, Optional<String> reason) {
        long now = clock.millis();
        List<CardId> patients =
                cards.stream().filter(card -> !card.isDirectory()).toList();
        List<AccessEvent> events = (patients.isEmpty() ? List.of(AuditLogTable.NO_PATIENT) : patients)
                .stream()
                        .flatMap(card ->
                                descriptions.stream().map(what -> entry(now, caller, card, truncate(what), reason)))
                        .toList();
        return reason.filter(AccessAuditor::isEmergency).isPresent() && pending < MAX_PENDING
                ? recordEmergency(events)
                : write(events);
    }

    /**
     * Records that a caller reads data of the cards that a function selects. The function runs in the transaction that
     * writes the audit entries, so it can mark cards as recorded. An emergency purpose gets no special treatment.
     */
    public Future<Void> recordSelected(
            Caller caller, Function<SqlSession, List<CardId>> selector, String what, Optional<String> reason) {
        long now = clock.millis();
        return store.update(session -> new AuditLogTable(session)
                .add(session.asSite(caller.site(), selector).stream()
                        .map(card -> entry(now, caller, card, truncate(what), reason))
                        .toList()));
    }

    private static String truncate(String what) {
        return what.length() > MAX_WHAT_LENGTH ? what.substring(0, MAX_WHAT_LENGTH) : what;
    }

    /** Returns the auditor for the writes of one request. */
    public WriteAuditor forWrites(Caller caller, Optional<String> purpose) {
        return new WriteAuditor(caller, purpose, Optional.empty(), clock);
    }

    static AccessEvent entry(long at, Caller caller, CardId card, String what, Optional<String> reason) {
        return new AccessEvent(
                at, caller.organization(), caller.subject(), card, what, reason, Optional.of(actor(caller)));
    }

    private static AuditActor actor(Caller caller) {
        if (caller.isGuardian()) {
            return AuditActor.GUARDIAN;
        }
        return caller.isPatient() ? AuditActor.PATIENT : AuditActor.STAFF;
    }

    /**
     * Writes an audit log entry if a request failed with the given HTTP status. Use it for a status that itself reveals
     * information to the caller. The returned future always fails with the request's error.
     *
     * @param failure the request's error
     * @param status the HTTP status that must be audited
     * @param recording writes the audit log entry; it runs only if {@code failure} has that status
     */
    public static <T> Future<T> auditFailure(Throwable failure, int status, Supplier<Future<Void>> recording) {
        boolean revealing = failure instanceof ProblemException e && e.problem().status() == status;
        return revealing ? recording.get().compose(v -> Future.failedFuture(failure)) : Future.failedFuture(failure);
    }

    /**
     * Returns whether the caller's stated reason for a read is an emergency code. The code may be followed by a colon
     * and free text, as in {@code ETREAT: unconscious after a fall}.
     */
    private static boolean isEmergency(String reason) {
        int end = reason.indexOf(':');
        return EMERGENCIES.contains(end < 0 ? reason : reason.substring(0, end));
    }

    private Future<Void> write(List<AccessEvent> events) {
        return store.update(
                session -> new AuditLogTable(session).add(ErasedPatientQueryRedactor.redactNew(session, events)));
    }

    private Future<Void> recordEmergency(List<AccessEvent> events) {
        Future<Void> written = write(events);
        pending += events.size();
        written.recover(failure -> retry(events, failure)).onComplete(done -> pending -= events.size());
        return Future.any(written, store.delay(EMERGENCY_WAIT_MILLIS)).map(first -> {
            if (!written.succeeded()) {
                events.forEach(AccessAuditor::log);
            }
            return null;
        });
    }

    private Future<Void> retry(List<AccessEvent> events, Throwable firstFailure) {
        return SequentialFutures.iterate(
                firstFailure,
                failure -> failure instanceof TransientFailure
                        ? store.delay(RETRY_MILLIS)
                                .compose(v -> write(events))
                                .transform(attempt -> Future.succeededFuture(Optional.ofNullable(attempt.cause())))
                        : Future.failedFuture(failure));
    }

    /** Logs an access without its query and free text, because no erasure reaches the application log. */
    static void log(AccessEvent accessEvent) {
        LOG.atWarn()
                .addKeyValue("at", accessEvent.at())
                .addKeyValue("organization", accessEvent.organization())
                .addKeyValue("subject", accessEvent.subject())
                .addKeyValue("card", accessEvent.card())
                .addKeyValue("what", accessEvent.what().split("[^a-z]", 2)[0])
                .addKeyValue(
                        "reason",
                        accessEvent.reason().map(PurposeOfUseParser::code).orElse(""))
                .log("served an emergency read before its audit log entry was stored");
    }
}

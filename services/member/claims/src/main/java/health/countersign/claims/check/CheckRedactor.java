package health.countersign.claims.check;

import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckFile;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.check.StoredLine;
import health.countersign.store.check.StoredLine.Erasure;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Proposes the version of a check that lacks the patients whom this organization has erased. */
record CheckRedactor(CheckDependencies context) {
    /** Several parties apply the same erasure. They take turns, so that their proposals rarely conflict. */
    private static final Duration TURN = Duration.ofSeconds(5);

    record Redaction(CheckEntry check, CheckFile file) {}

    /** Runs a {@code REDACT} task. The task stays in the queue until a committed version lacks the lines. */
    Future<Void> run(CheckTask task) {
        return context.store()
                .write(session -> plan(session, task))
                .compose(planned ->
                        planned.map(redaction -> propose(task, redaction)).orElseGet(Future::succeededFuture));
    }

    /** Returns the version to propose now, and reschedules or removes the task. */
    Optional<Redaction> plan(SqlSession session, CheckTask task) {
        CheckTaskQueue tasks = new CheckTaskQueue(session);
        List<StoredLine> lines = new CheckLineTable(session).of(task.card());
        Set<Erasure> states = lines.stream().map(StoredLine::erasure).collect(Collectors.toSet());
        Optional<CheckEntry> check = CheckEntry.current(session, task.card());
        // After erasing its own copy of a card, this organization lacks lines that the other parties must keep.
        if (check.isEmpty() || !states.contains(Erasure.PENDING) || states.contains(Erasure.OWN_COPY)) {
            tasks.remove(task);
            return Optional.empty();
        }
        CheckParties parties = check.get().parties();
        int turn = List.of(parties.payer(), parties.office(), parties.payee())
                .indexOf(context.self().id());
        Instant now = context.clock().instant();
        if (task.tries() == 0 && turn > 0) {
            tasks.postpone(task, now.plus(TURN.multipliedBy(turn)));
            return Optional.empty();
        }
        tasks.retry(task, now);
        return new CheckEntryVersions(session, task.card(), 0).isChanging()
                ? Optional.empty()
                : Optional.of(new Redaction(
                        check.get(),
                        new CheckFile(lines.stream().map(StoredLine::line).toList())));
    }

    private Future<Void> propose(CheckTask task, Redaction redaction) {
        return context.store()
                .compute(redaction.file()::bytes)
                .compose(context::storeFile)
                .compose(file -> context.propose(session -> {
                    CheckEntryVersions versions = new CheckEntryVersions(session, task.card(), 0);
                    if (versions.isChanging()
                            || !CheckEntry.current(session, task.card()).equals(Optional.of(redaction.check()))) {
                        return Optional.empty();
                    }
                    Content.Entry next =
                            redaction.check().withLines(redaction.file(), file).encode();
                    return Optional.of(context.signFor(
                            session, task, versions.replaceWith(next, "a patient was erased", Optional.empty())));
                }));
    }
}

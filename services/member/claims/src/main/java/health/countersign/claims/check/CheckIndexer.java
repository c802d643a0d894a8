package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.MalformedException;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckCommitHandler;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckFields;
import health.countersign.store.check.CheckFile;
import health.countersign.store.check.CheckLineEraser;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.CheckTable.StoredCheck;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.check.StoredLine.Erasure;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the committed entries of checks, and their files, to the stored lines. */
record CheckIndexer(CheckDependencies context) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckIndexer.class);

    /** @param file the entry's file, if the stored lines lack its content */
    private record Input(EntryVersion entry, Optional<AttachmentReference> file) {}

    /** Runs an {@code INDEX} task. The task is postponed if its file has not arrived. */
    Future<Void> run(CheckTask task) {
        return context.store()
                .read(session -> input(session, task))
                .compose(input -> input.map(found -> read(task, found)).orElseGet(() -> retry(task)))
                .recover(failure -> failure instanceof MalformedException ? skip(task) : Future.failedFuture(failure));
    }

    private static Optional<Input> input(SqlSession session, CheckTask task) {
        Optional<EntryVersion> current = CheckCardEntries.current(session, task.card(), task.line());
        if (task.line() == 0) {
            boolean isNew = new CheckTable(session).find(task.card()).isEmpty();
            return current.map(entry -> new Input(
                    entry, Optional.of(CheckEntry.parse(entry.body()).file()).filter(file -> isNew)));
        }
        return new CheckLineTable(session)
                .find(task.card(), task.line())
                .flatMap(line -> current.map(entry -> new Input(
                        entry, AssignmentEntry.parse(entry.body()).file().filter(file -> !line.isErased()))));
    }

    private Future<Void> read(CheckTask task, Input input) {
        if (input.file().isEmpty()) {
            return apply(task, input.entry(), Optional.empty());
        }
        AttachmentReference file = input.file().get();
        return context.files()
                .has(file.file())
                .compose(present -> present
                        ? context.files().readAll(file).compose(plain -> apply(task, input.entry(), Optional.of(plain)))
                        : retry(task));
    }

    private Future<Void> apply(CheckTask task, EntryVersion entry, Optional<byte[]> plain) {
        return context.store()
                .compute(() -> parse(task, entry, plain))
                .compose(update -> context.store().update(session -> {
                    // A later version has scheduled the task again.
                    if (CheckCardEntries.current(session, task.card(), task.line())
                            .equals(Optional.of(entry))) {
                        update.accept(session);
                        new CheckTaskQueue(session).remove(task);
                    }
                }));
    }

    /** Parses a version outside the writer thread, and returns the update that stores it. */
    private Consumer<SqlSession> parse(CheckTask task, EntryVersion entry, Optional<byte[]> plain) {
        if (task.line() > 0) {
            Optional<AssignmentTarget> target = plain.map(bytes -> AssignmentTarget.of(CheckFields.parse(bytes)));
            return session -> applyAssignment(session, task, entry, target);
        }
        CheckEntry check = CheckEntry.parse(entry.body());
        if (!check.card().equals(task.card())) {
            throw new MalformedException("/id", "the check belongs on another card");
        }
        Optional<CheckFile> file = plain.map(bytes -> CheckFile.parse(bytes, check));
        return session -> {
            if (new CheckTable(session).find(task.card()).isEmpty()) {
                add(session, check, file.orElseThrow());
            }
            applyErasures(session, check);
        };
    }

    private void add(SqlSession session, CheckEntry check, CheckFile file) {
        CardId card = check.card();
        long issued = new ProposalTable(session)
                .appendTimes(card).values().stream()
                        .min(Comparator.naturalOrder())
                        .orElseGet(context.clock()::instant)
                        .toEpochMilli();
        List<StoredLine> lines = file.lines().stream()
                .map(line -> new CheckCommitHandler(session).match(card, line))
                .toList();
        StoredCheck stored = new CheckTable(session)
                .add(check, issued, check.parties().isPayeeSide(context.self().id()));
        new CheckLineTable(session).add(stored, new CheckLineEraser(session).screen(lines, issued));
        new CheckTaskQueue(session).onFileArrived(card);
    }

    /** Erases the lines that the version lacks, and deletes its file if it has lines that are erased here. */
    private static void applyErasures(SqlSession session, CheckEntry check) {
        for (StoredLine line : new CheckLineTable(session).of(check.card())) {
            StoredLine next = check.erased().contains(line.position()) ? line.erased(Erasure.COMMITTED) : line;
            if (next.isErased()) {
                erase(session, line, next);
            }
        }
    }

    private static void erase(SqlSession session, StoredLine before, StoredLine erased) {
        new CheckLineEraser(session).store(erased);
        if (!before.isErased()) {
            new CheckTaskQueue(session).schedule(before.check(), 0, TaskKind.SCRUB);
        }
    }

    private void applyAssignment(
            SqlSession session, CheckTask task, EntryVersion entry, Optional<AssignmentTarget> target) {
        StoredLine line =
                new CheckLineTable(session).find(task.card(), task.line()).orElseThrow();
        StoredProposal.Summary change =
                new ProposalTable(session).summary(entry.change()).orElseThrow();
        long at = change.appended().orElseGet(context.clock()::instant).toEpochMilli();
        boolean failed = AssignmentEntry.parse(entry.body()).failed();
        Optional<StoredAssignment> assignment = target.map(
                        found -> new StoredAssignment(entry.change(), change.author(), at, false, found))
                .or(() -> line.assignment().filter(last -> failed).map(last -> last.failedAt(at)));
        long issued = new CheckTable(session).find(task.card()).orElseThrow().issued();
        StoredLine next = line.isErased()
                ? line
                : new CheckLineEraser(session)
                        .screen(List.of(line.withAssignment(assignment)), issued)
                        .get(0);
        if (next.isErased()) {
            erase(session, line, next);
        } else {
            new CheckLineTable(session).update(next);
            new CheckTaskQueue(session).schedule(task.card(), task.line(), TaskKind.POST);
        }
    }

    private Future<Void> retry(CheckTask task) {
        return context.store()
                .update(session ->
                        new CheckTaskQueue(session).retry(task, context.clock().instant()));
    }

    private Future<Void> skip(CheckTask task) {
        LOG.atError()
                .addKeyValue("card", task.card())
                .addKeyValue("line", task.line())
                .log("other members have committed an invalid version of a check; ignoring it");
        return context.store().update(session -> new CheckTaskQueue(session).remove(task));
    }
}

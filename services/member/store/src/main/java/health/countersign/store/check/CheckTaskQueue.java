package health.countersign.store.check;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores the remaining work on checks, so that it survives a restart. */
public record CheckTaskQueue(SqlSession session) {
    private static final String SELECT = "SELECT card, line, kind, tries, change_id FROM check_tasks ";
    private static final String WHERE_TASK = "WHERE card = ? AND line = ? AND kind = ?";
    private static final long BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 3_600_000;

    /** The kinds of work. */
    public enum TaskKind {
        /** Apply the committed version of an entry to the stored lines. */
        INDEX,
        /** Make the postings on patients' cards agree with a line's assignment. */
        POST,
        /** Propose a version of the check without the lines that this organization has erased. */
        REDACT,
        /** Remove the remains of erased lines from the database files. */
        SCRUB
    }

    /**
     * One piece of work.
     *
     * @param line the line's position, or 0 for the whole check
     * @param change the last change that the task has proposed
     */
    public record CheckTask(CardId card, int line, TaskKind kind, int tries, Optional<ChangeId> change) {
        private static CheckTask of(ResultSet row) throws SQLException {
            return new CheckTask(
                    new CardId(row.getString(1)),
                    row.getInt(2),
                    TaskKind.valueOf(row.getString(3)),
                    row.getInt(4),
                    Optional.ofNullable(row.getString(5)).map(ChangeId::new));
        }
    }

    /** Makes a task due at once. */
    public void schedule(CardId card, int line, TaskKind kind) {
        session.update(
                "INSERT INTO check_tasks (card, line, kind, due, tries) VALUES (?, ?, ?, 0, 0)"
                        + " ON CONFLICT (card, line, kind) DO UPDATE SET due = 0, tries = 0",
                card.value(),
                line,
                kind.name());
    }

    /** Makes the tasks due that may have been waiting for a file of a check. */
    public void onFileArrived(CardId card) {
        session.update(
                "UPDATE check_tasks SET due = 0 WHERE card = ? AND kind = ?", card.value(), TaskKind.INDEX.name());
    }

    /** Returns the tasks that are due. A check precedes its lines. */
    public List<CheckTask> due(Instant now, int limit) {
        return session.list(
                SELECT + "WHERE due <= ? ORDER BY due, line LIMIT ?", CheckTask::of, now.toEpochMilli(), limit);
    }

    public Optional<CheckTask> find(CardId card, int line, TaskKind kind) {
        return session.one(SELECT + WHERE_TASK, CheckTask::of, card.value(), line, kind.name());
    }

    /** Postpones a task. The delay grows with each attempt, up to one hour. */
    public void retry(CheckTask task, Instant now) {
        postpone(task, now.plusMillis(Math.min(MAX_BACKOFF_MILLIS, BACKOFF_MILLIS * task.tries() * task.tries())));
    }

    public void postpone(CheckTask task, Instant until) {
        session.update(
                "UPDATE check_tasks SET due = ?, tries = tries + 1 " + WHERE_TASK,
                until.toEpochMilli(),
                task.card().value(),
                task.line(),
                task.kind().name());
    }

    /** Stores the change that a task has proposed. */
    public void setChange(CheckTask task, ChangeId change) {
        session.update(
                "UPDATE check_tasks SET change_id = ? " + WHERE_TASK,
                change.hex(),
                task.card().value(),
                task.line(),
                task.kind().name());
    }

    public void remove(CheckTask task) {
        session.update(
                "DELETE FROM check_tasks " + WHERE_TASK,
                task.card().value(),
                task.line(),
                task.kind().name());
    }
}

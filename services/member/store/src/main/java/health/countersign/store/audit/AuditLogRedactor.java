package health.countersign.store.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.HashChainPosition;
import health.countersign.platform.operations.WallClock;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Redacts audit log entries without breaking the log's hash chain. A redacted entry keeps its original hash. To record
 * the redaction, this class appends a notice to the log with the entry's sequence number and a hash of its new text.
 */
public record AuditLogRedactor(SqlSession session) {
    /** The text that replaces each redacted value. */
    public static final String MARK = "[erased]";

    /**
     * The dummy card id under which redaction notices are stored. A redaction notice is an audit log entry that records
     * the redaction of another entry.
     */
    public static final CardId NOTICES = new CardId("ffffffff-ffff-ffff-ffff-ffffffffffff");

    private static final int PAGE_SIZE = 1_000;

    /**
     * Applies a redaction to the audit entries of all cards. Must be called inside a write transaction of the store.
     */
    public void redactAll(ChangeId erasure, UnaryOperator<AccessEvent> redaction) {
        AuditLogTable log = new AuditLogTable(session);
        List<LoggedAccess> page = log.withFreeText(0, PAGE_SIZE);
        while (!page.isEmpty()) {
            redact(page, erasure, redaction);
            page = log.withFreeText(lastNumber(page), PAGE_SIZE);
        }
    }

    /** Applies a redaction to the audit entries of one card. Must be called inside a write transaction of the store. */
    public void redactCard(CardId card, ChangeId erasure, UnaryOperator<AccessEvent> redaction) {
        AuditLogTable log = new AuditLogTable(session);
        List<LoggedAccess> page = log.of(card, true, 0, PAGE_SIZE);
        while (!page.isEmpty()) {
            redact(page, erasure, redaction);
            page = log.of(card, true, lastNumber(page), PAGE_SIZE);
        }
    }

    private void redact(List<LoggedAccess> page, ChangeId erasure, UnaryOperator<AccessEvent> redaction) {
        List<Object[]> updates = new ArrayList<>();
        List<AccessEvent> notices = new ArrayList<>();
        AuditLogTable log = new AuditLogTable(session);
        for (LoggedAccess entry : page) {
            AccessEvent redacted = redaction.apply(entry.event());
            if (!redacted.equals(entry.event())) {
                updates.add(new Object[] {
                    redacted.what(),
                    redacted.reason().orElse(null),
                    entry.position().length()
                });
                String notice = notice(log.before(entry), new LoggedAccess(entry.position(), redacted));
                notices.add(new AccessEvent(
                        WallClock.system().millis(), redacted.organization(), "erasure " + erasure, NOTICES, notice));
            }
        }
        session.updateEach("UPDATE read_records SET what = ?, reason = ? WHERE number = ?", updates);
        log.add(notices);
    }

    /** Returns the text of all redaction notices: audit entries that record the redaction of another entry. */
    Set<String> notices() {
        return new AuditLogTable(session)
                .of(NOTICES).stream().map(AccessEvent::what).collect(Collectors.toSet());
    }

    /**
     * Returns whether an audit log entry was redacted legitimately. This is true if the entry's text contains the
     * redaction mark, and one of the log's redaction notices ({@code notices}) matches the entry exactly.
     */
    static boolean isRedacted(HashChainPosition previous, LoggedAccess entry, Set<String> notices) {
        AccessEvent event = entry.event();
        boolean marked =
                event.what().contains(MARK) || event.reason().orElse("").contains(MARK);
        return marked && notices.contains(notice(previous, entry));
    }

    /**
     * Builds the text of the notice that is appended to the audit log when an entry is redacted. The redacted entry no
     * longer matches its original hash, so the notice gives verifiers the entry's sequence number and a replacement
     * hash. The replacement hash is computed from:
     *
     * <ul>
     *   <li>the preceding entry's hash
     *   <li>the redacted entry's original hash
     *   <li>the redacted entry's new content
     * </ul>
     */
    private static String notice(HashChainPosition previous, LoggedAccess entry) {
        return "redaction %d %s"
                .formatted(
                        entry.position().length(),
                        previous.next(List.of(
                                        entry.position().head(), entry.event().row()))
                                .head());
    }

    private static long lastNumber(List<LoggedAccess> page) {
        return page.get(page.size() - 1).position().length();
    }
}

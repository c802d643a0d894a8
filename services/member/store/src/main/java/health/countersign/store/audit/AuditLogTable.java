package health.countersign.store.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.HashChainPosition;
import health.countersign.domain.HashChainVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The access audit log. Rows are only appended, and are modified only by {@link AuditLogRedactor}. */
public record AuditLogTable(SqlSession session) {
    /** The dummy card id under which the audit log records patient searches that found nothing. */
    public static final CardId NO_PATIENT = new CardId("00000000-0000-0000-0000-000000000000");

    /**
     * The separator in audit log entries of the form {@code citation <change> for <Encounter>}. Such an entry means
     * that a caller requested selected fields of the change as proof that the Encounter took place.
     */
    public static final String FOR = " for ";

    /** Selects all columns, because the verifier also reads backups that predate the column {@code actor}. */
    static final String SELECT = "SELECT * FROM read_records ";

    private static final int ACTOR_COLUMN = 9;

    /** Leaves out the entries that a client which does not know their action would mistake for reads of the card. */
    private static final String ONLY_READS = AuditAction.SUBMISSIONS.stream()
            .map(action -> " AND what NOT LIKE '" + action.wire() + " %'")
            .collect(Collectors.joining("", "", " AND NOT " + AuditAction.IS_LOG_REQUEST));

    /**
     * One read or write.
     *
     * @param at epoch milliseconds
     * @param subject the subject of the caller's token
     * @param what a description of the action, such as {@code card} or {@code write <change>}
     * @param reason the purpose that the caller stated
     * @param actor the capacity in which the caller acted; empty if an earlier release wrote the entry
     */
    public record AccessEvent(
            long at,
            OrganizationId organization,
            String subject,
            CardId card,
            String what,
            Optional<String> reason,
            Optional<AuditActor> actor) {
        public AccessEvent(
                long at,
                OrganizationId organization,
                String subject,
                CardId card,
                String what,
                Optional<String> reason) {
            this(at, organization, subject, card, what, reason, Optional.empty());
        }

        public AccessEvent(long at, OrganizationId organization, String subject, CardId card, String what) {
            this(at, organization, subject, card, what, Optional.empty());
        }

        public AuditAction action() {
            return AuditAction.of(this);
        }

        /** Returns a copy with a redacted description and purpose. */
        public AccessEvent withText(String redactedWhat, Optional<String> redactedReason) {
            return new AccessEvent(at, organization, subject, card, redactedWhat, redactedReason, actor);
        }

        /** Returns the values that the entry's hash covers. An entry without an actor has the original six values. */
        List<Object> row() {
            List<Object> columns = columns();
            return actor.isPresent() ? columns : columns.subList(0, columns.size() - 1);
        }

        private List<Object> columns() {
            return Arrays.asList(
                    at,
                    organization.value(),
                    subject,
                    card.value(),
                    what,
                    reason.orElse(null),
                    actor.map(AuditActor::wire).orElse(null));
        }
    }

    /**
     * An access event as stored in the log.
     *
     * @param position the entry's sequence number and hash
     */
    public record LoggedAccess(HashChainPosition position, AccessEvent event) {
        boolean verify(HashChainVerifier verifier, Set<String> redactionNotices) {
            return AuditLogRedactor.isRedacted(verifier.verdict().end(), this, redactionNotices)
                    ? verifier.acceptRedacted(position)
                    : verifier.accept(position, event.row());
        }
    }

    public void add(AccessEvent accessEvent) {
        add(List.of(accessEvent));
    }

    /**
     * Appends entries to the audit log. Must run on the store's writer thread, which keeps other processes that share
     * the store from appending at the same time.
     */
    public void add(List<AccessEvent> events) {
        // The chain spans the entries of all sites.
        HashChainPosition position = session.asSite(Optional.empty(), _ -> last());
        List<Object[]> rows = new ArrayList<>();
        for (AccessEvent accessEvent : events) {
            position = position.next(accessEvent.row());
            rows.add(Stream.concat(Stream.of(position.length(), position.head()), accessEvent.columns().stream())
                    .toArray());
        }
        session.updateEach(
                "INSERT INTO read_records (number, hash, at, organization, subject, card, what, reason, actor)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                rows);
    }

    /** Returns all entries of a card in the order in which they were recorded. */
    public List<AccessEvent> of(CardId card) {
        return of(card, true, 0, Integer.MAX_VALUE).stream()
                .map(LoggedAccess::event)
                .toList();
    }

    /**
     * Returns the entries of a card after the given sequence number.
     *
     * @param withWrites whether the entries of submitted changes and of log requests are included
     */
    public List<LoggedAccess> of(CardId card, boolean withWrites, long after, int limit) {
        return session.list(
                SELECT + "WHERE card = ?" + (withWrites ? "" : ONLY_READS) + " AND number > ? ORDER BY number LIMIT ?",
                AuditLogTable::mapRow,
                card.value(),
                after,
                limit);
    }

    /**
     * Returns the number of entries of a card.
     *
     * @param withWrites whether the entries of submitted changes and of log requests are included
     */
    public long count(CardId card, boolean withWrites) {
        return session.one(
                        "SELECT COUNT(*) FROM read_records WHERE card = ?" + (withWrites ? "" : ONLY_READS),
                        row -> row.getLong(1),
                        card.value())
                .orElseThrow();
    }

    /**
     * Returns a page of a card's entries in recording order, skipping the first {@code offset} entries.
     *
     * @param withWrites whether the entries of submitted changes and of log requests are included
     */
    public List<AccessEvent> page(CardId card, boolean withWrites, long offset, int limit) {
        return session
                .list(
                        SELECT + "WHERE card = ?" + (withWrites ? "" : ONLY_READS)
                                + " ORDER BY number LIMIT ? OFFSET ?",
                        AuditLogTable::mapRow,
                        card.value(),
                        limit,
                        offset)
                .stream()
                .map(LoggedAccess::event)
                .toList();
    }

    /**
     * Returns the audit entries of citation requests, across all cards. A citation request asks for fields of a change
     * as proof that billed care took place. Only entries after the given sequence number and before the given time are
     * included.
     */
    public List<LoggedAccess> citations(long after, Instant before, int limit) {
        return session.list(
                SELECT + "WHERE number > ? AND at < ? AND what LIKE 'citation %' ORDER BY number LIMIT ?",
                AuditLogTable::mapRow,
                after,
                before.toEpochMilli(),
                limit);
    }

    /** Works like {@link #citations} for the admissions of providers. */
    public List<LoggedAccess> admissions(long after, Instant before, int limit) {
        return session.list(
                SELECT + "WHERE number > ? AND at < ? AND what LIKE 'admission %' ORDER BY number LIMIT ?",
                AuditLogTable::mapRow,
                after,
                before.toEpochMilli(),
                limit);
    }

    /** Returns the entry with the given sequence number, unless it is a redaction notice. */
    public Optional<LoggedAccess> find(long number) {
        return session.one(
                SELECT + "WHERE number = ? AND card <> ?",
                AuditLogTable::mapRow,
                number,
                AuditLogRedactor.NOTICES.value());
    }

    /** Returns the entries of all cards after the given sequence number. */
    List<LoggedAccess> after(long number, int limit) {
        return session.list(SELECT + "WHERE number > ? ORDER BY number LIMIT ?", AuditLogTable::mapRow, number, limit);
    }

    /**
     * Returns the audit entries that may contain caller-supplied text, such as a search query. Only entries with a
     * sequence number greater than {@code after} are included.
     */
    List<LoggedAccess> withFreeText(long after, int limit) {
        return session.list(
                SELECT + "WHERE number > ? AND (what LIKE '%=%' OR what LIKE '%Patient/%' OR what LIKE 'trace %'"
                        + " OR reason IS NOT NULL) ORDER BY number LIMIT ?",
                AuditLogTable::mapRow,
                after,
                limit);
    }

    /**
     * Returns the position of the audit log's hash chain just before the given entry. The position consists of the
     * number of earlier entries and the hash of the last one.
     */
    HashChainPosition before(LoggedAccess entry) {
        return session.one(
                        "SELECT number, hash FROM read_records WHERE number = ?",
                        row -> new HashChainPosition(row.getLong(1), row.getString(2)),
                        entry.position().length() - 1)
                .orElse(HashChainPosition.EMPTY);
    }

    private HashChainPosition last() {
        return session.one(
                        "SELECT number, hash FROM read_records ORDER BY number DESC LIMIT 1",
                        row -> new HashChainPosition(row.getLong(1), row.getString(2)))
                .orElse(HashChainPosition.EMPTY);
    }

    static LoggedAccess mapRow(ResultSet row) throws SQLException {
        String actor = row.getMetaData().getColumnCount() < ACTOR_COLUMN ? null : row.getString(ACTOR_COLUMN);
        return new LoggedAccess(
                new HashChainPosition(row.getLong("number"), row.getString("hash")),
                new AccessEvent(
                        row.getLong("at"),
                        new OrganizationId(row.getString("organization")),
                        row.getString("subject"),
                        new CardId(row.getString("card")),
                        row.getString("what"),
                        Optional.ofNullable(row.getString("reason")),
                        Optional.ofNullable(actor).map(name -> AuditActor.valueOf(name.toUpperCase(Locale.ROOT)))));
    }
}

package health.countersign.store.proposal;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.EventSerializer;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.KeysetStream;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.SqlSession.RowMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores proposals and their states. */
public record ProposalTable(SqlSession session) {
    private static final int BATCH_SIZE = 100;
    private static final int CONTENT_BATCH_SIZE = 20;
    private static final String SELECT = "SELECT p.ord, p.state, p.content, p.appended, s.header, s.signature,"
            + " s.ciphertext, p.outcome, p.replaced_by FROM proposals p JOIN signed_proposals s ON s.ord = p.ord ";
    static final String FIRST_APPEND = "CASE WHEN first_appended > 0 THEN first_appended ELSE appended END";
    private static final String KEEP_FIRST_APPEND = "first_appended = " + FIRST_APPEND;
    private static final String SUMMARY = "SELECT change_id, card, section, author, state, appended FROM proposals ";

    public Optional<StoredProposal> find(ChangeId change) {
        return session.one(SELECT + "WHERE p.change_id = ?", ProposalTable::row, change.hex());
    }

    /** Returns the header and the signature of a proposal, without reading its content. */
    public Optional<Proposal> proposal(ChangeId change) {
        return session.one(
                "SELECT s.header, s.signature FROM proposals p JOIN signed_proposals s ON s.ord = p.ord"
                        + " WHERE p.change_id = ?",
                row -> new Proposal(Header.of(JsonColumnCodec.read(row.getBytes(1))), new Signature(row.getString(2))),
                change.hex());
    }

    public Optional<ProposalState> state(ChangeId change) {
        return session.one(
                "SELECT state FROM proposals WHERE change_id = ?",
                row -> ProposalState.of(row.getString(1)),
                change.hex());
    }

    public Optional<StoredProposal.Summary> summary(ChangeId change) {
        return session.oneRepeated(SUMMARY + "WHERE change_id = ?", ProposalTable::summary, change.hex());
    }

    /** Returns the time at which Kafka first appended a proposal, regardless of later retransmissions. */
    public Optional<Instant> firstAppendTime(ChangeId change) {
        return session.one(
                        "SELECT " + FIRST_APPEND + " FROM proposals WHERE change_id = ?",
                        row -> row.getLong(1),
                        change.hex())
                .flatMap(ProposalTable::appended);
    }

    /**
     * Streams all proposals of a card in arrival order. The proposals are read in batches, so the stream must be
     * consumed within the transaction.
     */
    public Stream<StoredProposal> stream(CardId card) {
        return streamWhere("p.card = ?", card.value());
    }

    /** Works like {@link #stream} for the uncommitted proposals. */
    public Stream<StoredProposal> uncommitted(CardId card) {
        return streamWhere("p.card = ? AND p.state <> 'committed'", card.value());
    }

    /** Works like {@link #stream} for the proposals that cannot be decrypted until a section's keys arrive. */
    public Stream<StoredProposal> awaitingKeys(CardId card, Section section) {
        return streamWhere("p.card = ? AND p.section = ? AND p.content = 'waiting'", card.value(), section.wire());
    }

    private Stream<StoredProposal> streamWhere(String condition, Object... arguments) {
        return KeysetStream.of(
                CONTENT_BATCH_SIZE,
                last -> session.list(
                        SELECT + "WHERE " + condition + " AND p.ord > ? ORDER BY p.ord LIMIT ?",
                        ProposalTable::row,
                        Stream.concat(
                                        Stream.of(arguments),
                                        Stream.of(last.map(StoredProposal::ord).orElse(0L), CONTENT_BATCH_SIZE))
                                .toArray()));
    }

    /** Returns each organization's last committed change to each section of a card, newest first. */
    public List<StoredProposal.Summary> lastCommittedByAuthor(CardId card) {
        return session.list(
                SUMMARY + "WHERE ord IN (SELECT MAX(ord) FROM proposals WHERE card = ? AND state = 'committed'"
                        + " GROUP BY section, author) ORDER BY ord DESC",
                ProposalTable::summary,
                card.value());
    }

    /** Works like {@link #uncommitted}, but reads neither the headers nor the content. */
    public List<StoredProposal.Summary> uncommittedSummaries(CardId card) {
        return session.list(
                SUMMARY + "WHERE card = ? AND state <> 'committed' ORDER BY ord",
                session.metered(card, ReadMeter.CHANGES, ProposalTable::summary),
                card.value());
    }

    /** Returns whether the uncommitted proposals of a card have more than {@code count} entries in total. */
    public boolean hasMoreUncommittedEntriesThan(CardId card, int count) {
        return session.exists(
                "SELECT 1 FROM proposals p CROSS JOIN entries e WHERE p.card = ? AND p.state <> 'committed'"
                        + " AND e.ord = p.ord LIMIT 1 OFFSET ?",
                card.value(),
                count);
    }

    /** Streams the ids of a card's proposals, newest first. The stream must be consumed within the transaction. */
    public Stream<ChangeId> newestFirst(CardId card) {
        RowMapper<Map.Entry<Long, ChangeId>> mapper = session.metered(
                card, ReadMeter.CHANGES, row -> Map.entry(row.getLong(1), new ChangeId(row.getString(2))));
        return KeysetStream.<Map.Entry<Long, ChangeId>>of(
                        BATCH_SIZE,
                        last -> session.list(
                                "SELECT ord, change_id FROM proposals WHERE card = ? AND ord < ?"
                                        + " ORDER BY ord DESC LIMIT ?",
                                mapper,
                                card.value(),
                                last.map(Map.Entry::getKey).orElse(Long.MAX_VALUE),
                                BATCH_SIZE))
                .map(Map.Entry::getValue);
    }

    /** Works like {@link #appendTimes(CardId)} for the given distinct changes. */
    public Map<ChangeId, Instant> appendTimesOf(List<ChangeId> changes) {
        return session
                .listIn(
                        "SELECT change_id, appended FROM proposals WHERE appended > 0 AND change_id IN (%s)",
                        row -> Map.entry(new ChangeId(row.getString(1)), Instant.ofEpochMilli(row.getLong(2))),
                        changes.stream().map(ChangeId::hex).toList())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Returns the Kafka append times of a card's changes. The key is a change id, and the value is its append time.
     * Changes without a known time are omitted.
     */
    public Map<ChangeId, Instant> appendTimes(CardId card) {
        return session.map(
                "SELECT change_id, appended FROM proposals WHERE card = ? AND appended > 0",
                row -> new ChangeId(row.getString(1)),
                row -> Instant.ofEpochMilli(row.getLong(2)),
                card.value());
    }

    /**
     * Returns the committed changes that {@code author} made to a section of a card. A change is included only if its
     * Kafka append time is between {@code from} and {@code until}.
     */
    public List<ChangeId> committed(CardId card, Section section, OrganizationId author, Instant from, Instant until) {
        return session.list(
                "SELECT change_id FROM proposals WHERE card = ? AND section = ? AND author = ?"
                        + " AND state = 'committed' AND appended BETWEEN ? AND ? ORDER BY ord",
                row -> new ChangeId(row.getString(1)),
                card.value(),
                section.wire(),
                author.value(),
                from.toEpochMilli(),
                until.toEpochMilli());
    }

    /** Returns the pending and endorsed proposals that were appended to the event log before the given time. */
    public List<StoredProposal.Summary> undecided(Instant before) {
        return session.list(
                SUMMARY + "WHERE ord IN (SELECT ord FROM pending_touches) AND state IN ('pending', 'endorsed')"
                        + " AND appended < ? ORDER BY ord",
                ProposalTable::summary,
                before.toEpochMilli());
    }

    /**
     * Returns an author's rejected and expired changes that have not been resubmitted, newest first.
     *
     * @param before only proposals with a lower sequence number are returned
     */
    public List<ChangeId> failed(OrganizationId author, long before, int limit) {
        return session.list(
                "SELECT change_id FROM proposals WHERE state IN ('expired', 'rejected') AND author = ?"
                        + " AND replaced_by IS NULL AND ord < ? ORDER BY ord DESC LIMIT ?",
                row -> new ChangeId(row.getString(1)),
                author.value(),
                before,
                limit);
    }

    /** Returns the pending and endorsed proposals, in arrival order. */
    public List<StoredProposal.Summary> undecided() {
        return undecided(Instant.ofEpochMilli(Long.MAX_VALUE));
    }

    /**
     * Returns whether this organization signed the proposal after the database was last rebuilt. Only such a proposal
     * may be resubmitted. For an older proposal, the rebuilt database cannot tell whether it has already been
     * resubmitted.
     */
    public boolean isSignedLocally(ChangeId change) {
        return session.exists("SELECT 1 FROM proposals WHERE change_id = ? AND made_here = 1", change.hex());
    }

    /**
     * Stores a new proposal, together with its touches (markers for the items that it modifies).
     *
     * @param appended when the proposal was appended to the event log; empty for a proposal that was just signed
     */
    public void add(
            Proposal proposal,
            ProposalState state,
            ContentState content,
            Optional<Instant> appended,
            Optional<Bytes> ciphertext) {
        Header header = proposal.header();
        long ord = nextOrd();
        session.queueUpdate(
                "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended, made_here)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                ord,
                proposal.id().hex(),
                header.card().value(),
                header.section().wire(),
                header.author().value(),
                state.wire(),
                content.wire(),
                appended.map(Instant::toEpochMilli).orElse(0L),
                appended.isEmpty() ? 1 : 0);
        session.queueUpdate(
                "INSERT INTO signed_proposals (ord, header, signature, ciphertext) VALUES (?, ?, ?, ?)",
                ord,
                JsonColumnCodec.bytes(header.tree()),
                proposal.signature().base64(),
                ciphertext.map(Bytes::array).orElse(null));
        if (!state.isFinal()) {
            new TouchVersionTable(session).addPending(proposal, ord);
            new RestrictionTable(session).add(proposal);
        }
    }

    /**
     * Records that a stored proposal has appeared in Kafka.
     *
     * <p>If {@link #expireWithoutOutcome} has already marked the proposal as expired, it becomes pending again, unless
     * a new proposal has replaced it. This can happen when Kafka loses a proposal and the author resends it.
     */
    public void markLogged(Proposal proposal, Instant appended) {
        String change = proposal.id().hex();
        session.queueUpdate(
                "UPDATE proposals SET " + KEEP_FIRST_APPEND + ", appended = ? WHERE change_id = ?"
                        + " AND (state IN ('pending', 'endorsed') OR appended = 0)",
                appended.toEpochMilli(),
                change);
        session.queueUpdate(
                "UPDATE proposals SET state = 'pending', appended = ? WHERE change_id = ? AND state = 'submitted'",
                appended.toEpochMilli(),
                change);
        int reopened = session.update(
                "UPDATE proposals SET state = 'pending', " + KEEP_FIRST_APPEND + ", appended = ? WHERE change_id = ?"
                        + " AND state = 'expired' AND outcome IS NULL AND replaced_by IS NULL",
                appended.toEpochMilli(),
                change);
        if (reopened == 1) {
            new TouchVersionTable(session).removePending(proposal.id());
            session.one("SELECT ord FROM proposals WHERE change_id = ?", row -> row.getLong(1), change)
                    .ifPresent(ord -> new TouchVersionTable(session).addPending(proposal, ord));
        }
    }

    /**
     * Stores a committed change whose content another organization has sent.
     *
     * @param appended the time at which Kafka first appended the proposal; empty if the sender did not state it
     */
    public void addRecovered(Proposal proposal, Bytes ciphertext, Optional<Instant> appended) {
        add(proposal, ProposalState.COMMITTED, ContentState.WAITING, appended, Optional.of(ciphertext));
        session.queueUpdate(
                "UPDATE proposals SET recovered = 1, made_here = 0 WHERE change_id = ?",
                proposal.id().hex());
    }

    public void markEndorsed(ChangeId change) {
        session.queueUpdate(
                "UPDATE proposals SET state = 'endorsed' WHERE change_id = ? AND state IN ('pending', 'submitted')",
                change.hex());
    }

    /**
     * Records the event with which the validator reported that a proposal was rejected or has expired. If the proposal
     * is committed on the ledger, the commit takes precedence over the event. If the proposal is not in the database
     * yet, the event is stored until the proposal arrives.
     *
     * @return the id of the proposal
     */
    public ChangeId recordOutcome(Event outcome) {
        ChangeId change = outcome instanceof ProposalRejected rejected
                ? rejected.subject().change()
                : ((ProposalExpired) outcome).subject().change();
        ProposalState state = outcome instanceof ProposalRejected ? ProposalState.REJECTED : ProposalState.EXPIRED;
        byte[] event = JsonColumnCodec.bytes(EventSerializer.of(outcome));
        if (state(change).isEmpty()) {
            session.queueUpdate(
                    "INSERT INTO early_outcomes (change_id, event) VALUES (?, ?) ON CONFLICT DO NOTHING",
                    change.hex(),
                    event);
            return change;
        }
        int ended = session.update(
                "UPDATE proposals SET state = ?, outcome = ? WHERE change_id = ?"
                        + " AND state IN ('submitted', 'pending', 'endorsed')",
                state.wire(),
                event,
                change.hex());
        if (ended == 1) {
            new TouchVersionTable(session).removePending(change);
            // If the author withdrew the proposal, delete it from the outbox at once. Other failed proposals stay in
            // the outbox for a while and may be resent. Resending a withdrawn proposal would allow other organizations
            // to approve it.
            if (new ReviewResponseTable(session).own(change).isPresent()) {
                new ProposalOutbox(session).remove(change);
            }
        }
        return change;
    }

    /**
     * Marks a proposal as expired without waiting for the validator's rejection or expiry event. Use this method for a
     * proposal that will never be committed, if Kafka deleted its event before this organization could read it.
     */
    public void expireWithoutOutcome(ChangeId change) {
        session.queueUpdate(
                "UPDATE proposals SET state = 'expired' WHERE change_id = ? AND state IN ('pending', 'endorsed')",
                change.hex());
        new TouchVersionTable(session).removePending(change);
        new ProposalOutbox(session).remove(change);
    }

    /**
     * Returns and removes the validator's rejection or expiry event for a change, if that event arrived before the
     * proposal itself.
     */
    public Optional<Event> takeEarlyOutcome(ChangeId change) {
        Optional<Event> early = session.one(
                "SELECT event FROM early_outcomes WHERE change_id = ?",
                row -> EventSerializer.read(JsonColumnCodec.read(row.getBytes(1))),
                change.hex());
        early.ifPresent(event -> session.update("DELETE FROM early_outcomes WHERE change_id = ?", change.hex()));
        return early;
    }

    /**
     * Marks a proposal as committed, and dates it by its first appearance in Kafka. Organizations may have read
     * different numbers of retransmissions by then, but all of them have the same first one.
     */
    public void committed(ChangeId change) {
        session.queueUpdate(
                "UPDATE proposals SET state = 'committed', appended = " + FIRST_APPEND + " WHERE change_id = ?",
                change.hex());
    }

    public void setContentState(ChangeId change, ContentState content) {
        session.queueUpdate("UPDATE proposals SET content = ? WHERE change_id = ?", content.wire(), change.hex());
    }

    /**
     * Stores the ciphertext of a change that this organization could not read before, and marks its content as waiting
     * to be decrypted.
     */
    public void reopen(ChangeId change, Bytes ciphertext) {
        session.queueUpdate(
                "UPDATE signed_proposals SET ciphertext = ?"
                        + " WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?)",
                ciphertext.array(),
                change.hex());
        setContentState(change, ContentState.WAITING);
    }

    public void markReplaced(ChangeId change, ChangeId replacement) {
        session.queueUpdate(
                "UPDATE proposals SET replaced_by = ? WHERE change_id = ?", replacement.hex(), change.hex());
    }

    private long nextOrd() {
        return session.one("SELECT MAX(ord) FROM proposals", row -> row.getLong(1))
                        .orElse(0L)
                + 1;
    }

    private static StoredProposal row(ResultSet row) throws SQLException {
        return new StoredProposal(
                new Proposal(Header.of(JsonColumnCodec.read(row.getBytes(5))), new Signature(row.getString(6))),
                row.getLong(1),
                ProposalState.of(row.getString(2)),
                ContentState.of(row.getString(3)),
                appended(row.getLong(4)),
                Optional.ofNullable(row.getBytes(7)).map(Bytes::of),
                Optional.ofNullable(row.getBytes(8)).map(JsonColumnCodec::read).map(EventSerializer::read),
                Optional.ofNullable(row.getString(9)).map(ChangeId::new));
    }

    private static Optional<Instant> appended(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private static StoredProposal.Summary summary(ResultSet row) throws SQLException {
        return new StoredProposal.Summary(
                new ChangeId(row.getString(1)),
                new CardId(row.getString(2)),
                Section.of(row.getString(3)),
                new OrganizationId(row.getString(4)),
                ProposalState.of(row.getString(5)),
                appended(row.getLong(6)));
    }
}

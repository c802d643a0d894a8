package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MatchScoreFactor;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.DuplicateCandidateTable.Pair;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the {@link RemoteMatch remote matches} of cards beside the audit log, where they survive a rebuild. */
public record RemoteMatchTable(SqlSession session) {
    private static final double PERCENT = 100;
    private static final String SELECT = "SELECT card, other, state, certain, percent, evidence FROM remote_matches ";

    /** The progress of a match. Its row is deleted once the cards are linked. */
    public enum State {
        /** A person must decide whether the cards belong to one patient. */
        UNDECIDED,

        /** The match is certain, and this organization asks to be admitted. */
        WANTED,

        /** A person has confirmed the match, and a party has proposed the admission. */
        CONFIRMED,

        /** A person has decided that the cards belong to different people. */
        DIFFERENT
    }

    /** A match of one of this organization's cards. */
    public record Row(CardId card, RemoteMatch match, State state) {
        public CardId other() {
            return match.other();
        }

        /** Returns whether this organization wants to be admitted to the other card, and to link the cards. */
        public boolean isPursued() {
            return state == State.WANTED || state == State.CONFIRMED;
        }

        public Row in(State next) {
            return new Row(card, match, next);
        }
    }

    public List<Row> of(CardId card) {
        return session.listRepeated(SELECT + "WHERE card = ? ORDER BY other", RemoteMatchTable::row, card.value());
    }

    public Optional<Row> find(CardId card, CardId other) {
        return of(card).stream().filter(row -> row.other().equals(other)).findFirst();
    }

    /** Returns the cards for which this organization wants to be admitted to another card. */
    public List<CardId> awaiting(CardId other) {
        return session.list(
                "SELECT card FROM remote_matches WHERE other = ? AND state IN ('WANTED', 'CONFIRMED')",
                row -> new CardId(row.getString(1)),
                other.value());
    }

    /** Returns a page of the undecided matches, in the order of {@link DuplicateCandidateTable#page}. */
    public List<Pair> undecided(Optional<Pair> after, int limit) {
        return session
                .list(
                        SELECT + "WHERE (card, other) > (?, ?) AND state = 'UNDECIDED' ORDER BY card, other LIMIT ?",
                        RemoteMatchTable::row,
                        after.map(pair -> pair.card().value()).orElse(""),
                        after.map(pair -> pair.other().value()).orElse(""),
                        limit)
                .stream()
                .map(row -> new Pair(row.card(), row.other(), row.match().score()))
                .toList();
    }

    public void put(Row row) {
        session.update(
                "INSERT INTO remote_matches (card, other, state, certain, percent, evidence) VALUES (?, ?, ?, ?, ?, ?)"
                        + " ON CONFLICT (card, other) DO UPDATE SET state = excluded.state,"
                        + " certain = excluded.certain, percent = excluded.percent, evidence = excluded.evidence",
                row.card().value(),
                row.other().value(),
                row.state().name(),
                row.match().certain() ? 1 : 0,
                (int) Math.round(row.match().score() * PERCENT),
                row.match().evidence().stream().map(MatchScoreFactor::name).collect(Collectors.joining(" ")));
    }

    /** Removes a match, unless its state has changed since it was read. */
    public void remove(Row row) {
        session.update(
                "DELETE FROM remote_matches WHERE card = ? AND other = ? AND state = ?",
                row.card().value(),
                row.other().value(),
                row.state().name());
    }

    /** Forgets that a card was found, but not that a person has ruled it out. */
    public void removeFound(CardId other) {
        session.update("DELETE FROM remote_matches WHERE other = ? AND state <> 'DIFFERENT'", other.value());
    }

    /** Removes all matches that involve a card. */
    public void removeCard(CardId card) {
        session.update("DELETE FROM remote_matches WHERE card = ?", card.value());
        session.update("DELETE FROM remote_matches WHERE other = ?", card.value());
    }

    private static Row row(ResultSet row) throws SQLException {
        List<MatchScoreFactor> evidence = Stream.of(row.getString(6).split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(MatchScoreFactor::valueOf)
                .toList();
        return new Row(
                new CardId(row.getString(1)),
                new RemoteMatch(new CardId(row.getString(2)), row.getInt(4) == 1, row.getInt(5) / PERCENT, evidence),
                State.valueOf(row.getString(3)));
    }
}

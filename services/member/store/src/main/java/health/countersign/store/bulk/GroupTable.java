package health.countersign.store.bulk;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Stores the organization's own Groups of patients beside the audit log, where a rebuild does not delete them. */
public record GroupTable(SqlSession session) {
    private static final String SELECT = "SELECT id, version, changed, body FROM patient_groups ";

    /**
     * A Group without its members.
     *
     * @param version counts the writes from 1
     * @param changed the time of the last write, in epoch milliseconds
     * @param body the JSON of the resource
     */
    public record Group(String id, long version, long changed, String body) {
        private static Group row(ResultSet row) throws SQLException {
            return new Group(row.getString(1), row.getLong(2), row.getLong(3), row.getString(4));
        }
    }

    /**
     * A member of a Group.
     *
     * @param body the JSON of one element of {@code Group.member}
     */
    public record Member(CardId card, String body) {}

    /** A member, with the time in epoch milliseconds since which the Group has listed it unchanged. */
    public record Membership(Member member, long added) {}

    public Optional<Group> find(String id) {
        return session.one(SELECT + "WHERE id = ?", Group::row, id);
    }

    /** Returns all Groups in the order of their ids. */
    public List<Group> all() {
        return session.list(SELECT + "ORDER BY id", Group::row);
    }

    public long count() {
        return session.one("SELECT count(*) FROM patient_groups", row -> row.getLong(1))
                .orElseThrow();
    }

    /** Returns the members in the order in which they were written. */
    public List<Membership> members(String id) {
        return session.list(
                "SELECT card, body, added FROM patient_group_members WHERE group_id = ? ORDER BY place",
                row -> new Membership(new Member(new CardId(row.getString(1)), row.getString(2)), row.getLong(3)),
                id);
    }

    /** Returns the ids of the Groups that list a card's patient. */
    List<String> idsWithMember(CardId card) {
        return session.list(
                "SELECT group_id FROM patient_group_members WHERE card = ?", row -> row.getString(1), card.value());
    }

    /** Creates or replaces a Group, and returns it as stored. */
    public Group put(String id, String body, List<Member> members) {
        Map<Member, Long> added =
                members(id).stream().collect(Collectors.toMap(Membership::member, Membership::added, Math::min));
        write(id, find(id).map(Group::version).orElse(0L) + 1, body);
        Group stored = find(id).orElseThrow();
        session.update("DELETE FROM patient_group_members WHERE group_id = ?", id);
        session.updateEach(
                "INSERT INTO patient_group_members (group_id, place, card, added, body) VALUES (?, ?, ?, ?, ?)",
                IntStream.range(0, members.size())
                        .mapToObj(place -> {
                            Member member = members.get(place);
                            long since = added.getOrDefault(member, stored.changed());
                            return new Object[] {id, place, member.card().value(), since, member.body()};
                        })
                        .toList());
        return stored;
    }

    public void delete(String id) {
        session.update("DELETE FROM patient_group_members WHERE group_id = ?", id);
        session.update("DELETE FROM patient_groups WHERE id = ?", id);
    }

    /** Removes a card's patient from all Groups. Each of those Groups gets a new version. */
    public void removeCard(CardId card) {
        session.list(
                        SELECT + "WHERE id IN (SELECT group_id FROM patient_group_members WHERE card = ?)",
                        Group::row,
                        card.value())
                .forEach(group -> write(group.id(), group.version() + 1, group.body()));
        session.update("DELETE FROM patient_group_members WHERE card = ?", card.value());
    }

    /** Writes a Group's row. The database sets the time, because exports compare it with other times of that clock. */
    private void write(String id, long version, String body) {
        session.update(
                "INSERT INTO patient_groups (id, version, body) VALUES (?, ?, ?) ON CONFLICT (id)"
                        + " DO UPDATE SET version = excluded.version, changed = excluded.changed, body = excluded.body",
                id,
                version,
                body);
    }
}

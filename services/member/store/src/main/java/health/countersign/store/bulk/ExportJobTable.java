package health.countersign.store.bulk;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Stores Bulk Data export jobs and their cards, so that every replica of a service can serve every job. */
public record ExportJobTable(SqlSession session) {
    /**
     * A card of a job.
     *
     * @param since the earliest arrival time of the resources to export, in epoch milliseconds
     * @param warnings an OperationOutcome about the gaps in the card's data, as JSON
     * @param audited whether the audit log already records that the job read the card
     */
    public record ExportedCard(CardId card, long since, Optional<String> warnings, boolean audited) {}

    /** Stores a job that starts now. */
    public void add(String id, ExportJob.KickOff kickOff) {
        session.update(
                "INSERT INTO export_jobs (id, subject, request, types, purpose, warnings) VALUES (?, ?, ?, ?, ?, ?)",
                id,
                kickOff.subject(),
                kickOff.request(),
                String.join(",", kickOff.types()),
                kickOff.purpose().orElse(null),
                kickOff.warnings().orElse(null));
    }

    public Optional<ExportJob> find(String id) {
        return session.one(
                "SELECT subject, request, types, purpose, warnings, started, plan FROM export_jobs WHERE id = ?",
                row -> new ExportJob(
                        id,
                        new ExportJob.KickOff(
                                row.getString(1),
                                row.getString(2),
                                List.of(row.getString(3).split(",", -1)),
                                Optional.ofNullable(row.getString(4)),
                                Optional.ofNullable(row.getString(5))),
                        row.getLong(6),
                        Optional.ofNullable(row.getString(7))),
                id);
    }

    public boolean exists(String id) {
        return session.exists("SELECT 1 FROM export_jobs WHERE id = ?", id);
    }

    /** Returns the number of jobs of one client. */
    public long count(String subject) {
        return session.one("SELECT count(*) FROM export_jobs WHERE subject = ?", row -> row.getLong(1), subject)
                .orElseThrow();
    }

    /** Stores a job's plan, unless another replica has already stored one. */
    public void complete(String id, String plan) {
        session.update("UPDATE export_jobs SET plan = ? WHERE id = ? AND plan IS NULL", plan, id);
    }

    public void delete(String id) {
        session.update("DELETE FROM export_cards WHERE job = ?", id);
        session.update("DELETE FROM export_jobs WHERE id = ?", id);
    }

    /** Deletes the jobs that started before a time in epoch milliseconds. */
    public void deleteBefore(long time) {
        session.list("SELECT id FROM export_jobs WHERE started < ?", row -> row.getString(1), time)
                .forEach(this::delete);
    }

    /** Adds cards to a job. A card that the job already has stays unchanged. */
    public void addCards(String id, List<ExportedCard> cards) {
        session.updateEach(
                "INSERT INTO export_cards (job, card, since, warnings) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                cards.stream()
                        .map(each -> new Object[] {
                            id,
                            each.card().value(),
                            each.since(),
                            each.warnings().orElse(null)
                        })
                        .toList());
    }

    /** Returns up to {@code limit} cards of a job in the order of their ids, starting after the id {@code after}. */
    public List<ExportedCard> cards(String id, String after, int limit) {
        return session.list(
                "SELECT card, since, warnings, audited FROM export_cards WHERE job = ? AND card > ?"
                        + " ORDER BY card LIMIT ?",
                row -> new ExportedCard(
                        new CardId(row.getString(1)),
                        row.getLong(2),
                        Optional.ofNullable(row.getString(3)),
                        row.getInt(4) == 1),
                id,
                after,
                limit);
    }

    /** Marks cards of a job as audited, and returns those that did not have the mark before. */
    public List<CardId> markAudited(String id, Collection<CardId> cards) {
        List<CardId> unmarked = cards.stream()
                .filter(card -> !session.exists(
                        "SELECT 1 FROM export_cards WHERE job = ? AND card = ? AND audited = 1", id, card.value()))
                .toList();
        session.updateEach(
                "UPDATE export_cards SET audited = 1 WHERE job = ? AND card = ?",
                unmarked.stream().map(card -> new Object[] {id, card.value()}).toList());
        return unmarked;
    }

    /** Removes a card from all jobs. */
    public void removeCard(CardId card) {
        session.update("DELETE FROM export_cards WHERE job IN (SELECT id FROM export_jobs) AND card = ?", card.value());
    }
}

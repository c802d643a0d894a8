package health.countersign.store;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ErasureReceipt;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.store.engine.SqlSession;
import java.util.List;

/**
 * Stores which sections were erased, and the erasure receipts (signed confirmations that an organization deleted its
 * copy).
 */
public record ErasureTable(SqlSession session) {

    /** The latest erasure of a section. */
    public record LatestErasure(Section section, ChangeId change, boolean wholeCard) {

        /**
         * Returns whether this erasure applies to the given change in the erased section. An erasure of the whole card
         * applies to every change. An erasure of one section spares the changes that were made after it. Those later
         * changes list the erasure as a dependency in their headers.
         */
        boolean covers(Header header) {
            return wholeCard || !header.dependencies().contains(change);
        }
    }

    /** An erasure for which this organization must send a receipt (a signed confirmation that it deleted its copy). */
    public record PendingReceipt(ChangeId change, CardId card) {}

    public void add(Proposal erasure) {
        Header header = erasure.header();
        header.erases()
                .forEach(section -> session.update(
                        "INSERT INTO erased_sections (card, section, change_id, whole) VALUES (?, ?, ?, ?)"
                                + " ON CONFLICT (card, section) DO UPDATE SET change_id = excluded.change_id,"
                                + " whole = excluded.whole WHERE erased_sections.whole = 0",
                        header.card().value(),
                        section.wire(),
                        erasure.id().hex(),
                        header.erasure().orElseThrow().wholeCard() ? 1 : 0));
    }

    public List<LatestErasure> of(CardId card) {
        return session.listRepeated(
                "SELECT section, change_id, whole FROM erased_sections WHERE card = ? ORDER BY section",
                row -> new LatestErasure(
                        Section.of(row.getString(1)), new ChangeId(row.getString(2)), row.getInt(3) == 1),
                card.value());
    }

    /** Returns whether a section of the card, or this organization's copy of it, has ever been erased. */
    public boolean affects(CardId card) {
        return session.oneRepeated(
                        "SELECT 1 FROM erased_sections WHERE card = ?"
                                + " UNION ALL SELECT 1 FROM erased_copy_states WHERE card = ?",
                        row -> true,
                        card.value(),
                        card.value())
                .isPresent();
    }

    /**
     * Returns whether any recorded erasure applies to the content of the change with this header. The change does not
     * have to be stored yet.
     */
    public boolean cover(Header header) {
        return cover(header, header.section());
    }

    /**
     * Returns whether an erasure of the given section also applies to the change with this header. The change may
     * belong to a different section and still hold data of the erased one. For example, a change that shares a card
     * with more organizations carries the keys of other sections.
     */
    public boolean cover(Header header, Section section) {
        return affects(header.card())
                && of(header.card()).stream().anyMatch(latest -> latest.section() == section && latest.covers(header));
    }

    /**
     * Records that this organization must still send a signed confirmation that it carried out an erasure. At this
     * point the erased rows are deleted, but their bytes may remain until the database files are rewritten.
     */
    public void addPendingReceipt(Proposal erasure) {
        session.update(
                "INSERT INTO erasures (change_id, card) VALUES (?, ?) ON CONFLICT DO NOTHING",
                erasure.id().hex(),
                erasure.header().card().value());
    }

    public List<PendingReceipt> unscrubbed() {
        return selectReceipts("WHERE scrubbed = 0");
    }

    public void markScrubbed(PendingReceipt pending) {
        session.update(
                "UPDATE erasures SET scrubbed = 1 WHERE change_id = ?",
                pending.change().hex());
    }

    /** Returns the erasures whose data has been completely removed from this store. */
    public List<PendingReceipt> completed() {
        return selectReceipts("WHERE scrubbed = 1");
    }

    /**
     * Returns the completed erasures whose receipt (this organization's signed confirmation) has not appeared in Kafka
     * yet.
     */
    public List<PendingReceipt> unconfirmed(OrganizationId self) {
        return selectReceipts(
                "e WHERE scrubbed = 1 AND NOT EXISTS"
                        + " (SELECT 1 FROM erasure_receipts r WHERE r.change_id = e.change_id AND r.organization = ?)",
                self.value());
    }

    private List<PendingReceipt> selectReceipts(String clause, Object... arguments) {
        return session.list(
                "SELECT change_id, card FROM erasures " + clause,
                row -> new PendingReceipt(new ChangeId(row.getString(1)), new CardId(row.getString(2))),
                arguments);
    }

    public void add(ErasureReceipt receipt) {
        session.update(
                "INSERT INTO erasure_receipts (change_id, organization, signature) VALUES (?, ?, ?)"
                        + " ON CONFLICT DO NOTHING",
                receipt.change().hex(),
                receipt.organization().value(),
                receipt.signature().base64());
    }

    public List<ErasureReceipt> receipts(ChangeId change) {
        return session.list(
                "SELECT organization, signature FROM erasure_receipts WHERE change_id = ? ORDER BY organization",
                row -> new ErasureReceipt(
                        change, new OrganizationId(row.getString(1)), new Signature(row.getString(2))),
                change.hex());
    }
}

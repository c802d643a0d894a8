package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the cards that have been created on the ledger, and their parties. */
public record CardTable(SqlSession session) {
    /** The SQL pattern that matches the ids of the cards that hold checks. */
    public static final String CHECKS = CardId.CHECK_PREFIX + "____-8%";

    /** Returns the parties of a card, or empty if the card has not been created on the ledger. */
    public Optional<Parties> parties(CardId card) {
        return session.oneRepeated(
                "SELECT parties FROM cards WHERE card = ?",
                row -> JsonColumnCodec.parties(row.getBytes(1)),
                card.value());
    }

    /**
     * Returns the parties of a card. If the card is not on the ledger yet, the parties are taken from the pending
     * proposal to create the card.
     */
    public Optional<Parties> expectedParties(CardId card) {
        return parties(card)
                .or(() ->
                        openingProposal(card).map(proposal -> proposal.header().parties()));
    }

    /** Returns the first undecided proposal that would create the card. */
    private Optional<StoredProposal> openingProposal(CardId card) {
        return new TouchVersionTable(session)
                .latest(card, TouchKey.structural(card, TouchKey.CARD))
                .flatMap(new ProposalTable(session)::find);
    }

    /** Returns the organization that created a card. */
    public Optional<OrganizationId> opener(CardId card) {
        return session.one(
                        "SELECT c.change_id, p.author FROM cards c LEFT JOIN proposals p ON p.change_id = c.change_id"
                                + " WHERE c.card = ?",
                        row -> Map.entry(new ChangeId(row.getString(1)), Optional.ofNullable(row.getString(2))),
                        card.value())
                // Only the ledger has the opening of a card that was never shared with this organization.
                .flatMap(opening -> opening.getValue()
                        .map(OrganizationId::new)
                        .or(() -> new CommittedChangeTable(session)
                                .find(opening.getKey())
                                .map(change -> change.evidence().header().author())));
    }

    public void open(Proposal opening) {
        session.queueUpdate(
                "INSERT INTO cards (card, change_id, parties) VALUES (?, ?, ?)",
                opening.header().card().value(),
                opening.id().hex(),
                JsonColumnCodec.bytes(opening.header().parties()));
        if (opening.header().card().isDirectory()) {
            new SiteCardTable(session).addDirectory(opening.header().card());
        }
    }

    /** Replaces the parties of a card. */
    public void handOver(CardId card, Parties parties) {
        session.queueUpdate(
                "UPDATE cards SET parties = ? WHERE card = ?", JsonColumnCodec.bytes(parties), card.value());
    }

    /** Returns a page of the cards on the ledger, without checks, in id order and starting after the given card. */
    public List<CardId> page(Optional<CardId> after, int limit) {
        return session.list(
                "SELECT card FROM cards WHERE card NOT LIKE ? AND card > ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                CHECKS,
                after.map(CardId::value).orElse(""),
                limit);
    }

    /** The number of cards that have the given parties. */
    public record PartyCount(Parties parties, long cards) {}

    public List<PartyCount> countByParties() {
        return session.list(
                "SELECT parties, COUNT(*) FROM cards WHERE card NOT LIKE ? GROUP BY parties ORDER BY parties",
                row -> new PartyCount(JsonColumnCodec.parties(row.getBytes(1)), row.getLong(2)),
                CHECKS);
    }

    /** Returns the first {@code limit} cards with the given parties, in id order. */
    public List<CardId> cards(Parties parties, int limit) {
        return session.list(
                "SELECT card FROM cards WHERE card NOT LIKE ? AND parties = ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                CHECKS,
                JsonColumnCodec.bytes(parties),
                limit);
    }
}

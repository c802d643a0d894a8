package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.CommittedChangeTable.TransactionRef;
import health.countersign.store.proposal.ProposalTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the data that a client needs to verify a card. The data consists of the card's committed changes, their
 * positions on the ledger, and the content that the caller may read. Each change's content is given as the
 * salted leaves of a Merkle tree, in the same form as in a pack (a file for offline verification). A verifier can
 * recompute the content hash from the leaves and compare it with the hash in the change's signed header.
 */
public record CardProofBuilder(LocalMember self, SqlSession session, ResourceAccessPolicy access) {
    private static final int MAX_PAGE_SIZE = 1_000;
    /**
     * The size limit for the content on one page of changes, in bytes. A page ends after the first change that takes it
     * over this limit.
     */
    private static final long MAX_BYTES = 2_000_000;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /**
     * A page of a card's changes.
     *
     * @param more whether further changes follow
     */
    public record Page(List<DisclosedChange> changes, boolean more) {
        /** Returns the ids of the ledger transactions that contain these changes, in order. */
        public List<String> transactions() {
            return changes.stream()
                    .map(opened -> opened.place().transaction())
                    .distinct()
                    .toList();
        }
    }

    /**
     * A change with the content that is needed to verify it.
     *
     * @param leaves the content as Merkle tree leaves, or empty unless the caller may read all of it. Each leaf
     *     is a salt and a value. A resource has one leaf for its whole content and six for selected fields.
     * @param maskedLeaves the leaves if the caller may read only some of the entries, and otherwise empty. A leaf of
     *     another entry consists only of its hash.
     */
    public record DisclosedChange(TransactionRef place, ArrayNode leaves, ArrayNode maskedLeaves) {
        public ObjectNode tree() {
            ObjectNode tree = JSON.objectNode()
                    .put("change", place.change().hex())
                    .put("transaction", place.transaction())
                    .set("leaves", leaves);
            return maskedLeaves.isEmpty() ? tree : tree.set("maskedLeaves", maskedLeaves);
        }

        /** Returns whether at least one entry is disclosed. */
        public boolean hasContent() {
            return !leaves.isEmpty() || maskedLeaves.valueStream().anyMatch(leaf -> leaf.size() > 1);
        }

        private long length() {
            return Stream.concat(leaves.valueStream(), maskedLeaves.valueStream())
                    .mapToLong(leaf -> leaf.path(1).asText().length())
                    .sum();
        }
    }

    /** Returns a page of a card's changes in ledger order, from the start or after the given change. */
    public Page page(CardId card, Optional<ChangeId> after) {
        requireVisible(card);
        CardJsonRenderer.reportSize(access, card);
        List<TransactionRef> refs = new CommittedChangeTable(session)
                .transactionRefs(card, after.map(change -> committed(card, change)), MAX_PAGE_SIZE);
        List<DisclosedChange> page = new ArrayList<>();
        long length = 0;
        while (page.size() < refs.size() && length < MAX_BYTES) {
            DisclosedChange opened = disclose(refs.get(page.size()));
            page.add(opened);
            length += opened.length();
        }
        return new Page(page, page.size() < refs.size() || page.size() == MAX_PAGE_SIZE);
    }

    /** Returns a result page that holds the proof for just one change of a card. */
    public Page single(CardId card, ChangeId change) {
        requireVisible(card);
        CommittedChange committed = committed(card, change);
        return new Page(
                List.of(disclose(new TransactionRef(change, committed.position().transaction()))), false);
    }

    /**
     * Returns a page of the ledger transaction ids in the card's lane. The page starts after the given id, or else with
     * the lane's first transaction.
     */
    public List<String> lane(CardId card, Optional<String> after) {
        requireVisible(card);
        int lane = self.lane(card);
        String genesis = self.consortium().lanes().get(lane);
        List<String> transactions = new ArrayList<>(
                new CommittedChangeTable(session).transactionsAfter(lane, after.orElse(genesis), MAX_PAGE_SIZE));
        if (after.isEmpty()) {
            transactions.add(0, genesis);
        }
        return transactions;
    }

    private void requireVisible(CardId card) {
        if (self.visibleParties(session, card).isEmpty()) {
            throw Problems.notFound();
        }
    }

    private CommittedChange committed(CardId card, ChangeId change) {
        return new CommittedChangeTable(session)
                .find(change)
                .filter(found -> found.evidence().header().card().equals(card))
                .orElseThrow(Problems::notFound);
    }

    private DisclosedChange disclose(TransactionRef place) {
        return new ProposalTable(session)
                .find(place.change())
                .flatMap(proposal -> new ChangeContentDecryptor(self, session)
                        .read(proposal.header(), proposal.ciphertext())
                        .merkleTree()
                        .flatMap(tree -> disclose(place, proposal.header(), tree)))
                .orElseGet(() -> new DisclosedChange(place, JSON.arrayNode(), JSON.arrayNode()));
    }

    /**
     * Returns the leaves of a change, or empty if the caller's own limits hide all of its entries. A caller without
     * limits gets the hashes of a change that is entirely masked, to check that restricted changes account for them.
     */
    private Optional<DisclosedChange> disclose(TransactionRef place, Header header, ContentMerkleTree tree) {
        List<List<String>> disclosed = tree.disclose(entry -> !access.allows(AuthoredEntry.of(header, entry)));
        long masked = disclosed.stream().filter(leaf -> leaf.size() == 1).count();
        if (masked == disclosed.size() && !access.allowsAll(SmartScope.ANY, header.card())) {
            return Optional.empty();
        }
        ArrayNode leaves = JSON.arrayNode();
        disclosed.forEach(leaf -> leaf.forEach(leaves.addArray()::add));
        return Optional.of(
                masked == 0
                        ? new DisclosedChange(place, leaves, JSON.arrayNode())
                        : new DisclosedChange(place, JSON.arrayNode(), leaves));
    }
}

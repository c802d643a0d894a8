package health.countersign.app.proof;

import health.countersign.app.verify.BlockScanner;
import health.countersign.app.verify.BlockScanner.Range;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerUnavailable;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.InclusionProofBuilder;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import health.countersign.ledger.tendermint.TransactionProof;
import health.countersign.store.content.AttachmentReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;

/**
 * Exports ledger transactions and card data into a pack, with proofs that the transactions are on the ledger. All
 * methods block. A few hundred ledger blocks are held in memory at a time.
 */
public final class PackExporter {
    private static final int BLOCKS_PER_CHUNK = 256;

    private final PackWriter pack;
    private Optional<TendermintRpcClient> proofs = Optional.empty();

    public PackExporter(PackWriter pack) {
        this.pack = pack;
    }

    /**
     * Turns on inclusion proofs, which show that a transaction is in a signed ledger block. For every transaction that
     * is added after this call, a proof is fetched from the given node.
     */
    public void enableProofs(TendermintRpcClient node) throws IOException {
        pack.openProofs();
        proofs = Optional.of(node);
    }

    /**
     * Adds a card to the pack, including the content of the given changes and the attachments of those changes.
     *
     * @param fetch writes the bytes of an attachment into a file, or returns false if the service withholds them
     * @return the number of attachments that the pack omits
     */
    public int addCard(CardId card, List<DisclosedContent> contents, BiPredicate<AttachmentReference, Path> fetch)
            throws IOException {
        pack.open(card);
        Set<Digest> omitted = new HashSet<>();
        for (DisclosedContent content : contents) {
            pack.add(card, content);
            for (AttachmentReference attachment : content.attachments()) {
                if (pack.addAttachment(card, attachment.plain(), file -> fetch.test(attachment, file))) {
                    omitted.remove(attachment.plain());
                } else {
                    omitted.add(attachment.plain());
                }
            }
        }
        return omitted.size();
    }

    /**
     * Adds all transactions of the lanes.
     *
     * @param lanes the ids of the lanes' genesis transactions
     * @param blocksRead receives the number of blocks read so far
     * @return the number of transactions added
     */
    public long addLanes(List<String> lanes, Ledger ledger, Range range, LongConsumer blocksRead) throws IOException {
        BlockScanner scanner = new BlockScanner(ledger);
        long written = 0;
        for (long from = range.first(); from <= range.last(); from += BLOCKS_PER_CHUNK) {
            Range part = new Range(from, Math.min(range.last(), from + BLOCKS_PER_CHUNK - 1));
            List<Ledger.Block> read = new ArrayList<>();
            long before = from - range.first();
            scanner.blocks(part, read::add, done -> blocksRead.accept(before + done))
                    .await();
            for (Ledger.Block block : read) {
                written += addBlock(lanes, block);
            }
        }
        return written;
    }

    private long addBlock(List<String> lanes, Ledger.Block block) throws IOException {
        List<Transaction> ours = block.transactions().stream()
                .filter(tx -> lanes.contains(tx.assetId()))
                .toList();
        for (Transaction tx : ours) {
            pack.add(lanes.indexOf(tx.assetId()), tx);
        }
        if (proofs.isPresent() && !ours.isEmpty()) {
            InclusionProofBuilder committed = proofs.get().block(block.height()).await();
            pack.add(committed.proof());
            for (Transaction tx : ours) {
                TransactionProof proof = committed
                        .proof(tx)
                        .orElseThrow(() -> new LedgerUnavailable(
                                ("Tendermint block %d is missing a transaction that the ledger API lists"
                                                + " in that block")
                                        .formatted(block.height()),
                                null));
                pack.add(lanes.indexOf(tx.assetId()), proof);
            }
        }
        return ours.size();
    }
}

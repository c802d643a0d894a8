package health.countersign.embedded.ledger;

import health.countersign.embedded.ledger.RocksDbTables.Table;
import health.countersign.ledger.Operation;
import health.countersign.ledger.Output;
import health.countersign.ledger.OutputReference;
import health.countersign.ledger.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The ledger's two lookup indexes.
 *
 * <ul>
 *   <li>The {@code chains} table finds transactions by asset. It maps {@code (asset, ledger position)} to an operation
 *       and a transaction id.
 *   <li>The {@code owners} table finds outputs by owner. It maps {@code (public key, ledger position, output index)} to
 *       a transaction id.
 * </ul>
 */
record StoreIndexes(RocksDbTables files) {

    void put(WriteBatch batch, Transaction tx, TransactionPosition position) {
        byte[] id = RocksDbKeyEncoder.id(tx.id());
        byte[] link = ByteBuffer.allocate(1 + id.length)
                .put(letter(tx.operation()))
                .put(id)
                .array();
        files.put(batch, Table.CHAINS, RocksDbKeyEncoder.ofAsset(tx.assetId(), position), link);
        int number = 0;
        for (Output output : tx.outputs()) {
            for (String owner : output.publicKeys()) {
                files.put(batch, Table.OWNERS, RocksDbKeyEncoder.ofOwner(owner, position, number), id);
            }
            number++;
        }
    }

    /** Returns the ids of an asset's transactions in chain order, optionally filtered by operation. */
    List<String> chain(String assetId, Optional<Operation> operation) {
        return files.withIterator(Table.CHAINS, links -> {
            List<String> chain = new ArrayList<>();
            byte[] prefix = RocksDbKeyEncoder.id(assetId);
            for (links.seek(prefix); hasPrefix(prefix, links); links.next()) {
                if (matches(links.value(), operation)) {
                    chain.add(RocksDbKeyEncoder.id(links.value(), 1));
                }
            }
            return chain;
        });
    }

    /** Returns the id of an asset's last transaction, optionally filtered by operation. */
    Optional<String> head(String assetId, Optional<Operation> operation) {
        return files.withIterator(Table.CHAINS, links -> {
            byte[] prefix = RocksDbKeyEncoder.id(assetId);
            links.seekForPrev(RocksDbKeyEncoder.ofAsset(assetId, TransactionPosition.LAST));
            while (hasPrefix(prefix, links) && !matches(links.value(), operation)) {
                links.prev();
            }
            return hasPrefix(prefix, links) ? Optional.of(RocksDbKeyEncoder.id(links.value(), 1)) : Optional.empty();
        });
    }

    /** Returns the ids of all assets in creation order. */
    List<String> assets() {
        return files.withIterator(Table.CHAINS, links -> {
            SortedMap<TransactionPosition, String> assets = new TreeMap<>();
            links.seekToFirst();
            while (links.isValid()) {
                String id = RocksDbKeyEncoder.id(links.key(), 0);
                assets.put(TransactionPosition.from(links.key(), RocksDbKeyEncoder.ID_BYTES), id);
                links.seek(RocksDbKeyEncoder.ofAsset(id, TransactionPosition.LAST));
            }
            return List.copyOf(assets.values());
        });
    }

    /** Returns all transaction outputs that list the public key as an owner, in ledger order. */
    List<OutputReference> outputs(String publicKey) {
        return files.withIterator(Table.OWNERS, owned -> {
            List<OutputReference> outputs = new ArrayList<>();
            byte[] prefix = RocksDbKeyEncoder.owner(publicKey);
            for (owned.seek(prefix); hasPrefix(prefix, owned); owned.next()) {
                int number = ByteBuffer.wrap(owned.key()).getInt(prefix.length + TransactionPosition.BYTES);
                outputs.add(new OutputReference(RocksDbKeyEncoder.id(owned.value(), 0), number));
            }
            return outputs;
        });
    }

    private static boolean hasPrefix(byte[] prefix, RocksIterator iterator) {
        return iterator.isValid() && RocksDbKeyEncoder.startsWith(iterator.key(), prefix);
    }

    private static boolean matches(byte[] link, Optional<Operation> operation) {
        return operation.isEmpty() || letter(operation.get()) == link[0];
    }

    private static byte letter(Operation operation) {
        return (byte) operation.name().charAt(0);
    }
}

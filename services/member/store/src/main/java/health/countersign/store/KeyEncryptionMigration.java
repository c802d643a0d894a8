package health.countersign.store;

import health.countersign.domain.Bytes;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.KeyColumn;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import health.countersign.store.engine.StoreMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Encrypts the keys that were stored without a data key, or restored from a backup. Each step can be repeated. */
record KeyEncryptionMigration(SqlSession session) {
    private static final String UNSCRUBBED = "plain keys unscrubbed";
    private static final int PAGE_SIZE = 1_000;

    private record PlainKey(List<String> primaryKey, Bytes key) {}

    /** Binds the database to the session's data key, and returns whether there is one. Fails if it needs another. */
    boolean begin() {
        StoreMetadata meta = new StoreMetadata(session);
        Optional<String> required = meta.get(KeyCipher.METADATA_NAME);
        Optional<String> given = session.keyCipher().dataKeyId();
        if (required.isPresent() && !required.equals(given)) {
            throw new StoreException(
                    "the keys in the read model are encrypted, but the key directory lacks the matching database.key;"
                            + " put that file back, or restore a backup",
                    null);
        }
        if (required.isEmpty() && given.isPresent()) {
            meta.put(KeyCipher.METADATA_NAME, given.get());
            meta.put(UNSCRUBBED, true);
        }
        return given.isPresent();
    }

    /** Encrypts one page of plain keys after the given primary key. Returns the last primary key, if there is one. */
    Optional<List<String>> encryptPage(KeyColumn column, List<String> after) {
        String names = String.join(", ", column.primaryKey());
        String values = String.join(", ", Collections.nCopies(after.size(), "?"));
        List<PlainKey> page = session.list(
                "SELECT * FROM %s WHERE (%s) > (%s) AND length(%s) <> %s ORDER BY %s LIMIT %s"
                        .formatted(
                                column.table(),
                                names,
                                values,
                                column.column(),
                                KeyCipher.ENCRYPTED_BYTES,
                                names,
                                PAGE_SIZE),
                row -> new PlainKey(List.of(column.primaryKeyOf(row)), Bytes.of(row.getBytes(column.column()))),
                after.toArray());
        if (page.isEmpty()) {
            return Optional.empty();
        }
        session.updateEach(
                "UPDATE %s SET %s = ? WHERE (%s) = (%s)".formatted(column.table(), column.column(), names, values),
                page.stream().map(plain -> arguments(column, plain)).toList());
        new StoreMetadata(session).put(UNSCRUBBED, true);
        return Optional.of(page.get(page.size() - 1).primaryKey());
    }

    private Object[] arguments(KeyColumn column, PlainKey plain) {
        List<Object> arguments = new ArrayList<>(plain.primaryKey());
        arguments.add(
                0,
                session.keyCipher()
                        .encrypt(column, plain.key(), plain.primaryKey().toArray(String[]::new)));
        return arguments.toArray();
    }

    /** Returns whether the database files can still contain the plain values. */
    boolean needsScrub() {
        return new StoreMetadata(session).get(UNSCRUBBED).isPresent();
    }

    void markScrubbed() {
        new StoreMetadata(session).remove(UNSCRUBBED);
    }
}

package health.countersign.store.engine;

import health.countersign.domain.Bytes;
import health.countersign.domain.KeyId;
import health.countersign.platform.AesGcm;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Encrypts the values of a {@link KeyColumn} with AES-256-GCM, if the organization has a data key. The column and the
 * row's primary key are the associated data, so a value cannot be moved. Thread-safe.
 */
public final class KeyCipher {
    /** The cipher of an organization without a data key, which stores keys as they are. */
    public static final KeyCipher NONE = new KeyCipher(Optional.empty());

    /** The length of a nonce, a key of 32 bytes and a tag. The length distinguishes encrypted keys from plain ones. */
    public static final int ENCRYPTED_BYTES = 60;

    /** The name under which {@link StoreMetadata} records the {@link #dataKeyId} of a database with encrypted keys. */
    public static final String METADATA_NAME = "data key";

    private final Optional<AesGcm> cipher;
    private final Optional<String> dataKeyId;

    /** Creates a cipher from the 32 bytes of the data key, if there is one. */
    public KeyCipher(Optional<Bytes> dataKey) {
        this.cipher = dataKey.map(key -> new AesGcm(key.array()));
        this.dataKeyId = dataKey.map(key -> KeyId.of(key.array()).hex());
    }

    /** Returns a hash that identifies the data key, or empty if there is no data key. */
    public Optional<String> dataKeyId() {
        return dataKeyId;
    }

    /** Returns the value to store for a key. */
    public byte[] encrypt(KeyColumn column, Bytes key, String... primaryKey) {
        return cipher.map(aes -> aes.encrypt(key.array(), context(column, primaryKey)))
                .orElseGet(key::array);
    }

    /**
     * Returns the key in the current row, which must include the table's primary key.
     *
     * @throws StoreException if the value is encrypted with another data key, or for another row
     */
    public Bytes decrypt(KeyColumn column, ResultSet row) throws SQLException {
        byte[] stored = row.getBytes(column.column());
        if (stored.length != ENCRYPTED_BYTES) {
            return Bytes.of(stored);
        }
        String context = context(column, column.primaryKeyOf(row));
        return cipher.flatMap(aes -> aes.decrypt(stored, context))
                .map(Bytes::of)
                .orElseThrow(() -> new StoreException(
                        "cannot decrypt a key in the table " + column.table() + ": the row is damaged, or this"
                                + " program was started without the matching database.key",
                        null));
    }

    private static String context(KeyColumn column, String... primaryKey) {
        return column.table() + "/" + column.column() + "/" + String.join("/", primaryKey);
    }
}

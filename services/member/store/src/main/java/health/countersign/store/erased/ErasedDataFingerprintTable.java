package health.countersign.store.erased;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Stores fingerprints of erased data. Each row holds an HMAC-SHA-256 of the data and identifies the card that held the
 * data. The HMAC key is random and never leaves this organization's database. Use an instance for only one database
 * transaction.
 */
final class ErasedDataFingerprintTable {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    private final SqlSession session;
    private final Mac mac;

    private ErasedDataFingerprintTable(SqlSession session, byte[] key) {
        this.session = session;
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not provide " + ALGORITHM, e);
        }
    }

    /** Opens the table, or returns empty if this database has never recorded an erasure. */
    static Optional<ErasedDataFingerprintTable> open(SqlSession session) {
        return session.oneCached("SELECT secret FROM tombstone_key", row -> row.getBytes(1))
                .map(key -> new ErasedDataFingerprintTable(session, key));
    }

    /**
     * Opens the table. If this is the first erasure, also generates the secret HMAC key with which the table hashes
     * erased data.
     */
    static ErasedDataFingerprintTable openOrCreate(SqlSession session) {
        return open(session).orElseGet(() -> {
            byte[] key = Bytes.random(KEY_BYTES).array();
            session.update("INSERT INTO tombstone_key (id, secret) VALUES (1, ?)", key);
            return new ErasedDataFingerprintTable(session, key);
        });
    }

    void add(CardId card, Collection<String> fingerprints) {
        session.updateEach(
                "INSERT INTO tombstones (hash, card) VALUES (?, ?) ON CONFLICT DO NOTHING",
                fingerprints.stream()
                        .map(fingerprint -> new Object[] {hash(fingerprint), card.value()})
                        .toList());
    }

    /**
     * Returns the cards from which data with any of these fingerprints was erased. A site gets only the cards that it
     * had, so that it cannot learn of another provider's patients.
     */
    Set<CardId> cardsWith(Collection<String> fingerprints) {
        return fingerprints.stream()
                .flatMap(fingerprint -> session
                        .list(
                                "SELECT card FROM tombstones WHERE hash = ?",
                                row -> new CardId(row.getString(1)),
                                hash(fingerprint))
                        .stream())
                .filter(card -> session.site().stream()
                        .allMatch(site -> contains(ErasedResourceFingerprints.heldBy(site, card))))
                .collect(Collectors.toSet());
    }

    boolean contains(String fingerprint) {
        return session.exists("SELECT 1 FROM tombstones WHERE hash = ?", hash(fingerprint));
    }

    private String hash(String fingerprint) {
        return HexFormat.of().formatHex(mac.doFinal(fingerprint.getBytes(StandardCharsets.UTF_8)));
    }
}

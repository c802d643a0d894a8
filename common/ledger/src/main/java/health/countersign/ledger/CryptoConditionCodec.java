package health.countersign.ledger;

import com.bigchaindb.cryptoconditions.CompoundCondition;
import com.bigchaindb.cryptoconditions.ConditionType;
import com.bigchaindb.cryptoconditions.types.Ed25519Sha256Condition;
import com.bigchaindb.cryptoconditions.types.Ed25519Sha256Fulfillment;
import com.bigchaindb.cryptoconditions.types.ThresholdSha256Condition;
import com.bigchaindb.cryptoconditions.types.ThresholdSha256Fulfillment;
import health.countersign.domain.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import net.i2p.crypto.eddsa.EdDSAPublicKey;
import net.i2p.crypto.eddsa.spec.EdDSANamedCurveTable;
import net.i2p.crypto.eddsa.spec.EdDSAPublicKeySpec;

/**
 * Encodes, decodes and hashes crypto-conditions (the ledger's multi-signature format) with the BigchainDB driver. This
 * class adds checks for canonical encoding and size. It allows only one call at a time, because all of the driver's
 * objects share a single message digest instance.
 */
final class CryptoConditionCodec {
    private static final Object LIBRARY_LOCK = new Object();
    private static final Signature BLANK_SIGNATURE = Signature.of(new byte[64]);
    private static final int MAX_TEXT_LENGTH = (Fulfillment.MAX_BYTES + 2) / 3 * 4;
    private static final SynchronizedLruCache<SpendingCondition, SpendingConditionSummary> FINGERPRINTS =
            new SynchronizedLruCache<>(1_024);
    private static final SynchronizedLruCache<String, EdDSAPublicKey> KEYS = new SynchronizedLruCache<>(1_024);

    private static final SynchronizedLruCache<String, Fulfillment> FULFILLMENTS = new SynchronizedLruCache<>(64);

    private static final SynchronizedLruCache<Fulfillment, SpendingConditionSummary> FULFILLED_CONDITIONS =
            new SynchronizedLruCache<>(64);

    private CryptoConditionCodec() {}

    static SpendingConditionSummary fingerprint(SpendingCondition condition) {
        return FINGERPRINTS.get(condition, missing -> {
            synchronized (LIBRARY_LOCK) {
                return fingerprint(toDriver(missing));
            }
        });
    }

    static SpendingConditionSummary fingerprint(Fulfillment fulfillment) {
        return FULFILLED_CONDITIONS.get(withoutSignatures(fulfillment), missing -> {
            synchronized (LIBRARY_LOCK) {
                return fingerprint(toDriver(missing).getCondition());
            }
        });
    }

    /** A condition depends only on who signed, so all transactions with the same signers share a cache entry. */
    private static Fulfillment withoutSignatures(Fulfillment fulfillment) {
        if (fulfillment instanceof Fulfillment.Signed signed) {
            return new Fulfillment.Signed(signed.publicKey(), BLANK_SIGNATURE);
        }
        Fulfillment.Threshold threshold = (Fulfillment.Threshold) fulfillment;
        return new Fulfillment.Threshold(
                threshold.fulfilled().stream()
                        .map(CryptoConditionCodec::withoutSignatures)
                        .toList(),
                threshold.others());
    }

    static String text(Fulfillment fulfillment) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(encode(fulfillment));
    }

    static Fulfillment read(String text) {
        return FULFILLMENTS.get(text, CryptoConditionCodec::parse);
    }

    private static Fulfillment parse(String text) {
        byte[] der = decode(text);
        try {
            Fulfillment fulfillment = FulfillmentDerParser.read(der);
            if (!Arrays.equals(encode(fulfillment), der)) {
                throw new MalformedFulfillmentException(
                        "the transaction's signature field ('fulfillment') is not in canonical DER encoding");
            }
            return fulfillment;
        } catch (IllegalArgumentException invalid) {
            throw new MalformedFulfillmentException(
                    "cannot decode the DER encoding of the transaction's signature field ('fulfillment')");
        }
    }

    private static byte[] encode(Fulfillment fulfillment) {
        synchronized (LIBRARY_LOCK) {
            return toDriver(fulfillment).getEncoded();
        }
    }

    private static byte[] decode(String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new MalformedFulfillmentException(
                    "the transaction's signature field ('fulfillment') exceeds the limit of %d bytes"
                            .formatted(Fulfillment.MAX_BYTES));
        }
        byte[] der;
        try {
            der = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            throw new MalformedFulfillmentException(
                    "the transaction's signature field ('fulfillment') is not valid base64url");
        }
        if (der.length > 0 && der[0] == 0) {
            throw new MalformedFulfillmentException(
                    "the transaction's signature field ('fulfillment') is not valid DER", true);
        }
        if (!Base64.getUrlEncoder().withoutPadding().encodeToString(der).equals(text)) {
            throw new MalformedFulfillmentException(
                    "the transaction's signature field ('fulfillment') is not in canonical base64url encoding");
        }
        return der;
    }

    private static com.bigchaindb.cryptoconditions.Condition toDriver(SpendingCondition condition) {
        if (condition instanceof SpendingCondition.Key key) {
            return new Ed25519Sha256Condition(key(key.publicKey()));
        }
        SpendingCondition.Threshold threshold = (SpendingCondition.Threshold) condition;
        return new ThresholdSha256Condition(
                threshold.threshold(),
                threshold.of().stream()
                        .map(CryptoConditionCodec::toDriver)
                        .toArray(com.bigchaindb.cryptoconditions.Condition[]::new));
    }

    private static com.bigchaindb.cryptoconditions.Fulfillment toDriver(Fulfillment fulfillment) {
        if (fulfillment instanceof Fulfillment.Signed signed) {
            return new Ed25519Sha256Fulfillment(
                    key(signed.publicKey()), signed.signature().bytes());
        }
        Fulfillment.Threshold threshold = (Fulfillment.Threshold) fulfillment;
        return new ThresholdSha256Fulfillment(
                threshold.others().stream()
                        .map(CryptoConditionCodec::toDriver)
                        .sorted((a, b) -> Arrays.compareUnsigned(a.getEncoded(), b.getEncoded()))
                        .toArray(com.bigchaindb.cryptoconditions.Condition[]::new),
                threshold.fulfilled().stream()
                        .map(CryptoConditionCodec::toDriver)
                        .sorted((a, b) -> Arrays.compareUnsigned(a.getEncoded(), b.getEncoded()))
                        .toArray(com.bigchaindb.cryptoconditions.Fulfillment[]::new));
    }

    private static com.bigchaindb.cryptoconditions.Condition toDriver(SpendingConditionSummary fingerprint) {
        byte[] hash = HexFormat.of().parseHex(fingerprint.hash());
        return fingerprint.threshold()
                ? new ThresholdSha256Condition(hash, fingerprint.cost(), EnumSet.of(ConditionType.ED25519_SHA256))
                : new Ed25519Sha256Condition(hash, fingerprint.cost());
    }

    private static EdDSAPublicKey key(String base58) {
        return KEYS.get(
                base58,
                missing -> new EdDSAPublicKey(new EdDSAPublicKeySpec(
                        Base58.decodeKey(missing), EdDSANamedCurveTable.getByName(EdDSANamedCurveTable.ED_25519))));
    }

    private static SpendingConditionSummary fingerprint(com.bigchaindb.cryptoconditions.Condition condition) {
        return new SpendingConditionSummary(
                condition instanceof CompoundCondition,
                HexFormat.of().formatHex(condition.getFingerprint()),
                condition.getCost());
    }
}

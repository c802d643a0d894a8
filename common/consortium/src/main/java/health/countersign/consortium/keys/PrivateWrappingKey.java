package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.KeyId;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.Wrap;
import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;

/**
 * An organization's private X25519 key. It decrypts wraps, which are section keys or index keys that were encrypted for
 * this organization.
 */
public final class PrivateWrappingKey {

    private final PublicKey publicKey;
    private final AsymmetricCipherKeyPair pair;

    private PrivateWrappingKey(PublicKey publicKey, AsymmetricCipherKeyPair pair) {
        this.publicKey = publicKey;
        this.pair = pair;
    }

    /** Creates a key from its 32 private bytes. */
    public static PrivateWrappingKey of(byte[] privateKey) {
        PublicKey publicKey = publicKey(privateKey);
        return new PrivateWrappingKey(publicKey, Hpke.pair(privateKey, publicKey));
    }

    private static PublicKey publicKey(byte[] privateKey) {
        byte[] bytes = new byte[32];
        org.bouncycastle.math.ec.rfc7748.X25519.generatePublicKey(privateKey, 0, bytes, 0);
        return PublicKey.of(bytes);
    }

    public PublicKey publicKey() {
        return publicKey;
    }

    /**
     * Decrypts the key in a wrap. Returns empty in three cases: the wrap was encrypted for a different private key, its
     * metadata was altered, or the decrypted key does not match the wrap's key id.
     */
    public Optional<byte[]> unwrap(Wrap wrap) {
        return Hpke.open(pair, info(wrap), wrap.sealed().array())
                .filter(key -> key.length == 32 && KeyId.of(key).equals(wrap.key()));
    }

    /** Encrypts a key for a reader. All other fields of the wrap are copied from {@code template}. */
    static Wrap encrypt(Wrap template, byte[] key, PublicKey reader) {
        return with(template, Bytes.of(Hpke.seal(reader, info(template), key)), template.signature());
    }

    /** Returns whether the given organization created and signed the wrap. */
    public static boolean isSignedBy(Wrap wrap, Organization wrapper, SignatureVerifier verifier) {
        OrganizationId id = wrapper.id();
        return id.equals(wrap.wrapper())
                && verifier.verifies(wrapper.keys().approval(), wrap.signedBytes(), wrap.signature());
    }

    static Wrap with(Wrap wrap, Bytes sealed, Signature signature) {
        return new Wrap(
                wrap.consortium(),
                wrap.card(),
                wrap.section(),
                wrap.purpose(),
                wrap.key(),
                wrap.reader(),
                sealed,
                wrap.wrapper(),
                signature);
    }

    private static byte[] info(Wrap wrap) {
        return CanonicalJson.bytes(Wrap.context(
                wrap.consortium(), wrap.card(), wrap.section(), wrap.purpose(), wrap.key(), wrap.reader()));
    }
}

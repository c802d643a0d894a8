package health.countersign.consortium.keys;

import health.countersign.consortium.keys.KeyDirectory.KeyPurpose;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.TransitKey;
import health.countersign.domain.Base64Url;
import health.countersign.domain.Bytes;
import health.countersign.domain.MalformedException;
import health.countersign.domain.PublicKey;
import health.countersign.domain.StrictObjectReader;
import health.countersign.ledger.Ed25519;
import java.util.HashMap;
import java.util.Map;

/** The content of a key file. Version 1 contains the private key, and version 2 refers to a key service. */
sealed interface StoredKey {
    PublicKey publicKey();

    /** Returns the fields that depend on the kind of key. */
    Map<String, Object> fields();

    /** A private key that anyone can use who can read the file. */
    record Plain(PublicKey publicKey, Bytes secret) implements StoredKey {
        static Plain of(KeyPurpose purpose, byte[] secret, Ed25519 ed25519) {
            if (secret.length != 32) {
                throw new MalformedException("/private", "a private key must be 32 bytes long");
            }
            PublicKey publicKey = purpose == KeyPurpose.WRAPPING
                    ? PrivateWrappingKey.of(secret).publicKey()
                    : ed25519.signingKey(secret).publicKey();
            return new Plain(publicKey, Bytes.of(secret));
        }

        /** Encrypts a wrapping key under a new transit key, so that it can be destroyed alone. */
        Encrypted encrypt(TransitClient transit) {
            TransitKey key = transit.createEncryptionKey(KeyPurpose.WRAPPING.wire());
            return new Encrypted(publicKey, key, transit.encrypt(key, secret.array(), publicKey.bytes()));
        }

        @Override
        public Map<String, Object> fields() {
            return Map.of("v", 1L, "private", Base64Url.encode(secret.array()));
        }

        @Override
        public String toString() {
            return "the private key of " + publicKey;
        }
    }

    /** A signing key that never leaves the key service. */
    record Remote(PublicKey publicKey, TransitKey key) implements StoredKey {
        @Override
        public Map<String, Object> fields() {
            return Map.of("v", 2L, "vault", key.tree());
        }
    }

    /** A wrapping key that only the key service can decrypt. The transit engine cannot hold X25519 keys itself. */
    record Encrypted(PublicKey publicKey, TransitKey key, String ciphertext) implements StoredKey {
        @Override
        public Map<String, Object> fields() {
            return Map.of("v", 2L, "vault", key.tree(), "ciphertext", ciphertext);
        }
    }

    static StoredKey parse(KeyPurpose purpose, Object tree, Ed25519 ed25519) {
        return StrictObjectReader.read(tree, fields -> {
            boolean plain = purpose == KeyPurpose.RECOVERY || !fields.has("vault");
            fields.constant("v", plain ? 1L : 2L);
            fields.constant("use", purpose.wire());
            fields.constant("algorithm", purpose.algorithm());
            if (plain) {
                Plain key = Plain.of(purpose, fields.value("private", Base64Url::decode), ed25519);
                fields.constant("public", key.publicKey().base64());
                return key;
            }
            PublicKey publicKey = fields.value("public", PublicKey::new);
            TransitKey key = fields.object("vault", TransitKey::of);
            return purpose == KeyPurpose.WRAPPING
                    ? new Encrypted(publicKey, key, fields.string("ciphertext"))
                    : new Remote(publicKey, key);
        });
    }

    default Map<String, Object> tree(KeyPurpose purpose) {
        Map<String, Object> tree = new HashMap<>(fields());
        tree.put("use", purpose.wire());
        tree.put("algorithm", purpose.algorithm());
        tree.put("public", publicKey().base64());
        return tree;
    }
}

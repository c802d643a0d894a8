package health.countersign.consortium.founding;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.domain.PublicKey;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.MalformedJsonException;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;

/**
 * A file with one Ed25519 private key, in the format of Tendermint 0.31. Tendermint derives the public key and the
 * address from the private key, so the same format serves for the validator key and for the node key.
 */
record TendermintKeyFile(Path file, Ed25519 ed25519) {
    private static final int SEED_BYTES = 32;
    private static final int ADDRESS_BYTES = 20;

    /** Returns the public key. Generates the private key first if the file does not exist. */
    PublicKey loadOrGenerate() throws IOException {
        if (Files.notExists(file)) {
            byte[] seed = Ed25519.newSeed();
            byte[] pair = ByteBuffer.allocate(2 * SEED_BYTES)
                    .put(seed)
                    .put(ed25519.signingKey(seed).publicKey().bytes())
                    .array();
            OwnerOnlyFileWriter.write(file, CanonicalJson.bytes(Map.of("priv_key", keyTree("PrivKeyEd25519", pair))));
        }
        return load();
    }

    private PublicKey load() {
        try {
            Object key = StrictObjectReader.of(ConsortiumExchangeFileCodec.tree(file))
                    .raw("priv_key");
            byte[] pair = StrictObjectReader.of(key).value("value", Base64.getDecoder()::decode);
            if (pair.length != 2 * SEED_BYTES) {
                throw new MalformedException("/priv_key/value", "the key must be 64 bytes long");
            }
            return ed25519.signingKey(Arrays.copyOf(pair, SEED_BYTES)).publicKey();
        } catch (MalformedException | MalformedJsonException damaged) {
            throw new FoundingException(file + " is not a Tendermint key file; restore it from a backup", damaged);
        }
    }

    /** Returns a public key in the form that Tendermint's genesis file uses. */
    static Map<String, Object> publicKeyTree(PublicKey key) {
        return keyTree("PubKeyEd25519", key.bytes());
    }

    /** Returns the id of the node that has this node key: the first 20 bytes of the key's SHA-256 hash, in hex. */
    static String nodeId(PublicKey key) {
        return HexFormat.of().formatHex(Digest.of(key.bytes()).bytes(), 0, ADDRESS_BYTES);
    }

    private static Map<String, Object> keyTree(String type, byte[] key) {
        return Map.of("type", "tendermint/" + type, "value", Base64.getEncoder().encodeToString(key));
    }
}

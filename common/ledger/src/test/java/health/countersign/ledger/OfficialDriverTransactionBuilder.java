package health.countersign.ledger;

import com.bigchaindb.builders.BigchainDbTransactionBuilder;
import com.bigchaindb.constants.Operations;
import com.bigchaindb.model.FulFill;
import com.bigchaindb.model.MetaData;
import com.bigchaindb.model.Transaction;
import java.util.Map;
import java.util.TreeMap;
import net.i2p.crypto.eddsa.EdDSAPrivateKey;
import net.i2p.crypto.eddsa.EdDSAPublicKey;
import net.i2p.crypto.eddsa.spec.EdDSANamedCurveSpec;
import net.i2p.crypto.eddsa.spec.EdDSANamedCurveTable;
import net.i2p.crypto.eddsa.spec.EdDSAParameterSpec;
import net.i2p.crypto.eddsa.spec.EdDSAPrivateKeySpec;
import net.i2p.crypto.eddsa.spec.EdDSAPublicKeySpec;

/** Builds transactions with BigchainDB's official Java driver and a single key. */
public final class OfficialDriverTransactionBuilder {
    private static final EdDSAParameterSpec CURVE = EdDSANamedCurveTable.getByName(EdDSANamedCurveTable.ED_25519);

    static {
        // Register the Ed25519 curve under the name that it had in version 0.1 of the eddsa library. The BigchainDB
        // driver still looks up that name, but newer versions of the library no longer define it.
        EdDSANamedCurveTable.defineCurve(new EdDSANamedCurveSpec(
                "ed25519-sha-512", CURVE.getCurve(), CURVE.getHashAlgorithm(), CURVE.getScalarOps(), CURVE.getB()));
    }

    private final EdDSAPrivateKey privateKey;
    private final EdDSAPublicKey publicKey;

    public OfficialDriverTransactionBuilder(byte[] seed) {
        privateKey = new EdDSAPrivateKey(new EdDSAPrivateKeySpec(seed, CURVE));
        publicKey = new EdDSAPublicKey(new EdDSAPublicKeySpec(privateKey.getA(), CURVE));
    }

    public Transaction create(String text) throws Exception {
        return BigchainDbTransactionBuilder.init()
                .addAssets(new TreeMap<>(Map.of("says", text)), TreeMap.class)
                .addMetaData(metadata(text))
                .operation(Operations.CREATE)
                .buildAndSignOnly(publicKey, privateKey);
    }

    public Transaction transfer(String parent, String text) throws Exception {
        FulFill spent = new FulFill();
        spent.setTransactionId(parent);
        spent.setOutputIndex(0);
        return BigchainDbTransactionBuilder.init()
                .addInput(null, spent, publicKey)
                .addOutput("1", publicKey)
                .addAssets(parent, String.class)
                .addMetaData(metadata(text))
                .operation(Operations.TRANSFER)
                .buildAndSignOnly(publicKey, privateKey);
    }

    private static MetaData metadata(String text) {
        MetaData metadata = new MetaData();
        metadata.setMetaData("says", text);
        return metadata;
    }
}

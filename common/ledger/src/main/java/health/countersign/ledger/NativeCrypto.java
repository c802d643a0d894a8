package health.countersign.ledger;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.Provider;
import java.util.Optional;

/** Amazon Corretto's provider: many times as fast as the JDK's, above all before the JIT compiler has done its work. */
public final class NativeCrypto {
    private NativeCrypto() {}

    /** Where its native library loads, and has this algorithm. */
    public static Optional<Provider> of(String type, String algorithm) {
        AmazonCorrettoCryptoProvider corretto = AmazonCorrettoCryptoProvider.INSTANCE;
        return corretto.getLoadingError() == null && corretto.getService(type, algorithm) != null
                ? Optional.of(corretto)
                : Optional.empty();
    }
}

package health.countersign.ledger;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.Provider;
import java.util.Optional;

/**
 * Gives access to the Amazon Corretto crypto provider, which is many times faster than the JDK's, especially before JIT
 * warm-up.
 */
public final class NativeCryptoProviderLoader {
    private NativeCryptoProviderLoader() {}

    /** Returns the provider if its native library loads and supports the algorithm. */
    public static Optional<Provider> of(String type, String algorithm) {
        AmazonCorrettoCryptoProvider corretto = AmazonCorrettoCryptoProvider.INSTANCE;
        return corretto.getLoadingError() == null && corretto.getService(type, algorithm) != null
                ? Optional.of(corretto)
                : Optional.empty();
    }
}

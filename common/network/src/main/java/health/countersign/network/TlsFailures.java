package health.countersign.network;

import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** Explains rejected server certificates, for which Vert.x reports only "Failed to create SSL connection". */
public final class TlsFailures {
    private TlsFailures() {}

    /**
     * Returns a failure whose message says why the server's certificate was rejected. Any other failure is returned
     * unchanged, because the message of its cause can quote the bytes that the server sent.
     */
    public static Throwable explain(Throwable failure) {
        if (!(failure instanceof SSLHandshakeException)) {
            return failure;
        }
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(CertificateException.class::isInstance)
                .findFirst()
                .map(reason -> new SSLHandshakeException("the server's TLS certificate was rejected ("
                                + reason.getMessage() + "); check its host name and expiry, and the setting"
                                + " 'network.trust'")
                        .initCause(failure))
                .orElse(failure);
    }
}

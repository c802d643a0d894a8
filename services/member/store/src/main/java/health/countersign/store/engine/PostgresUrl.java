package health.countersign.store.engine;

import health.countersign.network.Loopback;
import java.util.Properties;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.SslMode;
import org.postgresql.util.PSQLException;

/** A PostgreSQL JDBC URL, as the driver reads it. Methods throw {@link IllegalArgumentException} if it is invalid. */
public record PostgresUrl(String url) {
    /**
     * Requires an explicit TLS mode for a server on another machine. The driver's default mode, {@code prefer}, falls
     * back to an unencrypted connection without a message, and so does {@code allow}.
     */
    public void requireTlsChoice() {
        SslMode mode = sslMode();
        if ((mode == SslMode.PREFER || mode == SslMode.ALLOW) && !isOnLoopback()) {
            throw new IllegalArgumentException("the URL of a PostgreSQL server on another machine must choose a TLS"
                    + " mode that has no fallback. Add 'sslmode=verify-full' to its query. On a network that you"
                    + " trust, add 'sslmode=require' or 'sslmode=disable' instead");
        }
    }

    /** Returns whether the driver requires TLS, and verifies the server's certificate and host name. */
    public boolean verifiesServer() {
        return sslMode() == SslMode.VERIFY_FULL;
    }

    /** Returns whether the URL replaces the driver's verification of the server with a class of its own. */
    public boolean hasCustomVerification() {
        Properties stated = properties();
        return PGProperty.SSL_FACTORY.isPresent(stated) || PGProperty.SSL_HOSTNAME_VERIFIER.isPresent(stated);
    }

    /** Returns the properties that the URL states. */
    Properties properties() {
        Properties stated = Driver.parseURL(url, null);
        if (stated == null) {
            throw new IllegalArgumentException("the PostgreSQL URL is not a valid JDBC URL");
        }
        return stated;
    }

    private boolean isOnLoopback() {
        return Stream.of(PGProperty.PG_HOST.getOrDefault(properties()).split(",", -1))
                .allMatch(Loopback::contains);
    }

    private SslMode sslMode() {
        try {
            return SslMode.of(properties());
        } catch (PSQLException e) {
            throw new IllegalArgumentException("the PostgreSQL URL has an unknown 'sslmode'. Use 'verify-full'", e);
        }
    }
}

package health.countersign.consortium.vault;

import health.countersign.platform.settings.Default;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The connection to the transit secrets engine of HashiCorp Vault or OpenBao.
 *
 * @param url the address of the server, which must use HTTPS unless it is on the loopback interface
 * @param mount the path at which the transit engine is mounted
 * @param tokenFile the file with the access token, which may be replaced at any time
 * @param kubernetes the login that provides the token if there is no token file
 * @param timeout the maximum time to wait for a response
 */
public record VaultSettings(
        URI url,
        @Default("transit") String mount,
        Optional<String> namespace,
        Optional<Path> tokenFile,
        Optional<KubernetesLoginSettings> kubernetes,
        @Default("1s") Duration timeout) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    static final Pattern PATH = Pattern.compile("\\w[\\w.-]*(/\\w[\\w.-]*)*");

    public VaultSettings {
        if (url.getHost() == null || url.getUserInfo() != null || url.getQuery() != null || url.getFragment() != null) {
            throw new IllegalArgumentException("'url' must be an address such as https://vault.example.org:8200");
        }
        boolean local = "http".equals(url.getScheme())
                && LOOPBACK.matcher(url.getHost()).matches();
        if (!local && !"https".equals(url.getScheme())) {
            throw new IllegalArgumentException("'url' must use HTTPS, unless it is a loopback address");
        }
        if (!Stream.concat(Stream.of(mount), namespace.stream()).allMatch(PATH.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "'mount' and 'namespace' must be paths without a slash at either end, such as hospital/transit");
        }
        if (tokenFile.isPresent() == kubernetes.isPresent()) {
            throw new IllegalArgumentException("must have either 'token-file' or 'kubernetes.role', but not both");
        }
        if (timeout.toMillis() < 1) {
            throw new IllegalArgumentException("'timeout' must be at least 1ms");
        }
    }

    /** Returns the URL of a path in the key service's API. */
    String urlOf(String path) {
        return url.toString().replaceFirst("/+$", "") + "/v1/" + path;
    }
}

package health.countersign.platform.client;

import health.countersign.network.TrustedAuthorities;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The settings for all outbound connections of a process.
 *
 * @param trust PEM files with certificate authorities to trust in addition to Java's default ones
 * @param proxy the proxy for HTTP and WebSocket connections
 */
public record NetworkSettings(List<Path> trust, Optional<ProxySettings> proxy) {
    private static final String VARIABLE_PREFIX = "COUNTERSIGN_NETWORK_";

    public NetworkSettings {
        trust = List.copyOf(trust);
    }

    /** The root of a settings tree that contains only the network settings. */
    private record Root(NetworkSettings network) {}

    /**
     * Reads the network settings from environment variables, for commands that have no settings file.
     *
     * @throws SettingsException if a variable is malformed or unknown
     */
    public static NetworkSettings from(Map<String, String> environment) {
        Map<String, String> variables = environment.entrySet().stream()
                .filter(variable -> variable.getKey().startsWith(VARIABLE_PREFIX))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        // Most commands run without these variables, and start faster if they do not load the settings parser.
        return variables.isEmpty()
                ? new NetworkSettings(List.of(), Optional.empty())
                : Settings.read(Root.class, Optional.empty(), variables).network();
    }

    /**
     * Reads only the network settings of a program's settings file. Environment variables override the file.
     *
     * @throws SettingsException if a network setting is malformed or unknown
     */
    public static NetworkSettings load(Path file) {
        return Settings.loadPart(Root.class, file).network();
    }

    /**
     * Applies the settings to the whole process. Call this method before the process opens its first connection.
     *
     * @throws SettingsException if a file in {@code trust} cannot be read or contains no certificate
     */
    public void install() {
        proxy.ifPresent(settings -> settings.proxy().install());
        if (trust.isEmpty()) {
            return;
        }
        try {
            TrustedAuthorities.install(
                    trust.stream().flatMap(file -> certificates(file).stream()).toList());
        } catch (GeneralSecurityException | IOException e) {
            throw new SettingsException(List.of("network.trust cannot be added to Java's trust store: " + e));
        }
    }

    private static Collection<? extends Certificate> certificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (found.isEmpty()) {
                throw invalid(file, "is empty");
            }
            return found;
        } catch (IOException e) {
            throw invalid(file, "cannot be read: check its path and permissions");
        } catch (CertificateException e) {
            throw invalid(file, "must contain certificates in PEM format, and no private key");
        }
    }

    private static SettingsException invalid(Path file, String problem) {
        return new SettingsException(List.of("network.trust: the file " + file + " " + problem));
    }
}

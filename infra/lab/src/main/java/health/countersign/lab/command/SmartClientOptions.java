package health.countersign.lab.command;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import health.countersign.app.console.CommandFailure;
import health.countersign.lab.signin.SmartClients;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options with which {@code countersign up} registers SMART on FHIR apps and backend services. */
final class SmartClientOptions {
    private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Pattern CLIENT_ID = Pattern.compile("[\\w.@-]+");

    @Option(
            names = "--smart-app",
            paramLabel = "CLIENT_ID=URI",
            description = "Register a SMART app on this machine with its redirect URI, such as"
                    + " my-app=http://localhost:3000/callback. Can be repeated.")
    private List<String> apps = new ArrayList<>();

    @Option(
            names = "--smart-keys",
            paramLabel = "CLIENT_ID=FILE",
            description = "Register a SMART backend service or confidential app with its JSON Web Key Set (RS384 or"
                    + " ES384). The client can get system/ scopes at every organization. Can be repeated.")
    private List<String> keyFiles = new ArrayList<>();

    /** Returns the registered clients, or throws a usage error. */
    SmartClients clients() {
        Map<String, List<URI>> redirectUris = new HashMap<>();
        for (String app : apps) {
            String[] parts = split("--smart-app", app, "my-app=http://localhost:3000/callback");
            redirectUris.computeIfAbsent(parts[0], client -> new ArrayList<>()).add(redirectUri(parts[1]));
        }
        Map<String, JWKSet> keys = new HashMap<>();
        for (String keyFile : keyFiles) {
            String[] parts = split("--smart-keys", keyFile, "my-service=jwks.json");
            if (keys.put(parts[0], readKeys(Path.of(parts[1]))) != null) {
                throw CommandFailure.usage(
                        "--smart-keys: '%s' is given twice; put all of its keys in one file".formatted(parts[0]));
            }
        }
        return new SmartClients(redirectUris, keys);
    }

    /** Throws a usage error if a client is registered. Separate processes run without the identity provider. */
    void requireNone() {
        if (!apps.isEmpty() || !keyFiles.isEmpty()) {
            throw CommandFailure.usage(
                    "--smart-app and --smart-keys cannot be used with --processes, --copies or --cluster");
        }
    }

    private static String[] split(String option, String value, String example) {
        String[] parts = value.split("=", 2);
        if (parts.length < 2 || !CLIENT_ID.matcher(parts[0]).matches()) {
            throw CommandFailure.usage(
                    "%s: '%s' must start with a client ID and '=', as in %s".formatted(option, value, example));
        }
        return parts;
    }

    private static URI redirectUri(String text) {
        String error =
                "--smart-app: '%s' must be an HTTP or HTTPS URI at localhost, 127.0.0.1 or [::1], without a fragment"
                        .formatted(text);
        try {
            URI uri = new URI(text);
            boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (!http
                    || uri.getHost() == null
                    || !LOOPBACK_HOSTS.contains(uri.getHost())
                    || uri.getFragment() != null) {
                throw CommandFailure.usage(error);
            }
            return uri;
        } catch (URISyntaxException invalid) {
            throw CommandFailure.usage(error, invalid);
        }
    }

    /** Reads a key set or a single key, and keeps only the public parts. */
    private static JWKSet readKeys(Path file) {
        JWKSet keys;
        try {
            Map<String, Object> json = JSONObjectUtils.parse(Files.readString(file));
            keys = json.containsKey("keys") ? JWKSet.parse(json) : new JWKSet(JWK.parse(json));
        } catch (IOException unreadable) {
            throw CommandFailure.usage("--smart-keys: cannot read the file " + file, unreadable);
        } catch (ParseException invalid) {
            throw CommandFailure.usage("--smart-keys: %s is not a JSON Web Key or Key Set".formatted(file), invalid);
        }
        if (keys.isEmpty() || !keys.getKeys().stream().allMatch(SmartClientOptions::isUsable)) {
            throw CommandFailure.usage(("--smart-keys: %s must contain only RSA keys with at least 2,048 bits or P-384"
                            + " keys, each with a 'kid'")
                    .formatted(file));
        }
        return keys.toPublicJWKSet();
    }

    private static boolean isUsable(JWK key) {
        boolean strong = (key instanceof RSAKey && key.size() >= RSAKeyGenerator.MIN_KEY_SIZE_BITS)
                || (key instanceof ECKey ec && ec.getCurve().equals(Curve.P_384));
        return strong && key.getKeyID() != null;
    }
}

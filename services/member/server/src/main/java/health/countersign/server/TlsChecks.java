package health.countersign.server;

import health.countersign.network.Loopback;
import health.countersign.platform.log.KafkaTransport;
import health.countersign.platform.operations.SecurityCheck;
import health.countersign.platform.settings.Secret;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.engine.PostgresUrl;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks which connections of a member service use TLS. Details name settings, because URLs can contain secrets. */
record TlsChecks(MemberSettings settings) {
    private static final Pattern TLS_SCHEME = Pattern.compile("(?i)https|wss");

    SecurityCheck api() {
        return settings.http().certificate().isPresent()
                ? SecurityCheck.ok("api-tls", "The API uses TLS.")
                : SecurityCheck.unsafe(
                        "api-tls",
                        "The API listens on " + settings.http().host()
                                + " without TLS. Set 'http.certificate' and 'http.key'.");
    }

    SecurityCheck kafka() {
        if (!KafkaTransport.usesTls(settings.kafka().client())) {
            return SecurityCheck.unsafe(
                    "kafka-tls", "Kafka is used without TLS. Set 'security.protocol: SSL' under 'kafka.client'.");
        }
        Secret hostCheck = settings.kafka().client().get("ssl.endpoint.identification.algorithm");
        return hostCheck != null && hostCheck.reveal().isBlank()
                ? SecurityCheck.unsafe(
                        "kafka-tls",
                        "The brokers' host names are not verified. Remove 'ssl.endpoint.identification.algorithm'"
                                + " from 'kafka.client'.")
                : SecurityCheck.ok("kafka-tls", "Connections to Kafka use TLS.");
    }

    SecurityCheck database() {
        return settings.store()
                .postgres()
                .map(postgres -> postgres(new PostgresUrl(postgres.url())))
                .orElseGet(() -> SecurityCheck.ok("database-tls", "SQLite uses no network connection."));
    }

    private static SecurityCheck postgres(PostgresUrl url) {
        if (!url.verifiesServer()) {
            return SecurityCheck.unsafe(
                    "database-tls",
                    "PostgreSQL is used without verified TLS. Set 'sslmode=verify-full' in 'store.postgres.url'.");
        }
        return url.hasCustomVerification()
                ? SecurityCheck.unknown(
                        "database-tls",
                        "'store.postgres.url' names a class for TLS. Check that it verifies the server.")
                : SecurityCheck.ok("database-tls", "Connections to PostgreSQL use verified TLS.");
    }

    SecurityCheck outbound() {
        List<String> unencrypted = urlsBySetting().entrySet().stream()
                .filter(setting -> setting.getValue().stream().anyMatch(TlsChecks::leavesMachineUnencrypted))
                .map(setting -> "'" + setting.getKey() + "'")
                .toList();
        return unencrypted.isEmpty()
                ? SecurityCheck.ok("outbound-tls", "The configured URLs use TLS or a loopback address.")
                : SecurityCheck.unsafe(
                        "outbound-tls",
                        "Other machines are called without TLS. Use https or wss in " + String.join(", ", unencrypted)
                                + ".");
    }

    private Map<String, Collection<URI>> urlsBySetting() {
        Map<String, Collection<URI>> urls = new TreeMap<>();
        urls.put("ledger.apis", settings.ledger().apis());
        urls.put("ledger.streams", settings.ledger().streams());
        settings.auth().gateway().url().ifPresent(url -> urls.put("auth.gateway.url", List.of(url)));
        settings.process().tracing().endpoint().ifPresent(url -> urls.put("tracing.endpoint", List.of(url)));
        settings.store()
                .attachments()
                .flatMap(AttachmentLocationSettings::s3)
                .flatMap(AttachmentLocationSettings.S3::endpoint)
                .ifPresent(url -> urls.put("store.attachments.s3.endpoint", List.of(url)));
        settings.auth().outbound().ifPresent(outbound -> {
            urls.put("auth.outbound.services", outbound.services().values());
            outbound.oauth().ifPresent(oauth -> {
                urls.put("auth.outbound.oauth.token-uri", List.of(oauth.tokenUri()));
                urls.put("auth.outbound.oauth.token-uris", oauth.tokenUris().values());
            });
        });
        return urls;
    }

    private static boolean leavesMachineUnencrypted(URI url) {
        return !TLS_SCHEME.matcher(String.valueOf(url.getScheme())).matches() && !isLoopback(url);
    }

    static boolean isLoopback(URI url) {
        return Loopback.contains(url.getHost());
    }
}

package health.countersign.server;

import health.countersign.ledger.BigchainDbLedger;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.operations.SecurityCheck;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the settings with which a member service is running for choices that are unsafe in production.
 *
 * @param ledgerSoftware asks the ledger node for the name of its software
 * @param keyCustody inspects the organization's key files
 */
record SecurityReporter(
        MemberSettings settings,
        Supplier<Future<Optional<String>>> ledgerSoftware,
        Supplier<Future<KeyCustody>> keyCustody) {
    private static final long LEDGER_TIMEOUT_SECONDS = 5;

    /** Runs all checks. The future also succeeds while the ledger is unavailable. */
    Future<List<SecurityCheck>> report() {
        TlsChecks tls = new TlsChecks(settings);
        return ledgerSoftware
                .get()
                .timeout(LEDGER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwise(Optional.empty())
                .compose(software -> keyCustody
                        .get()
                        .map(custody -> List.of(
                                tls.api(),
                                tls.kafka(),
                                tls.database(),
                                tls.outbound(),
                                issuer(),
                                keys(custody),
                                ledger(software))));
    }

    private SecurityCheck issuer() {
        Stream<String> trusted = Stream.concat(
                settings.auth().issuers().values().stream().map(AuthSettings.Issuer::issuer),
                settings.cdsHooks().clients().values().stream().map(client -> client.issuer()));
        if (trusted.anyMatch(LocalTokenIssuer.USER_ISSUER::equals)) {
            return SecurityCheck.unsafe(
                    "issuer",
                    "Anyone with the local issuer's key file can act as any user. Connect an identity provider, and"
                            + " remove '" + LocalTokenIssuer.USER_ISSUER
                            + "' from 'auth.issuers' and 'cds-hooks.clients'.");
        }
        List<String> unverified = settings.auth().issuers().values().stream()
                .filter(this::actsForOwnOrganization)
                .filter(issuer -> issuer.jwksUri().map(TlsChecks::isLoopback).orElse(true))
                .map(AuthSettings.Issuer::issuer)
                .sorted()
                .toList();
        return unverified.isEmpty()
                ? SecurityCheck.ok("issuer", "The local issuer is not trusted.")
                : SecurityCheck.unknown(
                        "issuer",
                        "The public keys of these issuers come from this machine, so check who holds their private"
                                + " keys: " + String.join(", ", unverified) + ".");
    }

    private boolean actsForOwnOrganization(AuthSettings.Issuer issuer) {
        return issuer.organization()
                .map(settings.organization()::equals)
                .orElseGet(() -> issuer.organizations().contains(settings.organization()));
    }

    private static SecurityCheck keys(KeyCustody custody) {
        return switch (custody) {
            case FILES ->
                SecurityCheck.unsafe(
                        "keys",
                        "The organization's private keys are files that an administrator can copy. Rotate them into a"
                                + " key service with 'consortium amend --new-keys --vault'.");
            case SIGNING_ONLY ->
                SecurityCheck.unsafe(
                        "keys",
                        "The signing keys are in a key service, but an administrator can copy decryption keys from the"
                                + " key files or the database. Run 'keys protect'.");
            case INVALID ->
                SecurityCheck.unsafe(
                        "keys",
                        "A transit key is missing or can be copied, or the settings under 'vault' are missing. The"
                                + " service's log names the cause. Correct it before the next restart.");
            case UNKNOWN -> SecurityCheck.unknown("keys", "The key service is unavailable or denies access.");
            case KEY_SERVICE ->
                SecurityCheck.ok("keys", "A key service holds the signing keys and protects the decryption keys.");
        };
    }

    private static SecurityCheck ledger(Optional<String> software) {
        return switch (software.orElse("")) {
            case "BigchainDB" -> SecurityCheck.ok("ledger", "The ledger node in use reports that it runs BigchainDB.");
            case BigchainDbLedger.EMBEDDED_SOFTWARE ->
                SecurityCheck.unsafe(
                        "ledger",
                        "The embedded ledger has no replicas, and its operator can rewrite it. Use BigchainDB nodes.");
            default ->
                SecurityCheck.unknown(
                        "ledger", "The ledger node is unavailable or runs unknown software. Check 'ledger.apis'.");
        };
    }
}

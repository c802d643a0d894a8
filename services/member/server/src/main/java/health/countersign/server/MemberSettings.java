package health.countersign.server;

import health.countersign.consortium.vault.VaultSettings;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.FhirSettings;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.platform.ProcessSettings;
import health.countersign.platform.ProgramSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.CdsHooksSettings;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Inline;
import health.countersign.rules.RuleSettings;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The settings of a member organization's service.
 *
 * @param organization the id of this member in the consortium
 * @param consortium the file with the signed consortium document and its lanes
 * @param keySource the location of the organization's private keys
 * @param store the database of the organization's read model
 * @param ledger the organization's ledger nodes
 * @param fhir the settings of the FHIR API
 * @param cdsHooks the clients of the CDS Hooks service
 * @param rules thresholds and severities of the rules, see {@link RuleSettings#of}
 */
public record MemberSettings(
        @Inline ProcessSettings process,
        OrganizationId organization,
        Path consortium,
        @Inline KeySource keySource,
        ReadModelDatabaseSettings store,
        HttpSettings http,
        AuthSettings auth,
        KafkaSettings kafka,
        LedgerNodes ledger,
        FhirSettings fhir,
        CdsHooksSettings cdsHooks,
        Map<String, String> rules)
        implements ProgramSettings {

    public MemberSettings {
        rules = Map.copyOf(rules);
        RuleSettings.of(rules);
    }

    /**
     * The location of an organization's private keys.
     *
     * @param keys the directory with the key files
     * @param vault the key service, which is required if a key file refers to it
     */
    public record KeySource(Path keys, Optional<VaultSettings> vault) {}

    /** Returns the directory with the organization's key files. */
    public Path keys() {
        return keySource.keys();
    }

    /** Parses and returns the thresholds and severities that are configured for the review rules. */
    public RuleSettings ruleSettings() {
        return RuleSettings.of(rules);
    }

    /**
     * The organization's ledger nodes. The preferred node is listed first.
     *
     * @param apis the HTTP API URL of each node, such as {@code http://localhost:9984}
     * @param streams the WebSocket URL of each node, such as {@code ws://localhost:9985}, in the same order as {@code
     *     apis}
     * @param timeout the maximum time to wait for a node's response
     */
    public record LedgerNodes(
            List<URI> apis,
            List<URI> streams,

            @Default(BigchainDbSettings.DEFAULT_SECONDS + "s")
            Duration timeout) {
        public LedgerNodes {
            apis = List.copyOf(apis);
            streams = List.copyOf(streams);
            if (apis.isEmpty()) {
                throw new IllegalArgumentException("must list the URL of at least one ledger node in 'apis'");
            }
            if (apis.size() != streams.size()) {
                throw new IllegalArgumentException(
                        "must list as many URLs in 'streams' as in 'apis': one for each ledger node");
            }
        }

        BigchainDbSettings nodes() {
            return new BigchainDbSettings(
                    IntStream.range(0, apis.size())
                            .mapToObj(i -> new BigchainDbSettings.Node(apis.get(i), streams.get(i)))
                            .toList(),
                    timeout);
        }
    }
}

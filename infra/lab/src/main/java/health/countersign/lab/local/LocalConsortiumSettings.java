package health.countersign.lab.local;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.signin.SmartClients;
import health.countersign.ledger.BigchainDbSettings;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of a {@link LocalConsortium}.
 *
 * @param agreement the members and policies of the consortium; used only if the consortium does not exist yet
 * @param ledger a ledger node that is already running; if empty, one is started in this JVM
 * @param validator environment variables that override the validator's default settings
 * @param smartClients the SMART apps and backend services that can get tokens from the identity provider
 */
public record LocalConsortiumSettings(
        ConsortiumDirectoryLayout files,
        LocalPorts ports,
        FoundingTerms agreement,
        Optional<BigchainDbSettings.Node> ledger,
        Map<String, String> validator,
        SmartClients smartClients) {
    /** Creates settings without SMART clients. */
    public LocalConsortiumSettings(
            ConsortiumDirectoryLayout files,
            LocalPorts ports,
            FoundingTerms agreement,
            Optional<BigchainDbSettings.Node> ledger,
            Map<String, String> validator) {
        this(files, ports, agreement, ledger, validator, SmartClients.NONE);
    }

    /** Creates settings that use an embedded ledger node, which commits immediately. */
    public LocalConsortiumSettings(ConsortiumDirectoryLayout files, LocalPorts ports, FoundingTerms agreement) {
        this(files, ports, agreement, Optional.empty(), Map.of());
    }

    public LocalConsortiumSettings withSmartClients(SmartClients clients) {
        return new LocalConsortiumSettings(files, ports, agreement, ledger, validator, clients);
    }
}

package health.countersign.faults.harness;

import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.faults.plan.FaultKind;
import health.countersign.faults.proxy.LedgerProxy;
import health.countersign.faults.proxy.TcpProxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The Kafka brokers and ledger nodes that all organizations share, with the handles for injecting faults into them.
 *
 * @param folder the consortium's files. Their settings point at the fault-injecting network proxies.
 * @param ledgerNodes the direct addresses of the ledger nodes, for read-only inspection
 * @param tendermint the address of a Tendermint node that supplies commit proofs, if there is one
 * @param logs the TCP proxy in front of each Kafka broker; empty if brokers are reached directly
 * @param losses the kinds of data loss that can be injected
 */
public record InfrastructureFaultTargets(
        ConsortiumSettingsWriter folder,
        KafkaAdminClient operator,
        List<URI> ledgerNodes,
        Optional<URI> tendermint,
        List<FaultTarget> brokers,
        List<Path> brokerDisks,
        List<FaultTarget> ledgers,
        List<LedgerProxy> ledgerApis,
        List<TcpProxy> ledgerStreams,
        List<TcpProxy> logs,
        Set<DataLossKind> losses,
        Runnable stop) {
    /** Returns the kinds of faults that this infrastructure supports. */
    public Set<FaultKind> supportedFaults() {
        return logs.isEmpty()
                ? EnumSet.complementOf(EnumSet.of(FaultKind.LOG_DELAY, FaultKind.LOG_CUT, FaultKind.LOG_HALF_CLOSE))
                : EnumSet.allOf(FaultKind.class);
    }
}

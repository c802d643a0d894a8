package health.countersign.faults.harness;

import health.countersign.app.consortium.ConsortiumFolder;
import health.countersign.faults.plan.FaultKind;
import health.countersign.faults.plan.Loss;
import health.countersign.faults.proxy.LedgerProxy;
import health.countersign.faults.proxy.TcpProxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The infrastructure that all organizations share, and the points at which faults can be injected into it.
 *
 * @param folder the consortium founded on it, whose settings point at the proxies
 * @param ledgerNodes the direct addresses of the ledger nodes, for read-only inspection
 * @param tendermint the address at which a node proves commits, if its chain can be proven
 * @param logs the proxy of each broker; empty if brokers are reached directly
 * @param losses the kinds of loss that it supports
 */
public record Infrastructure(
        ConsortiumFolder folder,
        KafkaAdminClient operator,
        List<URI> ledgerNodes,
        Optional<URI> tendermint,
        List<FaultTarget> brokers,
        List<Path> brokerDisks,
        List<FaultTarget> ledgers,
        List<LedgerProxy> ledgerApis,
        List<TcpProxy> ledgerStreams,
        List<TcpProxy> logs,
        Set<Loss> losses,
        Runnable stop) {
    /** Returns the kinds of faults that this infrastructure supports. */
    public Set<FaultKind> supportedFaults() {
        return logs.isEmpty()
                ? EnumSet.complementOf(EnumSet.of(FaultKind.LOG_DELAY, FaultKind.LOG_CUT, FaultKind.LOG_HALF_CLOSE))
                : EnumSet.allOf(FaultKind.class);
    }
}

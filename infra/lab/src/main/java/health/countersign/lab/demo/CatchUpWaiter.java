package health.countersign.lab.demo;

import health.countersign.app.console.StallMonitor;
import health.countersign.client.Response;
import health.countersign.client.Retry;
import health.countersign.domain.Batch;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.ledger.Operation;
import health.countersign.ledger.Transaction;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits until an organization has received an import. A change is committed without its slowest reviewer, which can
 * therefore be minutes behind after a large import. The demo's later checks need every organization.
 */
record CatchUpWaiter(ConsortiumClients clients, StallMonitor stalls) {
    /**
     * Blocks until each organization has applied the last change of each lane, or until the timeout. The later checks
     * report the consequences of a timeout.
     */
    void await(List<OrganizationId> organizations, Duration timeout) throws Exception {
        Retry retry = new Retry(clients.vertx(), timeout);
        for (String lane : clients.consortium().lanes()) {
            Optional<ChangeId> last = stalls.during(
                    "the ledger node to return a lane's last transaction",
                    () -> clients.ledger().head(lane).await().flatMap(CatchUpWaiter::lastChange));
            if (last.isPresent()) {
                await(organizations, last.get(), retry);
            }
        }
    }

    private void await(List<OrganizationId> organizations, ChangeId change, Retry retry) throws Exception {
        for (OrganizationId organization : organizations) {
            Future<Response> status = retry.send(
                    () -> clients.members().proposal(organization, change.hex()),
                    reply -> reply.isSuccess() && reply.json().getBoolean("final", false)
                            ? Optional.empty()
                            : Optional.of(Duration.ZERO));
            stalls.during(
                    organization + " to catch up with the ledger",
                    () -> status.otherwiseEmpty().await());
        }
    }

    private static Optional<ChangeId> lastChange(Transaction head) {
        return head.operation() == Operation.CREATE
                ? Optional.empty()
                : Batch.of(head.metadata()).changes().stream()
                        .map(EndorsedChange::id)
                        .reduce((earlier, later) -> later);
    }
}

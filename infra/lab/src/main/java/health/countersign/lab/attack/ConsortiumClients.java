package health.countersign.lab.attack;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.verify.LedgerLanesVerifier;
import health.countersign.app.verify.LedgerReport;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.Consortium;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.OutcomeCollector;
import health.countersign.lab.client.RetryingSender;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.Ledger;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.UUID;

/**
 * Clients for the public endpoints of a running consortium: the HTTP APIs, the notification stream, Kafka and the
 * ledger. The clients have no access to the services' internal state.
 */
public record ConsortiumClients(
        Vertx vertx,
        Consortium consortium,
        ProgramAddresses addresses,
        ConsortiumDirectoryLayout files,
        MemberClients members,
        RetryingSender retrying,
        OutcomeCollector outcomes,
        Ledger ledger) {
    /** Creates a card with the given first change. Retries while the service reports a retryable error. */
    public Future<AcceptedChange> open(OrganizationId author, Change change) {
        String key = UUID.randomUUID().toString();
        return AcceptedChange.requireSuccess(retrying.send(() -> members.open(author, change, key)))
                .map(AcceptedChange::of);
    }

    /**
     * Submits a change and returns the service's response. Retries as long as the service responds with a retryable
     * error.
     */
    Future<Response> submit(OrganizationId author, String card, Change change) {
        String key = UUID.randomUUID().toString();
        return retrying.send(() -> members.submit(author, card, change, key));
    }

    /** Verifies the ledger as an auditor would. */
    public Future<LedgerReport> audit() {
        return new LedgerLanesVerifier(vertx, consortium, ledger, Ed25519.preferred()).run(stage -> {});
    }
}

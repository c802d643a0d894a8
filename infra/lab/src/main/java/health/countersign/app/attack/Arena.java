package health.countersign.app.attack;

import health.countersign.app.client.Accepted;
import health.countersign.app.client.Outcomes.Outcome;
import health.countersign.app.verify.LedgerAudit;
import health.countersign.app.verify.LedgerReport;
import health.countersign.client.Change;
import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import io.vertx.core.Future;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Where attacks take place.
 *
 * @param victim a card with some committed changes
 */
public record Arena(ConsortiumClients clients, Cast cast, Forge forge, Witness witness, Victim victim) {
    /** On a cluster that has just lost a broker and a ledger node, a change may take half a minute. */
    private static final long PATIENCE_SECONDS = 120;

    /** Waits a bounded time. */
    public <T> T await(Future<T> future) throws TimeoutException {
        return await(future, PATIENCE_SECONDS);
    }

    static <T> T await(Future<T> future, long seconds) throws TimeoutException {
        return future.await(seconds, TimeUnit.SECONDS);
    }

    int lane(CardId card) {
        return card.lane(clients.consortium().document().lanes());
    }

    /** What a service answers to a change, tried again only while it says so. */
    Future<Response> submit(OrganizationId author, String card, Change change) {
        String key = UUID.randomUUID().toString();
        return clients.retrying().send(() -> clients.members().submit(author, card, change, key));
    }

    /** What becomes of a change that a service must take. */
    Future<Outcome> outcome(Response reply) {
        return reply.isSuccess()
                ? clients.outcomes().of(Accepted.of(reply).change())
                : Future.failedFuture(new ProblemException(reply.problem()));
    }

    /** Whether a good change of the victim's card still comes through. */
    boolean goodChangeCommits() throws TimeoutException {
        Response reply = await(submit(cast.author(), victim.card().value(), victim.goodChange()));
        return await(outcome(reply)).isCommitted();
    }

    /** What an auditor finds on the ledger. */
    LedgerReport audit() throws TimeoutException {
        return await(new LedgerAudit(clients.vertx(), clients.consortium(), clients.ledger(), Ed25519.preferred())
                .run(stage -> {}));
    }
}

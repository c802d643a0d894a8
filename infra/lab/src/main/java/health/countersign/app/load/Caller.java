package health.countersign.app.load;

import health.countersign.app.attack.ConsortiumClients;
import health.countersign.app.attack.FhirSamples;
import health.countersign.app.client.Accepted;
import health.countersign.app.client.Outcomes.Outcome;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Opens cards and sends changes through public endpoints, as partner systems do.
 *
 * @param bytes size of each entry
 */
record Caller(ConsortiumClients clients, int bytes) {
    private static final String REASON = "load";

    /** Opens a card with its first clinical entry, so that no change under load starts a section. */
    Future<Card> open(OrganizationId author) {
        String patient = UUID.randomUUID().toString();
        return clients.open(author, Change.of(REASON).entry(FhirSamples.patient(patient)))
                .compose(opened -> {
                    Card card = new Card(opened.card(), patient, author);
                    return sendUntilTaken(card).map(card);
                });
    }

    /** Sends a change, once; completes when the websocket tells that it is committed. */
    Future<Times> send(Card card) {
        return send(card, clients.retrying()::sendUnlessTooMany);
    }

    /** The same, but while too many come at once it is sent again, as clients do that wait for an answer. */
    Future<Times> sendUntilTaken(Card card) {
        return send(card, clients.retrying()::send);
    }

    private Future<Times> send(Card card, Function<Supplier<Future<Response>>, Future<Response>> way) {
        Change change = Change.of(REASON).entry(LoadEntries.finding(card.patient(), bytes));
        String key = UUID.randomUUID().toString();
        return Accepted.success(way.apply(() -> clients.members().submit(card.author(), card.id(), change, key)))
                .compose(reply -> {
                    long accepted = System.nanoTime();
                    return clients.outcomes()
                            .of(Accepted.of(reply).change())
                            .compose(outcome -> times(accepted, outcome));
                });
    }

    private static Future<Times> times(long accepted, Outcome outcome) {
        if (!outcome.isCommitted()) {
            return Future.failedFuture("not committed: " + outcome.code());
        }
        Instant said = OffsetDateTime.parse(outcome.event().time()).toInstant();
        long ago = Duration.between(said, WallClock.system().instant()).toNanos();
        return Future.succeededFuture(new Times(accepted, System.nanoTime() - ago, outcome.nanoTime()));
    }
}

package health.countersign.lab.demo;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.client.EventStream;
import health.countersign.client.Response;
import health.countersign.client.Subscription;
import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.ScenarioRoleSelector;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.OutcomeCollector;
import health.countersign.lab.client.RetryingSender;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A client session with a running consortium. It has its own Vert.x instance and uses only public endpoints. */
public final class DemoClientSession implements AutoCloseable {
    private static final long TIMEOUT_NANOS = Duration.ofMinutes(3).toNanos();
    private static final JsonLimits AMENDMENT_LIMITS = JsonLimits.ofBytes(64_000_000);

    private final Vertx vertx = Vertx.vertx();
    private final BigchainDbLedger ledger;
    private final MemberClients members;
    private final LocalKeyTokenIssuer issuer;
    private final Map<OrganizationId, EventStream> streams = new HashMap<>();
    private final ConsortiumClients clients;

    /** Connects to the consortium that runs in the given directory, and subscribes to its event stream. */
    public DemoClientSession(ConsortiumDirectoryLayout files) throws IOException {
        ProgramAddresses addresses = ProgramAddresses.read(files.addresses());
        issuer = LocalKeyTokenIssuer.of(files);
        Consortium consortium = ConsortiumFile.read(files.consortium(), Ed25519.preferred());
        AccessTokenCache tokens = new AccessTokenCache(
                (caller, service) -> issuer.tokenAt(service, caller, "demo", LocalTokenScopes.ALL));
        ScenarioRoleSelector roles = new ScenarioRoleSelector(consortium.document());
        OutcomeCollector outcomes = new OutcomeCollector();
        ledger = new BigchainDbLedger(
                vertx,
                BigchainDbSettings.of(new BigchainDbSettings.Node(addresses.ledger(), addresses.ledgerStream())));
        members = new MemberClients(vertx, addresses.services(), tokens);
        RetryingSender retrying = new RetryingSender(vertx, TIMEOUT_NANOS);
        clients = new ConsortiumClients(vertx, consortium, addresses, files, members, retrying, outcomes, ledger);
        listen(roles.author());
    }

    private void listen(OrganizationId organization) {
        Subscription fromNow =
                new Subscription(List.of(clients.addresses().notification()), new JsonObject(), Subscription.NOW);
        streams.computeIfAbsent(
                organization,
                id -> EventStream.follow(
                                vertx,
                                fromNow,
                                () -> Future.succeededFuture(
                                        issuer.notificationToken(id, "demo", LocalTokenScopes.ALL)),
                                clients.outcomes())
                        .await());
    }

    /**
     * Subscribes to the events of all new cards, and returns the current consortium document.
     *
     * <p>Several subscriptions may be needed. If organizations share their new cards only with selected partners, no
     * single member sees every card. This method therefore subscribes on behalf of each founding medical organization
     * that has such partners.
     */
    public ConsortiumDocument listenAsAuthors() {
        ScenarioRoleSelector founders =
                new ScenarioRoleSelector(clients.consortium().document());
        ConsortiumDocument document = currentEpoch().document();
        founders.medical().stream().filter(document.partners()::containsKey).forEach(this::listen);
        return document;
    }

    /** Returns the consortium's latest epoch, as the author of the demo's medical entries knows it. */
    Epoch currentEpoch() {
        OrganizationId author = new ScenarioRoleSelector(clients.consortium().document()).author();
        Response response = clients.retrying()
                .send(() -> members.of(author).get("/v1/consortium/amendments"))
                .await();
        List<Amendment> amendments = response.isSuccess()
                ? StrictObjectReader.of(StrictJson.read(response.body().getBytes(), AMENDMENT_LIMITS))
                        .list("amendments", Amendment::of)
                : List.of();
        Epoch epoch = Epoch.first(clients.consortium());
        for (Amendment amendment : amendments) {
            epoch = epoch.next(amendment);
        }
        return epoch;
    }

    public ConsortiumClients clients() {
        return clients;
    }

    @Override
    public void close() {
        streams.values().forEach(EventStream::close);
        members.close();
        ledger.close();
        vertx.close().await();
    }
}

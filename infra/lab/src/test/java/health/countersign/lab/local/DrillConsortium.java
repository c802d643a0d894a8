package health.countersign.lab.local;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.client.RetryingSender;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The services of the example consortium in this JVM, for drills that replace Kafka or the ledger. Each service can be
 * restarted on its own, and then uses the addresses that are current at that time.
 */
final class DrillConsortium implements AutoCloseable {
    static final List<String> MEMBERS = List.of("hospital-a", "hospital-b", "clinic", "billing-office", "insurer");

    /** A card and the id of its Patient. */
    record Card(String id, String patient) {}

    final Vertx vertx = Vertx.vertx();
    final ConsortiumDirectoryLayout files;

    private final Path root;
    private final ConsortiumSettingsWriter folder;
    private final ProgramPorts ports = LocalPorts.anyFree();
    private final Map<String, String> deployments = new HashMap<>();
    private final MemberClients members;
    private InfrastructureEndpoints endpoints;

    /** Founds the consortium in {@code root/data}, and opens its lanes. */
    DrillConsortium(Path root, String kafka, LedgerAddress ledger, Optional<BlockchainTrustAnchor> chain)
            throws IOException {
        LogConfigurator.quiet(false);
        this.root = root;
        this.files = new ConsortiumDirectoryLayout(root.resolve("data"));
        this.folder = ConsortiumSettingsWriter.openOrCreate(
                files, FoundingTerms.localExample().withLanes(4), chain);
        use(kafka, ledger);
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        this.members = new MemberClients(
                vertx,
                ProgramAddresses.read(files.addresses()).services(),
                new AccessTokenCache(
                        (caller, service) -> issuer.tokenAt(service, caller, "drill", LocalTokenScopes.ALL)));
        run("consortium open @data --ledger " + ledger.api()).ok();
    }

    /** Sets the addresses for the services that start from now on. */
    void use(String kafka, LedgerAddress ledger) throws IOException {
        endpoints = InfrastructureEndpoints.plain(List.of(kafka), List.of(ledger));
        folder.writeAddresses(endpoints, ports);
    }

    /** Starts or restarts services. A name is a member's id, "validator" or "notification". */
    void start(List<String> names) throws IOException {
        stop(names);
        LocalServiceFactory factory = new LocalServiceFactory(files, endpoints, ports);
        Map<String, VerticleBase> all = factory.createAll(vertx, folder.organizations(), Map.of());
        Map<String, Future<String>> starting = new HashMap<>();
        names.forEach(name -> starting.put(name, vertx.deployVerticle(all.get(name))));
        starting.forEach((name, deployment) ->
                deployments.put(name, deployment.timeout(5, TimeUnit.MINUTES).await()));
    }

    void stop(List<String> names) {
        Future.join(names.stream()
                        .filter(deployments::containsKey)
                        .map(name -> vertx.undeploy(deployments.remove(name)))
                        .toList())
                .await();
    }

    /** Runs a command. An argument that starts with {@code @} is a path in the drill's directory. */
    CommandResult run(String command) {
        return CommandResult.runAt(root, command);
    }

    /** Runs a subcommand of {@code consortium} as a member. */
    CommandResult as(String member, String command) {
        return run("consortium %s --dir @data --as %s".formatted(command, member));
    }

    Response get(String member, String path) {
        return members.of(new OrganizationId(member)).get(path).await();
    }

    /** Sends a request with an idempotency key, retries it after transient failures, and requires its success. */
    Response post(String member, String path, Buffer body) {
        Optional<String> key = Optional.of(UUID.randomUUID().toString());
        return ConsortiumFixtures.succeeded(
                new RetryingSender(vertx, Duration.ofMinutes(1).toNanos())
                        .send(() -> members.of(new OrganizationId(member)).post(path, body, key))
                        .await());
    }

    /** Creates a card and waits for its commit. If no parties are given, all members are parties of the card. */
    Card open(String author, String... parties) {
        String patient = UUID.randomUUID().toString();
        Change opening = Change.of("drill").entry(FhirSamples.patient(patient));
        if (parties.length > 0) {
            opening.with("parties", new JsonArray(List.of(parties)));
        }
        AcceptedChange accepted = AcceptedChange.of(post(author, "/v1/cards", opening.json()));
        awaitCommitted(author, accepted.change());
        return new Card(accepted.card(), patient);
    }

    /** Submits an Observation with the given id, and returns the id of the acknowledged change. */
    String submit(String author, Card card, String observation) {
        return submit(author, card, FhirSamples.observation(observation, card.patient(), 70));
    }

    /** Submits a resource, and returns the id of the acknowledged change. */
    String submit(String author, Card card, byte[] resource) {
        String path = "/v1/cards/" + card.id();
        eventually(() -> assertThat(get(author, path).body().toString()).contains(card.patient()));
        return AcceptedChange.of(post(
                        author,
                        path + "/changes",
                        Change.of("drill").entry(resource).json()))
                .change();
    }

    /** Waits until the member has the change on the ledger, and returns the change's receipt. */
    JsonObject awaitCommitted(String member, String change) {
        eventually(
                () -> assertThat(get(member, "/v1/proposals/" + change).body().toString())
                        .contains("\"receipt\""));
        return get(member, "/v1/proposals/" + change).json().getJsonObject("receipt");
    }

    /** Waits until the member serves these Observations as committed entries of the card. */
    void awaitEntries(String member, Card card, String... observations) {
        eventually(() -> {
            Response response = ConsortiumFixtures.succeeded(get(member, "/v1/cards/" + card.id()));
            Object entries = JsonPointer.from("/sections/medical/entries").queryJson(response.json());
            assertThat(String.valueOf(entries)).as(member).contains(observations);
        });
    }

    /** Waits until the member has the given version of the consortium document on all lanes. */
    void awaitVersion(String member, int version) {
        eventually(() -> assertThat(ConsortiumFixtures.succeeded(get(member, "/v1/consortium/epochs"))
                        .json()
                        .getJsonArray("lanes"))
                .allMatch(lane -> ((JsonObject) lane).getInteger("version") == version));
    }

    @Override
    public void close() {
        stop(List.copyOf(deployments.keySet()));
        members.close();
        vertx.close().await();
    }
}

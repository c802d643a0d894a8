package health.countersign.lab.subscription;

import static health.countersign.lab.subscription.OrganizationClient.FEED;
import static health.countersign.lab.subscription.OrganizationClient.SCOPES;
import static health.countersign.lab.subscription.OrganizationClient.subscription;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalGatewayRunner;
import health.countersign.notification.NotificationSettings;
import health.countersign.notification.NotificationVerticle;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.LongRunning;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares 1,000 subscriptions with 1,000 webhooks, and prints the times. In each group, one endpoint never responds.
 * The method is described in {@code infra/compare/README.md}.
 */
@LongRunning
class SubscriptionSpeedIT {
    private static final OrganizationId SUBSCRIBER = new OrganizationId("hospital-b");
    private static final int COUNT = 1_000;
    private static final int DOWN = COUNT - 1;
    private static final String WEBHOOK = "webhook-";
    private static final String SUBSCRIPTION = "subscription-";

    private final Vertx vertx = Vertx.vertx();
    private final EndpointStub endpoints = new EndpointStub();
    private LocalConsortium consortium;
    private LocalGatewayRunner gateways;
    private OrganizationClient author;
    private OrganizationClient subscriber;

    /** A kind of write that notifies the first {@code matches} endpoints of a group, and the endpoint that is down. */
    private record Trigger(String group, int matches, String patient, String category) {}

    @BeforeEach
    void start(@TempDir Path directory) {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        consortium = ConsortiumFixtures.startLocal(
                files, FoundingTerms.localExample().withLanes(1));
        gateways = new LocalGatewayRunner(files, false, Optional.empty());
        gateways.start(List.of(SUBSCRIBER.value()));
        author = OrganizationClient.of(consortium, new OrganizationId("hospital-a"), SCOPES);
        subscriber = OrganizationClient.of(consortium, SUBSCRIBER, SCOPES);
    }

    @AfterEach
    void stop() {
        vertx.close().await();
        Optional.ofNullable(gateways).ifPresent(LocalGatewayRunner::close);
        Optional.ofNullable(consortium).ifPresent(LocalConsortium::close);
        endpoints.close();
    }

    @Test
    void notifiesEveryHealthyEndpointWhileOneIsDown() {
        String fewWebhooks = author.createPatient("Fewster");
        String allWebhooks = author.createPatient("Allport");
        String noWebhooks = author.createPatient("Norrell");
        createWebhooks(card("Fewster"), card("Allport"));
        createSubscriptions();
        endpoints.suspend(WEBHOOK + DOWN);
        endpoints.suspend(SUBSCRIPTION + DOWN);

        compare(21, new Trigger(WEBHOOK, 1, fewWebhooks, "none"), new Trigger(SUBSCRIPTION, 1, noWebhooks, "few"));
        compare(5, new Trigger(WEBHOOK, DOWN, allWebhooks, "none"), new Trigger(SUBSCRIPTION, DOWN, noWebhooks, "all"));

        endpoints.awaitFailedAttempt(WEBHOOK + DOWN);
        endpoints.awaitFailedAttempt(SUBSCRIPTION + DOWN);
    }

    private void compare(int rounds, Trigger webhooks, Trigger subscriptions) {
        List<Double> webhookMillis = new ArrayList<>();
        List<Double> subscriptionMillis = new ArrayList<>();
        int warmUp = rounds / 2;
        for (int round = 0; round < warmUp + rounds; round++) {
            webhookMillis.add(measure(webhooks));
            subscriptionMillis.add(measure(subscriptions));
        }
        double webhook = webhookMillis.stream().skip(warmUp).sorted().toList().get(rounds / 2);
        double subscription =
                subscriptionMillis.stream().skip(warmUp).sorted().toList().get(rounds / 2);
        System.out.printf(
                Locale.ROOT,
                "%d of %d notified: webhooks %.0f ms, subscriptions %.0f ms, ratio %.2f%n",
                webhooks.matches(),
                COUNT,
                webhook,
                subscription,
                subscription / webhook);
    }

    /** Returns the milliseconds from the start of a write until the last healthy endpoint has its notification. */
    private double measure(Trigger trigger) {
        List<List<EndpointStub.Arrival>> inboxes = IntStream.range(0, trigger.matches())
                .mapToObj(n -> endpoints.arrivals(trigger.group() + n))
                .toList();
        inboxes.forEach(List::clear);
        ObjectNode observation = SubscriptionSamples.observation(trigger.patient(), trigger.category());
        long start = System.nanoTime();
        String change = author.call("POST", "/fhir/Observation", observation)
                .at("/meta/versionId")
                .asText();
        until(() -> inboxes.stream().noneMatch(List::isEmpty));
        assertThat(inboxes)
                .allMatch(inbox -> inbox.size() == 1 && inbox.get(0).body().contains(change));
        return inboxes.stream()
                        .mapToLong(inbox -> inbox.get(0).nanos() - start)
                        .max()
                        .orElseThrow()
                / 1e6;
    }

    private void createSubscriptions() {
        List<String> created = IntStream.range(0, COUNT)
                .mapToObj(n -> subscriber.create(subscription(
                        FEED,
                        endpoints.url(SUBSCRIPTION + n),
                        "id-only",
                        "Observation?category=all," + (isAmongFew(n) ? "few" : "own" + n))))
                .toList();
        created.forEach(subscriber::awaitActive);
    }

    /** Spreads the webhooks over three owners, because creating a webhook reads all others of its owner. */
    private void createWebhooks(String fewCard, String allCard) {
        URI service = startWebhookService();
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(consortium.files());
        List<OrganizationClient> owners = Stream.of("hospital-b", "hospital-a", "clinic")
                .map(owner -> issuer.notificationToken(new OrganizationId(owner), "app", SCOPES))
                .map(token -> new OrganizationClient(service, token))
                .toList();
        eventually(() -> owners.get(0).call("GET", "/v1/subscriptions", ""));
        for (int n = 0; n < COUNT; n++) {
            List<String> cards =
                    List.of(allCard, isAmongFew(n) ? fewCard : UUID.randomUUID().toString());
            JsonObject filter =
                    JsonObject.of("types", List.of("committed"), "sections", List.of("medical"), "cards", cards);
            OrganizationClient client = owners.get(n % owners.size());
            client.call(
                    "POST", "/v1/subscriptions", JsonObject.of("url", endpoints.url(WEBHOOK + n), "filter", filter));
        }
    }

    /** Starts a second notification service, because the consortium's own allows only 20 webhooks. */
    private URI startWebhookService() {
        ConsortiumDirectoryLayout files = consortium.files();
        Map<String, String> issuer = Map.of(
                "issuer", LocalKeyTokenIssuer.ISSUER, "jwks", files.issuerKeys().toString());
        Map<String, Object> settings = Map.of(
                "http", Map.of("port", 0),
                "consortium", "consortium.json",
                "cursor-key", UUID.randomUUID().toString(),
                "kafka", Map.of("bootstrap-servers", consortium.addresses().kafka()),
                "auth",
                        Map.of(
                                "audience",
                                consortium.addresses().audiences().notification(),
                                "issuers",
                                Map.of("local", issuer)),
                "webhooks",
                        Map.of("organization", SUBSCRIBER.value(), "networks", "127.0.0.1", "subscriptions", COUNT));
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        NotificationVerticle service = new NotificationVerticle(
                Settings.read(NotificationSettings.class, files.organization(SUBSCRIBER), settings, Map.of()),
                new VerticleDependencies(InstantSource.system(), metrics, new HealthCheckRegistry(metrics)));
        vertx.deployVerticle(service).await();
        return URI.create("http://127.0.0.1:" + service.port());
    }

    private String card(String family) {
        return author.call("GET", "/v1/cards?identifier=https://ehr.test/patients%7C" + family, "")
                .at("/cards/0")
                .asText();
    }

    private static boolean isAmongFew(int index) {
        return index == 0 || index == DOWN;
    }
}

package health.countersign.notification;

import health.countersign.platform.auth.SingleIssuerSettingsFactory;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.FreePortAllocator;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** An additional replica of a fixture's service. It runs in its own process, so that a test can kill it. */
record ChildReplica(ChildJvmProcess program, int port) implements AutoCloseable {
    /**
     * Starts the replica.
     *
     * @param directory the fixture's directory
     */
    static ChildReplica start(NotificationFixture fixture, Path directory, Map<String, Object> webhooks)
            throws IOException {
        int port = FreePortAllocator.take(1).get(0);
        Map<String, Object> issuer = Map.of(
                "issuer",
                "http://issuer.local",
                "jwks",
                "jwks.json",
                "organizations",
                SingleIssuerSettingsFactory.ORGANIZATIONS);
        JsonObject settings = new JsonObject()
                .put("management", Map.of("port", 0))
                .put("http", Map.of("port", port))
                .put("auth", Map.of("audience", "countersign", "issuers", Map.of("local", issuer)))
                .put("kafka", Map.of("bootstrap-servers", fixture.brokers()))
                .put("consortium", "consortium.json")
                .put("cursor-key", NotificationFixture.CURSOR_KEY)
                .put("stream", Map.of("reads", "reads-of-child.jsonl"))
                .put("webhooks", webhooks);
        Path file = Files.writeString(directory.resolve("child.json"), settings.encode());
        return new ChildReplica(ChildJvmProcess.start(directory, NotificationMain.class, file.toString()), port);
    }

    void awaitLeadership() {
        program.awaitOutput("this replica is now the leader for webhook delivery");
        program.awaitOutput("/v1/subscriptions");
    }

    @Override
    public void close() {
        program.kill();
    }
}

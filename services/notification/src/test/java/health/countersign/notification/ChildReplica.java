package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.FreePorts;
import health.countersign.processes.JavaProgram;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One more replica of a stage's service, in a process of its own, so that it can be killed. */
record ChildReplica(Process process, int port, Path log) implements AutoCloseable {
    /** @param directory the stage's */
    static ChildReplica start(Stage stage, Path directory, Map<String, Object> webhooks) throws IOException {
        int port = FreePorts.take(1).get(0);
        Map<String, Object> issuer = Map.of("issuer", "http://issuer.local", "jwks", "jwks.json");
        JsonObject settings = new JsonObject()
                .put("management", Map.of("port", 0))
                .put("http", Map.of("port", port))
                .put("auth", Map.of("audience", "countersign", "issuers", Map.of("local", issuer)))
                .put("kafka", Map.of("bootstrap-servers", stage.brokers()))
                .put("consortium", "consortium.json")
                .put("cursor-key", Stage.CURSOR_KEY)
                .put("stream", Map.of("reads", "reads-of-child.jsonl"))
                .put("webhooks", webhooks);
        Path file = Files.writeString(directory.resolve("child.json"), settings.encode());
        Path log = directory.resolve("child.log");
        List<String> options = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        Process process = new ProcessBuilder(
                        JavaProgram.command(NotificationMain.class.getName(), options, List.of(file.toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return new ChildReplica(process, port, log);
    }

    void awaitLead() {
        until(() -> {
            String said = Files.readString(log);
            assertThat(process.isAlive()).as(said).isTrue();
            return said.contains("this replica delivers the webhooks") && said.contains("/v1/subscriptions");
        });
    }

    /** SIGKILL. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}

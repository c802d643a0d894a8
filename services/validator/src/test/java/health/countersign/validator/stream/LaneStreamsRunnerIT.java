package health.countersign.validator.stream;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topics;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.tracing.Tracer;
import health.countersign.validator.MemberSigningFixture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaneStreamsRunnerIT {
    private final Vertx vertx = Vertx.vertx();
    private final MemberSigningFixture members = new MemberSigningFixture(1);
    private final AtomicInteger startAttempts = new AtomicInteger();

    @TempDir
    private Path directory;

    private EmbeddedBroker broker;
    private KafkaSettings kafka;
    private LaneStreamsRunner runner;
    private Path lockFile;

    @BeforeEach
    void startBroker() throws IOException {
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve("broker")));
        kafka = KafkaSettings.at(broker.bootstrapServers());
        await(Topics.create(vertx, kafka, 1));
        lockFile = Files.createDirectory(directory.resolve(StreamsSettings.APPLICATION))
                .resolve(".lock");
    }

    @AfterEach
    void stopProcessing() {
        await(runner.close());
        await(vertx.close());
        broker.close();
    }

    /** The test holds the lock in place of a Kafka Streams client that is slow to shut down. */
    @Test
    void retriesRestartUntilStateDirectoryIsUnlocked() throws IOException {
        startProcessing();
        until(() -> runner.running().succeeded());
        runner.setPaused(true);
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE)) {
            until(() -> tryLock(channel));
            startAttempts.set(0);
            runner.setPaused(false);

            // Pausing and resuming can cause one attempt each, so a third attempt is a retry.
            until(() -> startAttempts.get() >= 3);
            assertThat(runner.running().cause()).hasMessageContaining("not running");
        }

        until(() -> runner.running().succeeded());
    }

    @Test
    void retriesFirstStartUntilStateDirectoryIsUnlocked() throws IOException {
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(tryLock(channel)).isTrue();
            startProcessing();
            assertThat(runner.running().cause()).hasMessageContaining("not running");
        }

        until(() -> runner.running().succeeded());
        assertThat(startAttempts).hasValueGreaterThan(1);
    }

    private void startProcessing() {
        StreamsSettings settings = Settings.of(StreamsSettings.class, Map.of("directory", directory.toString()));
        runner = await(LaneStreamsRunner.start(vertx, this::createTopology, settings.limitThreads(1, 1), kafka));
    }

    private Topology createTopology() {
        startAttempts.incrementAndGet();
        return members.topology(
                Settings.of(BatchPacingSettings.class, Map.of()),
                new LaneMetrics(new SimpleMeterRegistry(), Tracer.OFF));
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException stillHeld) {
            return false;
        }
    }
}

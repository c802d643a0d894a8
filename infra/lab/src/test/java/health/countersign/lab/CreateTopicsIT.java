package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.platform.log.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CreateTopicsIT {
    @TempDir
    private Path directory;

    @AutoClose
    private EmbeddedBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve("kafka")));
        ConsortiumSettingsWriter.openOrCreate(
                new ConsortiumDirectoryLayout(directory),
                FoundingTerms.localExample().withLanes(4));
    }

    @Test
    void createsMissingTopicsIdempotently() throws Exception {
        create("").ok();

        assertThat(create("").ok().lines())
                .containsAll(Arrays.stream(Topic.values()).map(Topic::wire).toList());
    }

    @Test
    void reportsMisconfiguredTopic() throws Exception {
        create("");

        create("replication: 3").is(ExitCode.NO, Topic.PROPOSALS.wire() + " has 1 replicas (expected at least 3)");
    }

    @Test
    void reportsUnknownSetting() throws Exception {
        create("replicas: 3").is(ExitCode.USAGE, "unknown key 'kafka.replicas' in the settings file");
    }

    private CommandResult create(String extraSetting) throws Exception {
        Path settings = directory.resolve("operator.yaml");
        Files.writeString(
                settings,
                "consortium: consortium.json%nkafka:%n  bootstrap-servers: [\"%s\"]%n  %s%n"
                        .formatted(broker.bootstrapServers(), extraSetting));
        return CommandResult.run("topics", "create", "--settings", settings.toString());
    }
}

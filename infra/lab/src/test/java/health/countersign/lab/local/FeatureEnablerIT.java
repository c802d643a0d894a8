package health.countersign.lab.local;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.ProtocolFeature;
import health.countersign.lab.ConsortiumFixtures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureEnablerIT {
    private final List<String> reports = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void enablesEachFeatureOnceAndOnlyWithEnoughRecoveryKeys() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        ConsortiumFixtures.foundWithoutFeatures(
                files, FoundingTerms.localExample().withLanes(2));
        Path keys = files.offline().resolve("clinic");
        Path stick = Files.move(keys, directory.resolve("stick"));
        try (LocalConsortium local = ConsortiumFixtures.startLocal(files)) {
            FeatureEnabler.apply(local.files(), reports::add);
            CommandResult.runIn(files, "consortium", "status").is(0, "at version 1", "features that are not enabled");

            Files.move(stick, keys);
            FeatureEnabler.apply(files, reports::add);
            FeatureEnabler.apply(files, reports::add);

            assertThat(CommandResult.runIn(files, "consortium", "status").ok().text())
                    .contains("All lanes are at version 3")
                    .doesNotContain("not enabled");
            assertThat(reports)
                    .satisfiesExactly(
                            warning -> assertThat(warning).contains("too few recovery keys", "consortium amend"),
                            first -> assertThat(first).contains("attachments").doesNotContain("relationships"),
                            second -> assertThat(second).endsWith("features admission, relationships"));
            assertThat(String.join("\n", reports)).contains(ProtocolFeature.supportedNames());
        }
    }
}

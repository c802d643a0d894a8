package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks properties of the GitHub Actions workflows that actionlint does not know about. */
class WorkflowsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Map<String, Integer> FIRST_VERSION_ON_NODE_24 = Map.of(
            "actions/checkout", 5,
            "actions/setup-go", 6,
            "actions/setup-java", 5,
            "actions/setup-node", 5,
            "actions/setup-python", 6,
            "actions/upload-artifact", 6,
            "mamba-org/setup-micromamba", 3);

    @Test
    void everyActionRunsOnNode24() throws IOException {
        assertThat(find(".github", "uses: (\\S+)@v(\\d+)")).isNotEmpty().allSatisfy(action -> {
            assertThat(FIRST_VERSION_ON_NODE_24).containsKey(action.group(1));
            assertThat(Integer.parseInt(action.group(2)))
                    .as(action.group())
                    .isGreaterThanOrEqualTo(FIRST_VERSION_ON_NODE_24.get(action.group(1)));
        });
    }

    @Test
    void releaseBuildsItsImagesLikeTheTests() throws IOException {
        assertThat(Files.readString(ROOT.resolve(".github/workflows/release.yml")))
                .doesNotContain("docker build")
                .containsSubsequence(
                        ".ci/release \"$VERSION\"",
                        "sudo infra/images/build base",
                        "sudo infra/images/build java",
                        "infra/images/build release \"$VERSION\"",
                        "docker image ls \"countersign/*:$VERSION\"",
                        "docker save");
        assertThat(find("infra/images/build", "--build-arg SERVICE=")).hasSize(1);
    }

    @Test
    void releaseShipsTheLedgerImageWithItsOwnVersion() throws IOException {
        assertThat(Files.readString(ROOT.resolve("infra/images/build")))
                .containsSubsequence("release() {", "docker tag \"$bigchaindb\" \"countersign/bigchaindb:$1\"");
    }

    private static List<MatchResult> find(String fileOrDirectory, String pattern) throws IOException {
        List<MatchResult> matches = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(ROOT.resolve(fileOrDirectory))) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                Pattern.compile(pattern)
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(matches::add);
            }
        }
        return matches;
    }
}

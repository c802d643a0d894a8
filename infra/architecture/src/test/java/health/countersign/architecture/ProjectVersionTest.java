package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.ReleasedApiBaseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the files outside Maven's control state the same version numbers as the POM. */
class ProjectVersionTest {
    private static final Path ROOT = Path.of("../..");

    @ParameterizedTest
    @CsvSource({
        "helm/countersign/Chart.yaml, ^version: (.*)",
        "helm/countersign/Chart.yaml, ^appVersion: (.*)",
        "services/Dockerfile, ^ARG VERSION=(.*)",
        "common/client/README.md, countersign-client</artifactId>\\s*<version>(.*)</version>"
    })
    void fileStatesTheVersionOfThePom(String file, String pattern) throws IOException {
        String version = find("pom.xml", "^  <version>(.*)</version>").get(0);

        assertThat(find(file, pattern)).containsExactly(version);
    }

    @Test
    void interfacesOfTheLatestReleaseInTheChangelogAreRecorded() throws IOException {
        assertThat(find("CHANGELOG.md", "^## (\\d+\\.\\d+\\.\\d+) - ")).startsWith(ReleasedApiBaseline.version());
    }

    private static List<String> find(String file, String pattern) throws IOException {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

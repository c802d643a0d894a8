package health.countersign.gateway.x12;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.x12.syntax.InterchangeReader;
import health.countersign.platform.settings.Settings;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Example X12 files with fictitious patients. */
final class ExampleClaimFiles {
    static final String PROFESSIONAL = text("professional.837");
    static final String INSTITUTIONAL = text("institutional.837");
    static final X12Settings SETTINGS = Settings.of(X12Settings.class, Map.of());

    private ExampleClaimFiles() {}

    static ClaimFile read(String text) {
        return ClaimFile.read(Buffer.buffer(text), SETTINGS);
    }

    /** Returns the segments of an X12 response after checking its counts and control numbers. */
    static List<String> segments(String response) {
        assertThat(InterchangeReader.read(response.getBytes(UTF_8)))
                .flatExtracting(interchange -> interchange.groups())
                .allSatisfy(group -> {
                    assertThat(group.errors()).isEmpty();
                    assertThat(group.sets()).allMatch(set -> set.errors().isEmpty());
                });
        assertThat(response.lines().findFirst().orElseThrow()).hasSize(106);
        return response.lines()
                .map(line -> line.substring(0, line.length() - 1))
                .toList();
    }

    private static String text(String name) {
        return Uncheck.get(() -> IOUtils.toString(ExampleClaimFiles.class.getResource(name), UTF_8));
    }
}

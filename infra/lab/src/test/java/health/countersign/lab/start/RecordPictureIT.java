package health.countersign.lab.start;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates the screenshot in README.md, which shows the first link of the start page. Copy it from {@code target} to
 * {@code docs}.
 */
@LongRunning
class RecordPictureIT {
    private static final Path PICTURE = Path.of("target", "record.png");

    @Test
    void capturesFirstSamplePatient(@TempDir Path directory) {
        try (Chromium chromium = Chromium.start();
                UpFixture up =
                        UpFixture.start(directory, Map.of("JAVA_TOOL_OPTIONS", "-Duser.name=alex"), "--samples")) {
            Page page = UpFixture.follow(up.openStartPage(chromium, Chromium.WIDE), "Miriam Castellano");
            assertThat(page.locator("button.verification")).containsText("verified");
            assertThat(page.locator(".flowsheet").first()).isVisible();
            page.screenshot(new Page.ScreenshotOptions().setPath(PICTURE));
        }
        assertThat(PICTURE).isNotEmptyFile();
    }
}

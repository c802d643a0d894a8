package health.countersign.lab.start;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import health.countersign.platform.http.Chromium;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code up --network}, whose samples and demonstrations must work although claims have relationships. */
class NetworkStartPageIT {
    @Test
    void samplesLoadAndCompetitorsAreLockedOut(@TempDir Path directory) throws IOException {
        try (Chromium chromium = Chromium.start();
                UpFixture up = UpFixture.start(directory, "--network");
                Page start = up.openStartPage(chromium, Chromium.WIDE)) {
            assertThat(up.process().output()).doesNotContain("could not add");

            Locator panel = UpFixture.demonstrate(start, "competitor");
            UpFixture.assertExpectedOutcome(panel);
            assertThat(panel.textContent())
                    .contains("Insurer reads the claim", "Rival Insurer cannot read the claim", "HTTP status 403");
            assertThat(start.locator("#sites a").allTextContents())
                    .containsExactly("East Pediatrics", "South Orthopedics");
            assertThat(Chromium.a11yViolations(start)).isEmpty();
            UpFixture.DEMONSTRATIONS.forEach(
                    name -> UpFixture.assertExpectedOutcome(UpFixture.demonstrate(start, name)));
        }
    }
}

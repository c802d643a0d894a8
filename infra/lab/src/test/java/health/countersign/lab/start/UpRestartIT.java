package health.countersign.lab.start;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.LoggedWarnings;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts {@code countersign up} several times in one directory. */
@LongRunning
class UpRestartIT {
    /** Replaces a page's access token with an expired one, which the service also rejects. */
    private static final String EXPIRE_TOKEN = """
            () => {
              const key = 'countersign.record.access';
              const token = `e30.${btoa('{"exp":1}')}.`;
              sessionStorage[key] = JSON.stringify({ ...JSON.parse(sessionStorage[key]), token });
            }
            """;

    @Test
    void samplesAreOptionalAndCanBeAddedLater(@TempDir Path directory) throws IOException {
        try (Chromium chromium = Chromium.start()) {
            try (UpFixture up = UpFixture.start(directory)) {
                Page start = up.openStartPage(chromium, Chromium.NARROW);
                assertThat(start.locator("#no-patients")).isVisible();
                assertThat(start.locator("#no-demonstrations")).isVisible();
                assertThat(start.locator("#demonstrations")).isHidden();
                assertThat(Chromium.a11yViolations(start)).isEmpty();
                assertThat(UpFixture.follow(start, "Dashboard").locator("#empty"))
                        .containsText("no changes yet");
                assertThat(up.process().output()).doesNotContain("No browser");
            }
            Files.delete(new ConsortiumDirectoryLayout(directory.resolve("data")).log());
            try (UpFixture up = UpFixture.start(directory, "--samples", "--gateway", "clinic")) {
                assertThat(LoggedWarnings.in(up.files().log().getParent())).isEmpty();
                assertThat(up.openStartPage(chromium, Chromium.WIDE).locator(".patient"))
                        .hasCount(6);
                assertThat(up.process().output()).contains("needs the option --gateway hospital-a");
                runDemonstrations(up, chromium);
            }
            try (UpFixture up = UpFixture.start(directory)) {
                runDemonstrations(up, chromium);
            }
        }
    }

    @Test
    void openPagesRenewTheirSignInAfterARestart(@TempDir Path directory) {
        try (Chromium chromium = Chromium.start()) {
            Page start = chromium.page(Chromium.WIDE);
            List<String> addresses;
            Page dashboard;
            try (UpFixture up = UpFixture.start(directory)) {
                addresses = printedAddresses(up);
                start.navigate(up.link().toString());
                dashboard = UpFixture.follow(start, "Dashboard");
                assertThat(dashboard.locator("#state-text")).hasText("live");
            }
            assertThat(dashboard.locator("#state-text")).not().hasText("live");
            dashboard.evaluate(EXPIRE_TOKEN);

            try (UpFixture up = UpFixture.start(directory)) {
                assertThat(printedAddresses(up)).hasSizeGreaterThan(10).isEqualTo(addresses);
                assertThat(dashboard.locator("#state-text")).hasText("live");
                assertThat(dashboard.locator("#access")).isHidden();
                start.reload();
                assertThat(start.locator("#content")).isVisible();
            }
        }
    }

    private static List<String> printedAddresses(UpFixture up) {
        return Pattern.compile("127\\.0\\.0\\.1:\\d+")
                .matcher(up.process()
                        .awaitOutput("(?s)Start page: (.*?/v1/messages){3}")
                        .group())
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static void runDemonstrations(UpFixture up, Chromium chromium) {
        Page start = up.openStartPage(chromium, Chromium.WIDE);
        UpFixture.DEMONSTRATIONS.forEach(name -> UpFixture.assertExpectedOutcome(UpFixture.demonstrate(start, name)));
    }
}

package health.countersign.lab.start;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.LabMain;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.ChildJvmProcess;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** A running {@code countersign up} command, with the link that it printed. */
record UpFixture(ChildJvmProcess process, ConsortiumDirectoryLayout files, URI link) implements AutoCloseable {
    static final List<String> DEMONSTRATIONS = List.of("signatures", "claim", "warning", "tampering");

    static UpFixture start(Path directory, String... options) {
        return start(directory, Map.of(), options);
    }

    static UpFixture start(Path directory, Map<String, String> environment, String... options) {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        String[] arguments = Stream.concat(
                        Stream.of(
                                "up", "--free-ports", "--dir", files.directory().toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        ChildJvmProcess process = ChildJvmProcess.start(directory, environment, LabMain.class, arguments);
        String link = process.awaitOutput("(?s)Start page: (\\S+).*\\nup after .*/v1/messages")
                .group(1);
        return new UpFixture(process, files, URI.create(link));
    }

    Page openStartPage(Chromium chromium, int width) {
        Page page = chromium.page(width);
        page.navigate(link.toString());
        assertThat(page.locator("#content")).isVisible();
        return page;
    }

    /** Starts a demonstration on the start page, and returns the panel that shows its progress. */
    static Locator demonstrate(Page startPage, String name) {
        Locator demonstration = startPage.locator(".demonstration[data-name=" + name + "]");
        demonstration.locator("button").click();
        return demonstration.locator(".panel");
    }

    /** Waits until a demonstration has ended, and asserts that it had the expected outcome. */
    static void assertExpectedOutcome(Locator panel) {
        assertThat(panel.locator(".verdict")).hasCount(1);
        Assertions.assertThat(panel.getAttribute("data-outcome"))
                .as(panel.textContent())
                .isEqualTo("expected");
    }

    /** Clicks a link of the start page, and returns the tab that it opens. */
    static Page follow(Page startPage, String name) {
        return startPage
                .context()
                .waitForPage(() -> startPage
                        .getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name))
                        .click());
    }

    @Override
    public void close() {
        process.stop();
    }
}

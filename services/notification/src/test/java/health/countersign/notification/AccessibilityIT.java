package health.countersign.notification;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.http.KeyboardNavigationChecker;
import health.countersign.platform.log.Topic;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the service's pages are usable with low vision, without a mouse, and on a phone. */
class AccessibilityIT {

    @TempDir
    static Path directory;

    @AutoClose
    private static NotificationFixture fixture;

    @AutoClose
    private static Chromium chromium;

    @BeforeAll
    static void start() throws IOException {
        chromium = Chromium.start();
        fixture = NotificationFixture.start(directory, 10_000, NotificationFixture.DEFAULTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void dashboardIsAccessible(int width) throws IOException {
        EventFactory eventFactory = new EventFactory(fixture.members(), width);
        Proposal proposal = eventFactory.propose(eventFactory.card(0), Section.BILLING, TestMembers.MERIDIAN);
        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(proposal));
        Page page = open(width, "/#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertVisible(page, "#change-" + proposal.id());
        assertThat(KeyboardNavigationChecker.unreachableElements(page)).isEmpty();

        page.locator("#find").fill(proposal.id().hex());
        page.keyboard().press("Enter");
        assertVisible(page, ".detail .step");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(KeyboardNavigationChecker.unreachableElements(page)).isEmpty();

        page.keyboard().press("Escape");
        page.locator("#members").click();
        assertVisible(page, ".members");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        page.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void apiDocumentationIsAccessible(int width) throws IOException {
        Page page = open(width, "/docs");
        assertVisible(page, ".opblock");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        assertThat(KeyboardNavigationChecker.unreachableElements(page)).isEmpty();

        page.locator(".opblock-summary-control").first().press("Enter");
        page.locator(".try-out__btn").press("Enter");
        assertVisible(page, ".execute");
        assertThat(Chromium.a11yViolations(page)).isEmpty();
        page.close();
    }

    private static Page open(int width, String path) {
        Page page = chromium.page(width);
        page.navigate("http://127.0.0.1:" + fixture.port() + path);
        return page;
    }

    private static void assertVisible(Page page, String selector) {
        assertThat(page.locator(selector).first()).isVisible();
    }
}

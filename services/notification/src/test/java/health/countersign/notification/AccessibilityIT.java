package health.countersign.notification;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.http.KeyboardNavigationChecker;
import health.countersign.platform.log.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the service's pages are usable with low vision, without a mouse, and on a phone. */
class AccessibilityIT {
    /** A window height at which the list of members has to scroll. */
    private static final int LOW_WINDOW = 480;

    private static final String LABEL_IN_NAME = """
        async () => (await window.axe.run(document, { runOnly: ['label-content-name-mismatch'] }))
          .violations.flatMap((rule) => rule.nodes.map((node) => node.html))
        """;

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
        assertAccessible(page);
        assertThat(KeyboardNavigationChecker.unreachableElements(page)).isEmpty();

        page.keyboard().press("Escape");
        page.locator("#members").click();
        assertVisible(page, ".members");
        assertAccessible(page);
        page.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {Chromium.WIDE, Chromium.NARROW})
    void busyDashboardIsAccessible(int width) throws IOException {
        Proposal last = commitWithoutAllResponses(new EventFactory(fixture.members(), width + 1));
        Page page = open(width, "/#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertVisible(page, "#change-%s .chip[data-answer=unneeded]".formatted(last.id()));
        assertAccessible(page);

        page.locator("#flow").press("Home");
        assertVisible(page, ".detail .step");
        assertAccessible(page);

        page.locator("#flow").evaluate("list => { list.scrollTop = list.scrollHeight; }");
        assertThat(page.locator("#change-" + last.id())).hasCount(0);
        assertAccessible(page);

        page.locator(".facts button").press("Enter");
        page.keyboard().press("Escape");
        assertVisible(page, ".card-filter");
        assertAccessible(page);

        page.setViewportSize(width, LOW_WINDOW);
        page.locator("#members").click();
        assertVisible(page, ".members");
        assertAccessible(page);
        page.close();
    }

    /** Commits more changes than the list renders at once, each before all reviewers have responded. */
    private static Proposal commitWithoutAllResponses(EventFactory eventFactory) {
        List<Proposal> proposals =
                Stream.generate(() -> eventFactory.medical(0)).limit(25).toList();
        for (Proposal proposal : proposals) {
            fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(proposal));
        }
        fixture.commit(eventFactory, proposals, TestMembers.ST_MARY, TestMembers.NORTHSTAR);
        return proposals.get(proposals.size() - 1);
    }

    /** Checks both color schemes, and also the rule for WCAG 2.5.3, which this version of axe omits by default. */
    private static void assertAccessible(Page page) throws IOException {
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(
                    new Page.EmulateMediaOptions().setColorScheme(scheme).setReducedMotion(ReducedMotion.REDUCE));
            assertThat(Chromium.a11yViolations(page)).isEmpty();
        }
        assertThat((List<?>) page.evaluate(LABEL_IN_NAME)).isEmpty();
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

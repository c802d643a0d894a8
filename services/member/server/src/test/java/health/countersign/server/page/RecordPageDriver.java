package health.countersign.server.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/** Operates the frame of the record page in browser tests: the search, the banner, the tabs and the badge. */
public final class RecordPageDriver {
    /** The end of the sentence that reports valid signatures. */
    public static final String VERIFIED = "signed, countersigned and unaltered";

    /** The end of the sentence that reports a committed change. */
    public static final String COUNTERSIGNED = "The other organizations have countersigned the change.";

    private final Page page;

    public RecordPageDriver(Page page) {
        this.page = page;
    }

    public void search(String text) {
        page.getByRole(AriaRole.SEARCHBOX).fill(text);
        page.keyboard().press("Enter");
    }

    public Locator banner() {
        return page.locator(".person");
    }

    public Locator badge() {
        return page.locator("button.verification");
    }

    public Locator tabs() {
        return page.locator(".tabs a");
    }

    public Locator selectedTab() {
        return page.locator(".tabs [aria-current=page]");
    }

    /** Selects a tab, and returns its content without waiting for it. */
    public Locator tab(String title) {
        tabs().getByText(title, new Locator.GetByTextOptions().setExact(true)).click();
        assertThat(selectedTab()).hasText(title);
        return page.locator(".tab-content");
    }

    /** Selects a tab, and returns the section with this heading. */
    public Locator section(String tab, String heading) {
        return tab(tab).getByRole(AriaRole.REGION, new Locator.GetByRoleOptions().setName(heading));
    }

    /** Waits until the record is displayed and all parts of the selected tab have loaded or failed. */
    public void awaitLoaded() {
        assertThat(selectedTab()).isVisible();
        assertThat(page.locator("main .loading")).hasCount(0);
    }

    /** Asserts that neither the banner nor any tab contains the text. */
    public void assertNowhere(String text) {
        awaitLoaded();
        for (String title : tabs().allTextContents()) {
            tab(title);
            awaitLoaded();
            assertThat(page.locator("main")).not().containsText(text);
        }
    }

    /** Clicks the badge, and returns the dialog with the verification's findings. */
    public Locator openVerification() {
        badge().click();
        return page.getByRole(AriaRole.DIALOG);
    }

    /** Asserts that the verification reports these findings and no failure. */
    public void assertVerification(String... findings) {
        Locator details = openVerification();
        for (String finding : findings) {
            assertThat(details).containsText(finding);
        }
        assertThat(details).not().containsText("✕");
        page.keyboard().press("Escape");
        assertThat(details).hasCount(0);
    }

    /** Returns the alert that reports a failed verification without a click. */
    public Locator verificationAlert() {
        return page.locator(".verification-alert").getByRole(AriaRole.ALERT);
    }
}

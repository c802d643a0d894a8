package health.countersign.lab;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.Chromium;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Adds a browser to the claim cycle. */
abstract class PayerPageTestBase extends X12PayerTestBase {
    @AutoClose
    static Chromium chromium;

    private final List<Page> opened = new ArrayList<>();

    /** The page that was opened last. */
    Page page;

    @BeforeAll
    static void startBrowser() {
        chromium = Chromium.start();
    }

    @AfterEach
    final void closePages() {
        opened.forEach(Page::close);
    }

    void open(String organization, String list) {
        open(organization, list, LocalTokenScopes.ALL);
    }

    void open(String organization, String list, Set<String> scopes) {
        openAddress(organization, "worklists=" + list, token(organization, scopes));
    }

    void openAddress(String organization, String query, String token) {
        page = chromium.page(Chromium.WIDE);
        opened.add(page);
        page.navigate("%s/record/?%s#token=%s".formatted(address(organization), query, token));
    }

    Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    void click(String name) {
        button(name).last().click();
    }

    /** Returns the rows of the work list that match a case-sensitive pattern, once the list has been read. */
    Locator rows(String text) {
        page.locator("main .count:not(:empty)").first().waitFor();
        return page.locator("main tbody tr").filter(new Locator.FilterOptions().setHasText(Pattern.compile(text)));
    }

    static String token(String organization, Set<String> scopes) {
        return LocalKeyTokenIssuer.of(files()).token(new OrganizationId(organization), "clerk", scopes);
    }

    static ConsortiumDirectoryLayout files() {
        return new ConsortiumDirectoryLayout(directory.resolve("data"));
    }
}

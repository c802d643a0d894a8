package health.countersign.notification;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.domain.Amendment;
import health.countersign.domain.CardId;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.log.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the dashboard in a real browser, if this machine has a Chromium. */
class DashboardIT {
    private static final int WIDTH = 1440;
    private static final AtomicInteger SEEDS = new AtomicInteger(17);

    @TempDir
    static Path directory;

    @AutoClose
    private static NotificationFixture fixture;

    @AutoClose
    private static Chromium chromium;

    /**
     * The factory for this test's events. All tests share the Kafka topics, so each test uses its own random seed to
     * get unique change ids.
     */
    private final EventFactory eventFactory = new EventFactory(fixture.members(), SEEDS.getAndIncrement());

    @BeforeAll
    static void start() throws IOException {
        chromium = Chromium.start();
        fixture = NotificationFixture.start(directory, 10_000, NotificationFixture.DEFAULTS);
    }

    @Test
    void showsApprovalsLiveUntilCommit() {
        Page page = open("#token=" + fixture.token(TestMembers.RIVERSIDE));
        Proposal proposal = eventFactory.medical(0);
        Locator row = page.locator("#change-" + proposal.id());

        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(proposal));
        assertThat(row.locator(".chip[data-answer=awaited]")).hasCount(4);
        fixture.append(Topic.ANSWERS, 0, eventFactory.approved(proposal, TestMembers.ST_MARY));
        assertThat(row.locator(".chip[data-answer=content]")).hasText("St. Mary Hospital");
        fixture.append(Topic.ANSWERS, 0, eventFactory.approved(proposal, TestMembers.NORTHSTAR));
        assertThat(row.locator(".chip[data-answer=header]")).hasText("Northstar Insurance");
        fixture.commit(eventFactory, List.of(proposal), TestMembers.ST_MARY, TestMembers.NORTHSTAR);

        assertThat(row.locator(".stage")).hasText("committed");
        assertThat(page.locator("#count-committed")).hasText("1");
        close(page);
    }

    @Test
    void showsRefusalReasonAndCardHistory() {
        Page page = open("#token=" + fixture.token(TestMembers.ST_MARY));
        CardId card = eventFactory.card(1);
        Proposal first = eventFactory.propose(card, Section.IDENTITY, TestMembers.RIVERSIDE);
        Proposal second = eventFactory.propose(card, Section.MEDICAL, TestMembers.LAKESIDE);
        fixture.commit(eventFactory, List.of(first), TestMembers.ST_MARY, TestMembers.NORTHSTAR);
        fixture.append(Topic.PROPOSALS, 1, eventFactory.submitted(second));
        fixture.append(
                Topic.ANSWERS,
                1,
                eventFactory.refused(second, TestMembers.RIVERSIDE, "encounter-outside", "/entries/0"));
        Locator row = page.locator("#change-" + second.id());

        assertThat(row.locator(".note")).hasText("Riverside Hospital refused: The entry begins outside its encounter.");
        row.click();

        assertThat(page.locator(".detail .step[data-kind=refused] .findings")).containsText("encounter-outside");
        assertThat(page.locator(".versions > li")).hasCount(2);
        assertThat(page.locator(".versions > li[data-stage=committed]")).containsText("Riverside Hospital");
        page.locator(".versions > li[data-stage=committed] button").click();
        assertThat(page.locator(".detail .step[data-kind=committed]")).containsText("transaction");
        close(page);
    }

    @Test
    void showsRemarksOnCommittedChange() {
        Page page = open("#token=" + fixture.token(TestMembers.ST_MARY));
        Proposal proposal = eventFactory.propose(eventFactory.card(0), Section.MEDICAL, TestMembers.LAKESIDE);
        ReviewFinding remark = new ReviewFinding("encounter-outside", "/entries/0");
        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(proposal));
        fixture.append(
                Topic.ANSWERS,
                0,
                eventFactory.approved(proposal, TestMembers.RIVERSIDE, remark, ReviewFinding.of("encounter-outside")));
        fixture.commit(eventFactory, List.of(proposal), TestMembers.ST_MARY, TestMembers.NORTHSTAR);
        Locator row = page.locator("#change-" + proposal.id());

        assertThat(row.locator(".stage")).hasText("committed");
        assertThat(row.locator(".note"))
                .hasText("Riverside Hospital commented: The entry begins outside its encounter. (and 1 more)");
        row.click();
        assertThat(page.locator(".detail .findings[data-kind=remark]")).containsText("at /entries/0");
        close(page);
    }

    @Test
    void showsLastActivityOfMembers() {
        Proposal proposal = eventFactory.medical(0);
        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(proposal));
        fixture.append(Topic.ANSWERS, 0, eventFactory.approved(proposal, TestMembers.LAKESIDE));
        Page page = open("#token=" + fixture.token(TestMembers.RIVERSIDE));
        page.locator("#members").click();

        assertThat(page.locator(".members li")).hasCount(5);
        assertThat(page.locator(".members li[data-silent=false]").first()).containsText("last active at");
        close(page);
    }

    @Test
    void showsCurrentVersionAndPendingAmendment() {
        Page page = open("#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertThat(page.locator("#consortium")).containsText("version 1");
        TestMembers second = fixture.members().amended();
        Amendment next = second.amended(
                        Set.of(new OrganizationId("hilltop")), Set.of(TestMembers.LAKESIDE), "2 of (role:medical)")
                .amendment();
        fixture.enter(second, 0, 1, 3);
        fixture.append(
                Topic.CONSORTIUM,
                0,
                new Event.AmendmentSigned(next.withSignatures(next.signatures().subList(1, 2))));
        page.locator("#members").click();

        assertThat(page.locator(".amendments li")).hasCount(2);
        assertThat(page.locator("#consortium")).containsText("version 2");
        assertThat(page.locator(".amendments li").first())
                .containsText("3 of 4 lanes use this version; waiting for: 2");
        assertThat(page.locator(".amendments li").last()).containsText("must still sign: Hospital hilltop");
        close(page);
    }

    @Test
    void browserEventSourceReconnectsAfterRestart() throws Exception {
        Page page = open("");
        String ticket = fixture.ticket(TestMembers.RIVERSIDE);
        page.evaluate("""
            ticket => new Promise(opened => {
              const heard = [];
              const source = new EventSource('/v1/events?types=submitted&ticket=' + ticket);
              source.addEventListener('open', opened);
              source.addEventListener('notification', event => {
                heard.push(JSON.parse(event.data).proposalid);
                document.body.dataset.heard = heard.join(' ');
              });
            })\
            """, ticket);
        String first = submit();
        assertThat(page.locator("body")).hasAttribute("data-heard", first);

        fixture.restart(10_000, NotificationFixture.DEFAULTS);
        String second = submit();

        assertThat(page.locator("body")).hasAttribute("data-heard", first + " " + second);
        page.close();
    }

    private String submit() {
        Proposal proposal = eventFactory.medical(2);
        fixture.append(Topic.PROPOSALS, 2, eventFactory.submitted(proposal));
        return proposal.id().hex();
    }

    @Test
    void asksForTokenWhenMissing() {
        Page page = open("");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("needs a token");
        page.close();
    }

    @Test
    void signOutRemovesTheChangesAndTheToken() {
        Page page = open("#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertThat(page.locator("#state-text")).hasText("live");

        page.locator("#sign-out").click();

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("You are signed out.");
        assertThat(page.locator("[id^=change-]")).hasCount(0);
        page.reload();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("needs a token");
        page.close();
    }

    @Test
    void viewerStaysSignedInUntilThePageIsHidden() {
        Page page = chromium.page(WIDTH);
        page.clock().install();
        page.navigate("http://127.0.0.1:" + fixture.port() + "/#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertThat(page.locator("#state-text")).hasText("live");
        Object sessionOfRecordPages = page.evaluate("localStorage['countersign.session']");

        for (int step = 0; step < 3; step++) {
            page.clock().fastForward("10:00");
        }
        page.locator("#members").click();
        assertThat(page.locator(".members li").first()).isVisible();
        Assertions.assertThat(page.evaluate("localStorage['countersign.session']"))
                .isEqualTo(sessionOfRecordPages);

        page.evaluate("Object.defineProperty(document, 'hidden', { value: true }).title");
        page.clock().fastForward("10:00");
        page.clock().fastForward("05:05");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("because of inactivity");
        page.close();
    }

    @Test
    void reportsDisconnectAndResumesFromCursor() {
        Page page = open("#token=" + fixture.token(TestMembers.RIVERSIDE));
        assertThat(page.locator("#state-text")).hasText("live");
        page.context().setOffline(true);
        fixture.restart(10_000, NotificationFixture.DEFAULTS);
        assertThat(page.locator("#notice")).containsText("no events are skipped");
        Proposal proposal = eventFactory.medical(2);
        fixture.append(Topic.PROPOSALS, 2, eventFactory.submitted(proposal));
        page.context().setOffline(false);

        assertThat(page.locator("#change-" + proposal.id())).isVisible();
        assertThat(page.locator("#state-text")).hasText("live");
        page.close();
    }

    private Page open(String hash) {
        Page page = chromium.page(WIDTH);
        page.navigate("http://127.0.0.1:" + fixture.port() + "/" + hash);
        return page;
    }

    private static void close(Page page) {
        Assertions.assertThat(chromium.errors()).isEmpty();
        page.close();
    }
}

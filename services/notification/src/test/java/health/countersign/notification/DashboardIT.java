package health.countersign.notification;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.domain.Amendment;
import health.countersign.domain.CardId;
import health.countersign.domain.Event;
import health.countersign.domain.Finding;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.http.Chromium;
import health.countersign.platform.log.Topic;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the dashboard in a real browser, if this machine has a Chromium. */
class DashboardIT {
    private static final int WIDTH = 1440;
    private static final double PATIENCE_MILLIS = 30_000;

    @TempDir
    static Path directory;

    private static Stage stage;
    private static Chromium chromium;

    private final Play play = new Play(stage.cast(), 17);

    @BeforeAll
    static void start() throws IOException {
        chromium = Chromium.start();
        stage = Stage.start(directory, 10_000, Stage.USUAL);
    }

    @AfterAll
    static void stop() {
        if (stage != null) {
            stage.close();
        }
        if (chromium != null) {
            chromium.close();
        }
    }

    @Test
    void approvalsFillUpLiveUntilTheChangeIsCommitted() {
        Page page = open("#token=" + stage.token(Cast.RIVERSIDE));
        Proposal proposal = play.propose(play.card(0), Section.MEDICAL, Cast.RIVERSIDE);
        Locator row = page.locator("#change-" + proposal.id());

        stage.append(Topic.PROPOSALS, 0, play.submitted(proposal));
        eventually(row.locator(".chip[data-answer=awaited]")).hasCount(4, counted());
        stage.append(Topic.ANSWERS, 0, play.approved(proposal, Cast.ST_MARY));
        eventually(row.locator(".chip[data-answer=content]")).hasText("St. Mary Hospital", texted());
        stage.append(Topic.ANSWERS, 0, play.approved(proposal, Cast.NORTHSTAR));
        eventually(row.locator(".chip[data-answer=header]")).hasText("Northstar Insurance", texted());
        stage.commit(play, List.of(proposal), Cast.ST_MARY, Cast.NORTHSTAR);

        eventually(row.locator(".stage")).hasText("committed", texted());
        eventually(page.locator("#count-committed")).hasText("1", texted());
        Assertions.assertThat(chromium.complaints()).isEmpty();
        page.close();
    }

    @Test
    void aRefusalShowsItsReasonAndACardItsHistory() {
        Page page = open("#token=" + stage.token(Cast.ST_MARY));
        CardId card = play.card(1);
        Proposal first = play.propose(card, Section.IDENTITY, Cast.RIVERSIDE);
        Proposal second = play.propose(card, Section.MEDICAL, Cast.LAKESIDE);
        stage.commit(play, List.of(first), Cast.ST_MARY, Cast.NORTHSTAR);
        stage.append(Topic.PROPOSALS, 1, play.submitted(second));
        stage.append(Topic.ANSWERS, 1, play.refused(second, Cast.RIVERSIDE, "encounter-outside", "/entries/0"));
        Locator row = page.locator("#change-" + second.id());

        eventually(row.locator(".note"))
                .hasText("Riverside Hospital refused: The entry begins outside its encounter.", texted());
        row.click();

        eventually(page.locator(".detail .step[data-kind=refused] .findings"))
                .containsText("encounter-outside", contained());
        eventually(page.locator(".versions > li")).hasCount(2, counted());
        eventually(page.locator(".versions > li[data-stage=committed]"))
                .containsText("Riverside Hospital", contained());
        page.locator(".versions > li[data-stage=committed] button").click();
        eventually(page.locator(".detail .step[data-kind=committed]")).containsText("transaction", contained());
        Assertions.assertThat(chromium.complaints()).isEmpty();
        page.close();
    }

    @Test
    void whatSomebodyFoundOddIsShownThoughItIsCommitted() {
        Page page = open("#token=" + stage.token(Cast.ST_MARY));
        Proposal proposal = play.propose(play.card(0), Section.MEDICAL, Cast.LAKESIDE);
        Finding odd = new Finding("encounter-outside", "/entries/0");
        stage.append(Topic.PROPOSALS, 0, play.submitted(proposal));
        stage.append(Topic.ANSWERS, 0, play.approved(proposal, Cast.RIVERSIDE, odd, Finding.of("encounter-outside")));
        stage.commit(play, List.of(proposal), Cast.ST_MARY, Cast.NORTHSTAR);
        Locator row = page.locator("#change-" + proposal.id());

        eventually(row.locator(".stage")).hasText("committed", texted());
        eventually(row.locator(".note"))
                .hasText("Riverside Hospital remarked: The entry begins outside its encounter. (and 1 more)", texted());
        row.click();
        eventually(page.locator(".detail .findings[data-kind=remark]")).containsText("at /entries/0", contained());
        Assertions.assertThat(chromium.complaints()).isEmpty();
        page.close();
    }

    @Test
    void whoHasBeenSilentIsSaid() {
        Proposal proposal = play.propose(play.card(0), Section.MEDICAL, Cast.RIVERSIDE);
        stage.append(Topic.PROPOSALS, 0, play.submitted(proposal));
        stage.append(Topic.ANSWERS, 0, play.approved(proposal, Cast.LAKESIDE));
        Page page = open("#token=" + stage.token(Cast.RIVERSIDE));
        page.locator("#members").click();

        eventually(page.locator(".members li")).hasCount(5, counted());
        eventually(page.locator(".members li[data-silent=false]").first()).containsText("heard at", contained());
        Assertions.assertThat(chromium.complaints()).isEmpty();
        page.close();
    }

    @Test
    void theVersionInForceAndWhoHasSignedTheNextAreShown() {
        Page page = open("#token=" + stage.token(Cast.RIVERSIDE));
        eventually(page.locator("#consortium")).containsText("version 1", contained());
        Cast second = stage.cast().amended();
        Amendment next = second.amended(
                        Set.of(new OrganizationId("hilltop")), Set.of(Cast.LAKESIDE), "2 of (role:medical)")
                .amendment();
        stage.enter(second, 0, 1, 3);
        stage.append(
                Topic.CONSORTIUM,
                0,
                new Event.AmendmentSigned(next.signedBy(next.signatures().subList(1, 2))));
        page.locator("#members").click();

        eventually(page.locator(".amendments li")).hasCount(2, counted());
        eventually(page.locator("#consortium")).containsText("version 2", contained());
        eventually(page.locator(".amendments li").first())
                .containsText("3 of 4 lanes have entered it; not yet: 2", contained());
        eventually(page.locator(".amendments li").last())
                .containsText("must still sign: Hospital hilltop", contained());
        Assertions.assertThat(chromium.complaints()).isEmpty();
        page.close();
    }

    @Test
    void anEventSourceOfAPageComesBackByItselfAfterARestart() throws Exception {
        Page page = open("");
        String ticket = new JsonObject(Http.post(stage, "/v1/tickets", stage.token(Cast.RIVERSIDE))
                        .body())
                .getString("ticket");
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
        eventually(page.locator("body")).hasAttribute("data-heard", first, attributed());

        stage.restart(10_000, Stage.USUAL);
        String second = submit();

        eventually(page.locator("body")).hasAttribute("data-heard", first + " " + second, attributed());
        page.close();
    }

    private String submit() {
        Proposal proposal = play.propose(play.card(2), Section.MEDICAL, Cast.RIVERSIDE);
        stage.append(Topic.PROPOSALS, 2, play.submitted(proposal));
        return proposal.id().hex();
    }

    @Test
    void withoutATokenThePageSaysWhatItNeeds() {
        Page page = open("");

        eventually(page.getByRole(AriaRole.DIALOG)).containsText("needs a token", contained());
        page.close();
    }

    @Test
    void thePageSaysThatItIsDisconnectedAndGoesOnWhereItWas() {
        Page page = open("#token=" + stage.token(Cast.RIVERSIDE));
        eventually(page.locator("#state-text")).hasText("live", texted());
        page.context().setOffline(true);
        stage.restart(10_000, Stage.USUAL);
        eventually(page.locator("#notice")).containsText("nothing is skipped", contained());
        Proposal proposal = play.propose(play.card(2), Section.MEDICAL, Cast.RIVERSIDE);
        stage.append(Topic.PROPOSALS, 2, play.submitted(proposal));
        page.context().setOffline(false);

        eventually(page.locator("#change-" + proposal.id())).isVisible(visible());
        eventually(page.locator("#state-text")).hasText("live", texted());
        page.close();
    }

    private Page open(String hash) {
        Page page = chromium.page(WIDTH);
        page.navigate("http://127.0.0.1:" + stage.port() + "/" + hash);
        return page;
    }

    private static LocatorAssertions eventually(Locator locator) {
        return assertThat(locator);
    }

    private static LocatorAssertions.HasAttributeOptions attributed() {
        return new LocatorAssertions.HasAttributeOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.HasTextOptions texted() {
        return new LocatorAssertions.HasTextOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.HasCountOptions counted() {
        return new LocatorAssertions.HasCountOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.ContainsTextOptions contained() {
        return new LocatorAssertions.ContainsTextOptions().setTimeout(PATIENCE_MILLIS);
    }

    private static LocatorAssertions.IsVisibleOptions visible() {
        return new LocatorAssertions.IsVisibleOptions().setTimeout(PATIENCE_MILLIS);
    }
}

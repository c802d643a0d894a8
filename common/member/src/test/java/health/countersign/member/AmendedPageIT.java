package health.countersign.member;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import health.countersign.platform.http.Chromium;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A real browser checks a card that was opened before the first amendment, and handed over without its history. */
class AmendedPageIT extends Ward {
    private static final String OWN = "hospital-a";
    private static final String PATIENT = "amended";

    @Test
    void numbersShowWhatIsMissingAndNothingThatWasNeverShared() throws Exception {
        JsonArray parties = JsonArray.of("billing-office", OWN, "hospital-b", "insurer");
        String card = committed("/v1/cards", change(patient(PATIENT)).put("parties", parties))
                .getString("card");
        committed(changes(card), change(observation("before", PATIENT)));
        amend();
        JsonObject handover = JsonObject.of("parties", parties.add("clinic"), "history", false, "reason", "a referral");
        committed("/v1/cards/" + card + "/parties", handover);
        committed(changes(card), change(observation("after", PATIENT)));
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> section("clinic", card, "identity").size() == 2
                        && section("clinic", card, "medical").size() == 1);
        PlaywrightAssertions.setDefaultAssertionTimeout((double) PATIENCE.toMillis());

        try (Chromium chromium = Chromium.start()) {
            Page page = chromium.page(Chromium.WIDE);
            Locator own = look(page, OWN, laptop.patientToken(OWN, PATIENT), "");
            assertThat(own).containsText("No entry is missing.");
            assertThat(own).containsText("The consortium is in its version 2.");
            assertThat(Chromium.barriers(page)).isEmpty();
            assertThat(look(page, "clinic", laptop.token("clinic"), "?card=" + card))
                    .containsText("No entry is missing.1 change was not shared with this organization.");
            page.route("**/v1/cards/" + card + "/proof", AmendedPageIT::withholdTheSecond);
            assertThat(look(page, OWN, laptop.token(OWN), "?card=" + card))
                    .containsText("1 change is missing here:1 change that the service does not name");
            // The browser itself complains when another organization did not say in time who has read there.
            assertThat(chromium.complaints()).allMatch(complaint -> complaint.contains("502 (Bad Gateway)"));
        }
    }

    private static Locator look(Page page, String organization, String token, String query) {
        page.navigate("http://127.0.0.1:%d/record/%s#token=%s".formatted(laptop.port(organization), query, token));
        return page.locator(".person");
    }

    private static void withholdTheSecond(Route route) {
        JsonObject told = new JsonObject(route.fetch().text());
        told.getJsonArray("changes").remove(1);
        route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(told.encode()));
    }

    private static JsonObject committed(String path, JsonObject body) throws Exception {
        JsonObject taken = Laptop.await(laptop.post(OWN, path, body)).bodyAsJsonObject();
        JsonObject outcome = proposal(OWN, taken.getString("change"));
        assertThat(outcome.getString("state")).as("%s: %s", taken, outcome).isEqualTo("committed");
        return taken;
    }
}

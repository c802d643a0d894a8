package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.net.URLEncoder;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests searching for a card by patient identifier, and checks that the search is recorded in the audit log. */
class PersonSearchIT extends SharedConsortiumTestBase {
    @Test
    void identifierFindsCardAtEachOrganization() throws Exception {
        String mrn = "MRN 7&ü" + patient;
        String card = open(patient, mrn);
        open(UUID.randomUUID().toString(), "another");

        for (String organization : List.of("hospital-a", "insurer")) {
            eventually(() ->
                    assertThat(findCards(organization, "patient", patient)).containsExactly(card));
            assertThat(findCards(organization, "identifier", mrn)).containsExactly(card);
            assertThat(findCards(organization, "identifier", "urn:hospital-a|" + mrn))
                    .containsExactly(card);
            assertThat(findCards(organization, "identifier", "urn:hospital-b|" + mrn))
                    .isEmpty();
        }

        assertThat(auditedReads("insurer", card)).filteredOn("search"::equals).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void searchResultsArePaged() throws Exception {
        String mrn = "shared & " + UUID.randomUUID();
        List<String> cards = List.of(
                open(UUID.randomUUID().toString(), mrn), open(UUID.randomUUID().toString(), mrn));

        HttpResponse<Buffer> first = search("hospital-a", "identifier", mrn, "&limit=1");
        String link = first.getHeader("link");
        HttpResponse<Buffer> second = get("hospital-a", link.substring(1, link.indexOf('>')));

        assertThat(List.of(ids(first).getString(0), ids(second).getString(0)))
                .containsExactlyInAnyOrderElementsOf(cards);
    }

    @Test
    void rejectsEmptyOrConflictingSearch() throws Exception {
        expect(400, search("clinic", "identifier", "", ""));
        expect(400, search("clinic", "identifier", "urn:a|", ""));
        expect(400, search("clinic", "identifier", "7", "&patient=7"));
    }

    private static String open(String patient, String mrn) throws Exception {
        JsonObject identifier = new JsonObject().put("system", "urn:hospital-a").put("value", mrn);
        JsonObject opened =
                submit("hospital-a", "/v1/cards", patient(patient).put("identifier", new JsonArray().add(identifier)));
        committed("hospital-a", opened);
        return opened.getString("card");
    }

    private static JsonArray findCards(String organization, String parameter, String value) throws Exception {
        return ids(search(organization, parameter, value, ""));
    }

    private static JsonArray ids(HttpResponse<Buffer> response) {
        return expect(200, response).bodyAsJsonObject().getJsonArray("cards");
    }

    private static HttpResponse<Buffer> search(String organization, String parameter, String value, String more)
            throws Exception {
        String text = URLEncoder.encode(value, UTF_8);
        return get(organization, "/v1/cards?" + parameter + "=" + text + more);
    }
}

package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that entries from other systems are stored on the card exactly as they were sent. */
class OrdinaryEntriesIT extends SharedConsortiumTestBase {
    @Test
    void acceptsReferenceToEntryOnNoCard() throws Exception {
        String card = open(patient);
        JsonObject observation =
                observation("o1", patient).put("encounter", new JsonObject().put("reference", "Encounter/elsewhere"));

        commit("hospital-a", card, observation);

        until(() -> section("clinic", card, "medical").size() == 1);
        assertThat(section("clinic", card, "medical").getJsonObject(0).getJsonObject("resource"))
                .isEqualTo(observation);
    }

    @Test
    void acceptsAnotherHospitalsPatientId() throws Exception {
        String card = open(patient);
        String otherId = UUID.randomUUID().toString();
        JsonObject link = json("{other: {reference: ?}, type: 'seealso'}", "Patient/" + patient);

        commit("hospital-b", card, patient(otherId).put("link", new JsonArray().add(link)));
        commit("hospital-b", card, observation("o2", otherId));

        until(() -> section("hospital-a", card, "identity").size() == 2);
    }
}

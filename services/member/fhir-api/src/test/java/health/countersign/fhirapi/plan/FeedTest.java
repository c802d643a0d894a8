package health.countersign.fhirapi.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Parties;
import health.countersign.fhirapi.BundleTestDriver;
import health.countersign.fhirapi.NightlyExportFixture;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.member.InMemoryConsortium;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests source systems (feeds) that send the same records repeatedly. Each entry must be stored only once, in its
 * latest version.
 */
@Tag("campaign")
public class FeedTest extends NightlyExportFixture {
    @ParameterizedTest
    @EnumSource
    void storesEachEntryOnceInItsLatestVersion(IdScheme idScheme) {
        assertThat(send(A, posts(idScheme, MONDAY))).containsOnly("written");
        assertThat(send(A, posts(idScheme, MONDAY))).containsOnly("200");
        assertThat(send(A, posts(idScheme, FRIDAY))).containsOnly("written");
        assertThat(send(A, posts(idScheme, FRIDAY))).containsOnly("200");

        assertThat(stored(A, latest()))
                .containsExactly(
                        "Condition Bronchitis v2",
                        "Encounter finished v2",
                        "Observation final 4.1 Potassium v2",
                        "Patient Basel v2");
    }

    @Test
    void repeatedPutCreatesVersionOnlyIfChanged() {
        List<ObjectNode> monday = MONDAY.stream().map(FeedTest::put).toList();

        assertThat(send(A, monday)).containsOnly("written");
        assertThat(send(A, monday)).containsOnly("200");
        assertThat(send(A, FRIDAY.stream().map(FeedTest::put).toList())).containsOnly("written");
        assertThat(stored(A)).hasSize(4).allMatch(entry -> entry.endsWith("v2"));
    }

    @Test
    void ignoresVersionIdFromAnotherServer() {
        String foreign = "\"meta\":{\"versionId\":\"7\"},\"birthDate\"";
        send(A, List.of(put(MONDAY.get(0))));

        assertThat(send(A, List.of(put(FRIDAY.get(0).replace("\"birthDate\"", foreign)))))
                .containsExactly("written");
    }

    @ParameterizedTest
    @EnumSource
    void anOlderVersionNeverReplacesANewerOne(IdScheme idScheme) {
        String updated = "\"meta\":{\"lastUpdated\":\"2026-03-0%sT08:00:00+01:00\"},\"subject\"";
        List<ObjectNode> first = posts(
                idScheme,
                List.of(MONDAY.get(0), MONDAY.get(1), MONDAY.get(2).replace("\"subject\"", updated.formatted(2))));
        List<ObjectNode> second = posts(
                idScheme,
                List.of(MONDAY.get(0), MONDAY.get(1), FRIDAY.get(2).replace("\"subject\"", updated.formatted(6))));

        send(A, first);
        assertThat(send(A, second)).containsExactly("200", "200", "written");
        assertThat(send(A, first)).containsOnly("200");
        assertThat(stored(A, latest())).contains("Observation final 4.1 Potassium v2");
    }

    @Test
    void overwritingAnotherOrganizationsVersionRequiresIfMatch() {
        String uuid = "0d3ff935-6823-4997-a71d-2e588a893915";
        List<String> before = MONDAY.stream()
                .map(resource -> resource.replace("\"d1\"", "\"" + uuid + "\""))
                .toList();
        String corrected = before.get(3).replace("Pneumonia", "Covid");
        send(A, before.stream().map(FeedTest::put).toList());
        String version = version(B, "Condition", uuid);
        ObjectNode correction = put(corrected);
        ((ObjectNode) correction.path("request")).put("ifMatch", "W/\"" + version + "\"");

        assertThat(send(B, List.of(put(corrected)))).containsExactly("428");
        assertThat(send(B, List.of(correction))).containsExactly("written");
        assertThat(send(A, List.of(put(before.get(3))))).as("nothing new").containsExactly("200");
        assertThat(send(A, List.of(put(before.get(3).replace("Pneumonia", "Flu")))))
                .as("the source has changed what it stated")
                .containsExactly("written");
    }

    /**
     * An older version of a resource must not replace a newer one. The test also covers timestamps without a time zone
     * or without a time, as found in imported files.
     */
    @ParameterizedTest
    @ValueSource(strings = {"2026-03-03T01:00:00Z", "2026-03-03T01:00:00", "2026-03-03"})
    void ignoresOlderVersionSentLaterOrInSameBundle(String earlier) {
        String dated = "\"meta\":{\"lastUpdated\":\"%s\"},\"code\"";
        String older = MONDAY.get(2).replace("\"code\"", dated.formatted(earlier));
        String newer = FRIDAY.get(2).replace("\"code\"", dated.formatted("2026-03-02T23:30:00-05:00"));
        String another = newer.replace("k1", "k2").replace("Potassium", "Sodium");
        Sender files = driver.fileSender(A, Optional.empty());

        driver.send(files, posts(IdScheme.FILE, List.of(MONDAY.get(0), MONDAY.get(1), newer)));
        driver.send(files, posts(IdScheme.FILE, List.of(MONDAY.get(0), older)));
        driver.send(
                files,
                posts(
                        IdScheme.FILE,
                        List.of(
                                MONDAY.get(0),
                                another,
                                older.replace("k1", "k2").replace("Potassium", "Sodium"))));

        assertThat(stored(A, latest()))
                .contains("Observation final 4.1 Potassium v2", "Observation final 4.1 Sodium v1");
        assertThat(driver.stored(A, "/extension/0/url"))
                .as("only a clock says that the unseen value is older")
                .contains("Observation https://countersign.health/conflict v2");
    }

    private String version(String organization, String type, String name) {
        return driver.consortium().member(organization).database().read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            return resources.change(resources.find(type, name).orElseThrow()).hex();
        });
    }

    /**
     * The first import after an upgrade must recognize existing entries, even though earlier releases stored them under
     * different ids.
     */
    @ParameterizedTest
    @CsvSource({
        "hospital-a, k1, FILE",
        "hospital-b, k1, FILE",
        "hospital-a, k1-0123456789ab, FILE",
        "hospital-b, k1, SERVER",
        "hospital-a, k1, SERVER",
        "hospital-a, 11111111-2222-4333-8444-555555555555, SERVER",
        "hospital-a, 11111111-2222-4333-8444-555555555555, FILE"
    })
    void theFirstRunAfterAnUpgradeSendsNothingTwice(String author, String id, IdScheme idScheme) {
        CardId card = CardId.random();
        driver.write(A, InMemoryConsortium.opening(card, Parties.ALL, legacyEntry(MONDAY.get(0), "w1")));
        driver.write(A, InMemoryConsortium.change(card, legacyEntry(MONDAY.get(1), "e1")));
        String source =
                id.startsWith("k1-") ? "\"meta\":{\"source\":\"export.ndjson#Observation/k1\"},\"code\"" : "\"code\"";
        driver.write(
                author,
                InMemoryConsortium.change(card, legacyEntry(MONDAY.get(2).replace("\"code\"", source), id)));

        assertThat(send(A, posts(idScheme, MONDAY))).containsExactly("200", "200", "200", "written");
        assertThat(stored(A)).hasSize(4);
    }

    private static Content.Entry legacyEntry(String resource, String id) {
        JsonNode tree = BundleTestDriver.tree(resource);
        String stored = resource.replace("\"" + tree.path("id").asText() + "\"", "\"" + id + "\"");
        return new Content.Entry(tree.path("resourceType").asText(), id, Bytes.of(stored.getBytes(UTF_8)));
    }

    @Test
    void conditionMayReferenceAnotherEntryAndAppearTwice() {
        String result =
                MONDAY.get(2).replace("\"code\"", "\"identifier\":[{\"system\":\"urn:lab\",\"value\":\"5\"}],\"code\"");
        for (String expected : List.of("written written same", "200 200 same")) {
            String ida = urn();
            String search = "subject=" + ida + "&identifier=urn:lab|5";
            String about = result.replace("Patient/w1", ida).replaceAll("\"encounter\":\\{[^}]*},", "");

            assertThat(String.join(
                            " ",
                            send(
                                    A,
                                    List.of(
                                            entry(ida, "POST", "Patient", "identifier=urn:mrn|88001", MONDAY.get(0)),
                                            entry(urn(), "POST", "Observation", search, about),
                                            entry(urn(), "POST", "Observation", search, about)))))
                    .isEqualTo(expected);
        }
        assertThat(stored(A)).containsExactly("Observation v1", "Patient v1");
    }

    @Test
    void anUpdateFindsItsResourceBySearch() {
        String url = "Patient?identifier=urn:mrn|88001";

        assertThat(send(A, List.of(entry(urn(), "PUT", url, "", MONDAY.get(0)))))
                .containsExactly("written");
        assertThat(send(A, List.of(entry(urn(), "PUT", url, "", MONDAY.get(0)))))
                .containsExactly("200");
        assertThat(send(A, List.of(entry(urn(), "PUT", url, "", FRIDAY.get(0)))))
                .containsExactly("written");
        assertThat(stored(A, latest())).containsExactly("Patient Basel v2");
        send(B, List.of(entry(urn(), "POST", "Patient", "", MONDAY.get(0))));
        assertThat(send(A, List.of(entry(urn(), "PUT", url, "", MONDAY.get(0)))))
                .containsExactly("412");
    }

    @Test
    void rejectsConditionalCreateForWriteOnlyToken() {
        Sender sender = driver.sender(A, "system/*.cu");

        assertThat(driver.send(
                        sender, List.of(entry(urn(), "POST", "Patient", "identifier=urn:mrn|88001", MONDAY.get(0)))))
                .containsExactly("403 forbidden The access token does not have a scope that allows reading this"
                        + " resource type.");
    }

    @Test
    void claimIsUnchangedWithLocalOrGlobalReferences() {
        String claim = """
            {"resourceType":"Claim","id":"c1","status":"active","use":"claim","created":"2026-03-10",
            "type":{"text":"professional"},"priority":{"text":"normal"},"patient":{"reference":"%s"},
            "provider":{"display":"Hospital A"},
            "insurance":[{"sequence":1,"focal":true,"coverage":{"display":"Plan"}}],
            "item":[{"sequence":1,"productOrService":{"text":"visit"},"encounter":[{"reference":"%s"}]}]}\
            """;
        send(A, posts(IdScheme.FILE, MONDAY));
        CardId card = driver.card(A, "Patient", "w1");
        driver.consortium()
                .write(
                        "billing-office",
                        InMemoryConsortium.change(
                                card, legacyEntry(claim.formatted("Patient/w1", "Encounter/e1"), "c1")));
        String sent = claim.formatted(
                "Patient/" + FhirIdAndSearchIndex.globalId(card, "Patient", "w1"),
                "Encounter/" + FhirIdAndSearchIndex.globalId(card, "Encounter", "e1"));

        assertThat(driver.send(
                        driver.fileSender("billing-office", Optional.empty()), posts(IdScheme.FILE, List.of(sent))))
                .containsExactly("200 unchanged");
    }

    @Test
    void findsLegacyEntryWithRandomIdByIdentifierAndCode() {
        String order = "\"identifier\":[{\"system\":\"urn:lab\",\"value\":\"order-1\"}],\"code\"";
        String potassium = MONDAY.get(2).replace("\"code\"", order);
        String sodium = potassium.replace("Potassium", "Sodium").replace("k1", "n1");
        send(A, posts(IdScheme.SERVER, MONDAY.subList(0, 2)));
        CardId card = driver.card(A, "Encounter", SourceResourceIdentity.uuid(EHR + "Encounter/e1"));
        for (String result : List.of(sodium, potassium)) {
            driver.write(
                    A,
                    InMemoryConsortium.change(
                            card,
                            legacyEntry(
                                    result.replace(
                                                    "Encounter/e1",
                                                    "Encounter/" + SourceResourceIdentity.uuid(EHR + "Encounter/e1"))
                                            .replace(
                                                    "Patient/w1",
                                                    "Patient/" + SourceResourceIdentity.uuid(EHR + "Patient/w1")),
                                    UUID.randomUUID().toString())));
        }

        String corrected = potassium.replace("6.1", "4.1");
        assertThat(send(A, posts(IdScheme.SERVER, List.of(MONDAY.get(0), corrected, sodium))))
                .containsExactly("200", "written", "200");
        assertThat(stored(A, "/code/text", "/valueQuantity/value"))
                .contains("Observation Sodium 6.1 v1", "Observation Potassium 4.1 v2");
    }
}

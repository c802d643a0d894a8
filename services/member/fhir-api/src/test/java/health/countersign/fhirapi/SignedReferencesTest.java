package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter.Target;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.InMemoryConsortium;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests references from one card to another. Entries on a newborn's card refer to resources on the mother's card. Every
 * organization's server must resolve these references correctly.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class SignedReferencesTest {
    private static final String BASE = "https://records.example.org/fhir";
    private static final String VISIT = "\"status\":\"finished\",\"class\":{\"code\":\"IMP\"}";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private CardId mother;
    private CardId child;

    @BeforeAll
    void createRecords() throws Exception {
        consortium = new InMemoryConsortium(directory);
        mother = consortium.openCard(
                "hospital-a",
                InMemoryConsortium.entry(
                        "Patient", "mum", "\"identifier\":[{\"system\":\"urn:mrn\",\"value\":\"mum-001\"}]"));
        child = consortium.openCard(
                "hospital-a", InMemoryConsortium.entry("Patient", "kid", "\"birthDate\":\"2026-03-09\""));
        consortium.write(
                "hospital-a", InMemoryConsortium.change(mother, InMemoryConsortium.entry("Encounter", "stay", VISIT)));
        consortium.write("hospital-a", InMemoryConsortium.change(child, signed("hospital-a", """
            {"resourceType":"Encounter","id":"born",%s,"partOf":{"reference":"Encounter/stay"}}\
            """.formatted(VISIT))));
        consortium.write("hospital-a", InMemoryConsortium.change(child, signed("hospital-a", """
            {"resourceType":"Task","id":"plan","status":"ready","intent":"plan",
            "for":{"reference":"Patient/kid"},"requester":{"reference":"Patient/mum"}}\
            """)));
    }

    /**
     * Builds an entry for the newborn's card from JSON. The entry's references are rewritten to their canonical form,
     * as the given organization's server would do before signing the entry.
     */
    private Content.Entry signed(String organization, String json) {
        byte[] body = json.getBytes(UTF_8);
        JsonNode tree = FhirJsonCodec.read(body);
        JsonEditor edits = new JsonEditor();
        read(organization, resources -> {
            new CardRelativeReferenceRewriter(
                            resources, child, reference -> resolve(resources, reference), text -> Optional.empty())
                    .edit(edits, tree);
            return null;
        });
        return new Content.Entry(
                tree.path("resourceType").asText(), tree.path("id").asText(), Bytes.of(edits.apply(body)));
    }

    public static Optional<CurrentResourceVersion> resolve(ResourceRepository resources, FhirReference reference) {
        return reference
                .type()
                .filter(type -> reference.isLocal())
                .flatMap(type -> resources.find(type, reference.id()));
    }

    private <T> T read(String organization, Function<ResourceRepository, T> reading) {
        return consortium.member(organization).read(session -> reading.apply(new ResourceRepository(session)));
    }

    private <T> T withReader(String organization, Function<FhirReader, T> query) {
        Caller caller = new Caller(
                new OrganizationId(organization), Set.of("cards:read"), "tester", Optional.empty(), Instant.now());
        return consortium
                .member(organization)
                .read(session ->
                        query.apply(FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.SEARCH, BASE)));
    }

    private JsonNode rendered(String organization, String type, String id) {
        CurrentResourceVersion stored = read(organization, resources -> resources.onCard(child, Optional.of(type), id))
                .orElseThrow();
        return FhirJsonCodec.read(read(
                        organization, resources -> new FhirResourceRenderer(resources, Instant.now()).render(stored))
                .json()
                .getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hospital-a", "hospital-b", "clinic"})
    void referenceResolvesToMotherAndSurvivesUpdate(String organization) {
        JsonNode visit = rendered(organization, "Encounter", "born");
        JsonNode plan = rendered(organization, "Task", "plan");

        assertThat(card(organization, visit.at("/partOf/reference").asText())).contains(mother);
        assertThat(card(organization, plan.at("/requester/reference").asText())).contains(mother);
        assertThat(plan.at("/requester/identifier/value").asText()).isEqualTo("mum-001");
        assertThat(plan.at("/for/reference").asText()).startsWith("Patient/");
        assertThat(plan.at("/for").has("identifier")).isFalse();
        for (JsonNode resource : List.of(visit, plan)) {
            Content.Entry resaved = signed(organization, resource.toString());
            Content.Entry first = signed("hospital-a", resource("hospital-a", resource));
            assertThat(resaved.resource().path("partOf"))
                    .isEqualTo(first.resource().path("partOf"));
            assertThat(resaved.resource().path("requester"))
                    .isEqualTo(first.resource().path("requester"));
        }
    }

    private String resource(String organization, JsonNode like) {
        String type = like.path("resourceType").asText();
        return rendered(organization, type, type.equals("Task") ? "plan" : "born")
                .toString();
    }

    private Optional<CardId> card(String organization, String reference) {
        String[] parts = reference.split("/", -1);
        return read(
                organization, resources -> resources.find(parts[0], parts[1]).map(CurrentResourceVersion::card));
    }

    @Test
    void referenceSearchesAndIncludesCrossCards() {
        for (String organization : List.of("hospital-a", "clinic")) {
            String stay = FhirIdAndSearchIndex.globalId(mother, "Encounter", "stay");

            JsonNode parts = search(organization, Map.of("part-of", stay, "_include", "Encounter:part-of"));
            JsonNode whole = search(organization, Map.of("_id", stay, "_revinclude", "Encounter:part-of"));

            assertThat(parts.path("total").asInt()).isEqualTo(1);
            assertThat(parts.path("entry")).hasSize(2);
            assertThat(whole.path("total").asInt()).isEqualTo(1);
            assertThat(whole.path("entry")).hasSize(2);
        }
    }

    private JsonNode search(String organization, Map<String, String> parameters) {
        SearchQuery query = new SearchQuery.Parser("Encounter", false).read(parameters.entrySet());
        return withReader(organization, reader -> reader.search(query)).bundle();
    }

    @Test
    void referenceWithinBundleUsesFutureGlobalId() {
        Target mum = new Target(
                mother,
                "Patient",
                "new",
                InMemoryConsortium.entry("Patient", "new", """
                    "identifier":[{"system":"urn:mrn","value":"9"}]\
                    """).resource());
        JsonEditor edits = new JsonEditor();
        byte[] body =
                "{\"resourceType\":\"Patient\",\"link\":[{\"other\":{\"reference\":\"urn:uuid:1\"}}]}".getBytes(UTF_8);

        read("hospital-a", resources -> {
            new CardRelativeReferenceRewriter(
                            resources, child, reference -> resolve(resources, reference), text -> Optional.of(mum))
                    .edit(edits, FhirJsonCodec.read(body));
            return null;
        });

        assertThat(new String(edits.apply(body), UTF_8))
                .contains("Patient/" + FhirIdAndSearchIndex.globalId(mother, "Patient", "new"), "\"value\":\"9\"");
    }
}

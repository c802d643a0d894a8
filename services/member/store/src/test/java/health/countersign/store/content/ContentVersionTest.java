package health.countersign.store.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.ResourceSectionTable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that version 1 of the content format always produces the same hashes. If a test fails, fix the production code
 * and leave the expected values unchanged, because an independent program generated them. To change the format,
 * introduce a new version as described in docs/reference/protocol.md.
 */
class ContentVersionTest {
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * A test vector: a FHIR resource, and the values that the Merkle tree's leaves are expected to hold for the
     * resource's code, period, encounter and patient.
     */
    private record Vector(JsonNode resource, List<String> leaves) {}

    @Test
    void theTableOfVersion1HasNotChanged() throws IOException {
        byte[] table = bytes(ResourceSectionTable.class, "content-v1.txt");

        assertThat(Digest.of(table).hex()).isEqualTo(ContentCryptoTestVectors.TABLE_OF_VERSION_1);
    }

    @Test
    void theLeavesOfKnownResourcesHaveNotChanged() throws IOException {
        for (Vector vector : vectors()) {
            CitableEntryFields summary = CitableEntryFields.forCommitment(vector.resource());

            assertThat(List.of(summary.code(), summary.period(), summary.encounter(), summary.patient()))
                    .as(vector.resource().toString())
                    .isEqualTo(vector.leaves());
        }
    }

    @Test
    void theCommitmentToKnownResourcesHasNotChanged() throws IOException {
        List<JsonNode> resources = vectors().stream().map(Vector::resource).toList();
        List<Content.Entry> entries =
                resources.stream().map(ContentVersionTest::entry).toList();

        Content content = new Content(ChangeContentFixtures.SEED, "all types", entries, List.of(), List.of());

        assertThat(ContentMerkleTree.of(content, resources).commitment().hex())
                .isEqualTo(ContentCryptoTestVectors.COMMITMENT_OF_ALL_TYPES);
    }

    /**
     * Checks that the resource types allowed on a card are exactly the types that the content format
     * defines. Otherwise the server could store a resource in a form that it cannot read back.
     */
    @Test
    void contentFormatHasEveryTypeThatACardHolds() throws IOException {
        Set<String> types = new TreeSet<>(Set.of("Endpoint"));
        vectors()
                .forEach(vector ->
                        types.add(vector.resource().path("resourceType").asText()));

        assertThat(ResourceSectionTable.r4().types()).containsExactlyInAnyOrderElementsOf(types);
    }

    @Test
    void onlyContentWithAnEndpointHasVersion2() throws IOException {
        JsonNode endpoint = JSON.readTree("""
                {"resourceType":"Endpoint","id":"e","connectionType":{"code":"x"},"period":{"start":"2026"}}
                """);
        Content content = Content.of("", List.of(entry(endpoint)), Set.of(), List.of());
        String text = new String(content.bytes(), UTF_8);

        assertThat(text).endsWith("\"v\":2}");
        assertThat(Content.of(content.bytes())).isEqualTo(content);
        assertThat(CitableEntryFields.forCommitment(endpoint))
                .isEqualTo(new CitableEntryFields("Endpoint", "e", "", "", "", ""));
        assertThatThrownBy(() -> Content.of(text.replace("\"v\":2", "\"v\":1").getBytes(UTF_8)))
                .isInstanceOf(MalformedException.class);
        assertThat(vectors())
                .allMatch(vector -> Content.of("", List.of(entry(vector.resource())), Set.of(), List.of())
                                .version()
                        == 1);
    }

    private static Content.Entry entry(JsonNode resource) {
        return new Content.Entry(
                resource.path("resourceType").asText(),
                resource.path("id").asText(),
                Bytes.of(resource.toString().getBytes(UTF_8)));
    }

    private static List<Vector> vectors() throws IOException {
        List<Vector> vectors = new ArrayList<>();
        String lines = new String(bytes(ContentVersionTest.class, "/vectors/content-v1.jsonl"), UTF_8);
        for (String line : lines.lines().toList()) {
            JsonNode pair = JSON.readTree(line);
            List<String> leaves = new ArrayList<>();
            pair.path(1).forEach(leaf -> leaves.add(leaf.asText()));
            vectors.add(new Vector(pair.path(0), leaves));
        }
        return vectors;
    }

    private static byte[] bytes(Class<?> anchor, String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(anchor.getResourceAsStream(resource))) {
            return in.readAllBytes();
        }
    }
}

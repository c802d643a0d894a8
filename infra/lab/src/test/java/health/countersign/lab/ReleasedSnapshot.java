package health.countersign.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.io.function.Uncheck;

/**
 * The file {@code snapshot.json} of a released data directory. For each member, it has a hash of every resource that
 * the release served, and the numbers of its receivables and prior authorizations.
 */
final class ReleasedSnapshot {
    private static final int HASH_LENGTH = 12;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();

    private final JsonNode members;
    private final ConsortiumClients clients;

    ReleasedSnapshot(ConsortiumDirectoryLayout files, ConsortiumClients clients) throws IOException {
        this.members = JSON.readTree(files.directory().resolve("snapshot.json").toFile());
        this.clients = clients;
    }

    /** Expects that a member no longer serves these resources, given as {@code Type/id}. */
    void expectHidden(OrganizationId member, List<String> resources) {
        ((ObjectNode) members.get(member.value())).remove(resources);
    }

    /** Asserts that each member serves the same resources as the release did, and no others of their types. */
    void assertServedUnchanged() {
        assertThat(members).hasSameSizeAs(clients.addresses().services().keySet());
        members.forEachEntry((name, recorded) -> {
            OrganizationId member = new OrganizationId(name);
            Map<String, String> expected = new HashMap<>();
            recorded.forEachEntry((key, value) -> expected.put(key, value.asText()));

            assertThat(served(member, types(expected.keySet()))).as(name).containsExactlyInAnyOrderEntriesOf(expected);
        });
    }

    private static Set<String> types(Set<String> keys) {
        return keys.stream()
                .filter(key -> key.contains("/"))
                .map(key -> key.substring(0, key.indexOf('/')))
                .collect(Collectors.toSet());
    }

    private Map<String, String> served(OrganizationId member, Set<String> types) {
        Map<String, String> served = new HashMap<>();
        for (String list : Set.of("receivables", "authorizations")) {
            JsonNode rows = get(member, "/v1/%s?list=all".formatted(list)).get(list);
            served.put(list, String.valueOf(rows.size()));
        }
        for (String type : types) {
            get(member, "/fhir/%s?_count=1000".formatted(type))
                    .path("entry")
                    .valueStream()
                    .filter(entry -> entry.at("/search/mode").asText().equals("match"))
                    .map(entry -> (ObjectNode) entry.get("resource"))
                    .forEach(resource ->
                            served.put(type + "/" + resource.get("id").asText(), hash(resource)));
        }
        return served;
    }

    /** Returns the body of a member's successful response. */
    JsonNode get(OrganizationId member, String path) {
        byte[] body = ConsortiumFixtures.succeeded(clients.retrying()
                        .send(() -> clients.members().of(member).get(path))
                        .await())
                .body()
                .getBytes();
        return Uncheck.get(() -> JSON.readTree(body));
    }

    private static String hash(ObjectNode resource) {
        return Digest.of(dumps(resource.putNull("meta")).getBytes(UTF_8)).hex().substring(0, HASH_LENGTH);
    }

    /** Returns the text of Python's {@code json.dumps} with sorted keys, from which the snapshot's hashes were made. */
    private static String dumps(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(field -> "\"%s\": %s".formatted(field.getKey(), dumps(field.getValue())))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return node.isArray()
                ? node.valueStream().map(ReleasedSnapshot::dumps).collect(Collectors.joining(", ", "[", "]"))
                : Uncheck.get(() -> JSON.writeValueAsString(node));
    }
}

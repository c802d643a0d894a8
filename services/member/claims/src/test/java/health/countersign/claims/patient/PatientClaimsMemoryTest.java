package health.countersign.claims.patient;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.claims.receivable.ReceivablesBenchmarkStore;
import health.countersign.domain.CardId;
import health.countersign.store.TestStoreFactory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the claims of a lifetime fit into a service's heap, by counting the JSON nodes that a sample retains. */
class PatientClaimsMemoryTest {
    @Test
    void loadedClaimsHoldEachRepeatedValueOnce(@TempDir Path directory) throws Exception {
        try (ReceivablesBenchmarkStore store =
                new ReceivablesBenchmarkStore(directory, TestStoreFactory.empty(directory.resolve("store")))) {
            CardId card = store.addRecurringCare(20);

            List<JsonNode> nodes = store
                    .query(report -> PatientClaims.forReports(report.self(), report.access(), card))
                    .resources()
                    .stream()
                    .flatMap(PatientClaimsMemoryTest::withDescendants)
                    .toList();

            Set<JsonNode> instances = Collections.newSetFromMap(new IdentityHashMap<>());
            instances.addAll(nodes);
            assertThat(instances.size()).isEqualTo(Set.copyOf(nodes).size()).isLessThan(nodes.size() / 2);
        }
    }

    private static Stream<JsonNode> withDescendants(JsonNode node) {
        return Stream.concat(Stream.of(node), node.valueStream().flatMap(PatientClaimsMemoryTest::withDescendants));
    }
}

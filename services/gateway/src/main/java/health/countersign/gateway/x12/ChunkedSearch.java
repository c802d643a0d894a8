package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Searches the FHIR server for any number of values of one parameter, with about a hundred in each request. */
public record ChunkedSearch(FhirServer fhir) {
    private static final int VALUES_PER_SEARCH = 100;

    /** Returns the resources that match one of the values, which must not be escaped. */
    public Future<List<ObjectNode>> find(String type, String parameter, List<String> values) {
        return find(type, parameter, values, Map.of());
    }

    /** Returns the resources that match one of the values, and also the further search parameters. */
    Future<List<ObjectNode>> find(String type, String parameter, List<String> values, Map<String, String> further) {
        List<String> escaped = values.stream().map(FhirSearchEncoder::escape).toList();
        List<String> chunks = IntStream.iterate(0, from -> from < values.size(), from -> from + VALUES_PER_SEARCH)
                .mapToObj(from ->
                        String.join(",", escaped.subList(from, Math.min(values.size(), from + VALUES_PER_SEARCH))))
                .toList();
        return SequentialFutures.map(chunks, chunk -> {
                    Map<String, String> query = new HashMap<>(further);
                    query.put(parameter, chunk);
                    return fhir.search(type, query);
                })
                .map(ChunkedSearch::flatten);
    }

    /** Returns the matching ClaimResponse and ExplanationOfBenefit resources. */
    Future<List<ObjectNode>> findResponses(String parameter, List<String> values) {
        return SequentialFutures.map(ClaimIndex.RESPONSE_TYPES, type -> find(type, parameter, values))
                .map(ChunkedSearch::flatten);
    }

    private static List<ObjectNode> flatten(List<List<ObjectNode>> pages) {
        return pages.stream().flatMap(List::stream).toList();
    }
}

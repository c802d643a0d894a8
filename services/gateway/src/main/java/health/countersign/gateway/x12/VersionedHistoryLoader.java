package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Loads a patient's claims and responses, together with the earlier versions of the responses. Without those, a payment
 * that the payer has canceled would vanish. Call it on the event loop.
 */
record VersionedHistoryLoader(FhirServer fhir) {
    /**
     * Loads the history.
     *
     * @param patient a reference of the form {@code Patient/id}
     */
    Future<PatientClaimHistory> load(String patient) {
        ChunkedSearch search = new ChunkedSearch(fhir);
        // A response never arrives before its claim, so this order finds the claim of each response.
        return search.findResponses("patient", List.of(patient))
                .compose(responses -> search.find("Claim", "patient", List.of(patient))
                        .compose(claims -> earlierVersions(responses)
                                .map(earlier -> new PatientClaimHistory(claims, responses, earlier))));
    }

    private Future<Map<String, List<JsonNode>>> earlierVersions(List<ObjectNode> responses) {
        Map<String, List<JsonNode>> earlier = new HashMap<>();
        return SequentialFutures.each(
                        responses.stream()
                                .filter(VersionedHistoryLoader::isRevised)
                                .toList(),
                        response -> versions(response, "", new ArrayList<>())
                                .map(versions -> earlier.put(response.path("id").asText(), before(response, versions))))
                .map(earlier);
    }

    private static boolean isRevised(JsonNode response) {
        return response.at("/meta/tag").findValuesAsText("code").contains("revised");
    }

    /** Returns all versions of a response, newest first. */
    private Future<List<JsonNode>> versions(JsonNode response, String query, List<JsonNode> found) {
        String path = response.path("resourceType").asText() + "/"
                + response.path("id").asText() + "/_history";
        return fhir.read(path + query).compose(read -> {
            JsonNode page = read.orElseGet(FhirServer.JSON::createObjectNode);
            page.path("entry").forEach(entry -> found.add(entry.path("resource")));
            // Use only the query of the link, because the gateway may be unable to reach the server's public URL.
            return page.path("link")
                    .valueStream()
                    .filter(link -> link.path("relation").asText().equals("next"))
                    .map(link -> link.path("url").asText())
                    .findFirst()
                    .map(url -> versions(response, url.substring(url.indexOf('?')), found))
                    .orElseGet(() -> Future.succeededFuture(found));
        });
    }

    private static List<JsonNode> before(JsonNode current, List<JsonNode> newestFirst) {
        List<JsonNode> versions = newestFirst.stream()
                .dropWhile(version -> !version.at("/meta/versionId").equals(current.at("/meta/versionId")))
                .skip(1)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.reverse(versions);
        return versions;
    }
}

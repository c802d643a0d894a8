package health.countersign.app.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SecurityLabels;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fetches the content of a card's changes from an organization's service. The service returns each field value together
 * with its random salt, so that the content can be checked against the hash in the change's header. All methods are
 * blocking.
 *
 * @param includesRestricted whether to fetch the content of restricted changes
 */
public record ContentFetcher(RestClient api, boolean includesRestricted) {
    private static final String ALL_FIELDS =
            Stream.of(DisclosableField.values()).map(DisclosableField::wire).collect(Collectors.joining(","));

    /**
     * The part of a card's content that the exporting organization is allowed to read.
     *
     * @param contents the content of each readable change, in ledger order
     * @param closed the number of changes whose content the service does not disclose
     * @param restricted the number of readable changes that were left out because they are restricted
     * @param linked the same patient's other cards
     * @param warnings the service's messages about unavailable linked cards, unconfirmed links and possible duplicates
     * @param directoryChanges the changes that wrote the providers that the contents name, each with its directory
     */
    public record FetchedContents(
            List<DisclosedContent> contents,
            long closed,
            long restricted,
            List<CardId> linked,
            List<String> warnings,
            Map<ChangeId, CardId> directoryChanges) {
        public FetchedContents {
            contents = List.copyOf(contents);
            linked = List.copyOf(linked);
            warnings = List.copyOf(warnings);
            directoryChanges = Map.copyOf(directoryChanges);
        }
    }

    /**
     * Fetches the full content of a card's committed changes. Changes that the organization is not allowed to read are
     * left out.
     *
     * @param wanted selects the changes to fetch
     * @throws ProblemException if the service refuses to disclose the content
     * @throws MalformedException if a response does not match the request
     */
    public FetchedContents fetch(CardId card, Predicate<ChangeId> wanted) {
        JsonObject history =
                get("/v1/cards/%s/history?attachments=signed".formatted(card)).json();
        JsonArray changes = history.getJsonArray("changes", new JsonArray());
        List<DisclosedContent> contents = new ArrayList<>();
        long closed = 0;
        long restricted = 0;
        for (Object each : changes) {
            JsonObject change = (JsonObject) each;
            ChangeId id = new ChangeId(change.getString("change"));
            JsonArray entries = change.getJsonArray("entries", new JsonArray());
            if (!wanted.test(id)) {
                continue;
            }
            if (entries.isEmpty()) {
                closed++;
            } else if (!includesRestricted
                    && (change.containsKey("confidential") || (hasLabel(entries) && isRestricted(card, id)))) {
                restricted++;
            } else {
                contents.add(fetchWhole(card, id, entries.size()).orElseGet(() -> fetchMasked(card, id)));
            }
        }
        return new FetchedContents(
                contents,
                closed,
                restricted,
                linked(card, history),
                warnings(history),
                DirectoryChangeSelector.select(history.getJsonArray("directory", new JsonArray()), contents));
    }

    private static boolean hasLabel(JsonArray entries) {
        return entries.stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("resource", new JsonObject()))
                .flatMap(resource -> FhirJsonCodec.tryRead(resource.toBuffer().getBytes()).stream())
                .anyMatch(resource -> SecurityLabels.of(resource).isPresent());
    }

    /**
     * Returns whether the header of a change has an audience. A label alone is not conclusive, because it has no effect
     * on some resource types, or before the consortium has enabled restrictions.
     */
    private boolean isRestricted(CardId card, ChangeId change) {
        Response proof = get("/v1/cards/%s/changes/%s/proof".formatted(card, change));
        return FhirJsonCodec.read(proof.body().getBytes())
                .at("/transactions/0/metadata/changes")
                .valueStream()
                .map(endorsed -> endorsed.path("header").toString().getBytes(UTF_8))
                .map(header -> Header.of(StrictJson.read(header, JsonLimits.BODY)))
                .filter(header -> ChangeId.of(header).equals(change))
                .findFirst()
                .orElseThrow(() -> new MalformedException("/transactions", "the proof does not contain the change"))
                .audience()
                .isPresent();
    }

    private static List<CardId> linked(CardId card, JsonObject history) {
        return history.getJsonArray("joined", new JsonArray()).stream()
                .map(id -> new CardId(id.toString()))
                .filter(other -> !other.equals(card))
                .toList();
    }

    private static List<String> warnings(JsonObject history) {
        return history.getJsonArray("flags", new JsonArray()).stream()
                .map(flag -> ((JsonObject) flag).getString("message"))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the content of a change, or empty if the change has more entries than the service has listed. */
    private Optional<DisclosedContent> fetchWhole(CardId card, ChangeId change, int entries) {
        List<DisclosedContent.Leaf> leaves = new ArrayList<>();
        for (int entry = 0; entry < entries; entry++) {
            Response response = api.get("/v1/cards/%s/changes/%s/citation?entry=%d&fields=%s&reason=export"
                            .formatted(card, change, entry, ALL_FIELDS))
                    .await();
            if (response.status() == 404) {
                return Optional.empty();
            }
            Citation citation = citation(requireSuccess(response));
            citation.opened().forEach(leaf -> leaves.add(new DisclosedContent.Leaf(leaf.random(), leaf.value())));
            if (!citation.change().equals(change)) {
                throw new MalformedException("/opened", "the service returned the Merkle proof of a different change");
            }
            if (citation.leaves() != entries * Citation.LEAVES_PER_ENTRY) {
                return Optional.empty();
            }
        }
        return Optional.of(new DisclosedContent(change, leaves));
    }

    /** Returns the content of a change of which the organization has only some entries. */
    private DisclosedContent fetchMasked(CardId card, ChangeId change) {
        Response proof = get("/v1/cards/%s/changes/%s/proof".formatted(card, change));
        List<List<?>> leaves = FhirJsonCodec.read(proof.body().getBytes())
                .at("/changes/0/maskedLeaves")
                .valueStream()
                .<List<?>>map(leaf -> leaf.valueStream().map(JsonNode::asText).toList())
                .toList();
        try {
            return DisclosedContent.of(change, leaves);
        } catch (IllegalArgumentException malformed) {
            throw new MalformedException("/changes", "the service returned a proof with the wrong number of leaves");
        }
    }

    private static Citation citation(Response response) {
        try {
            return Citation.of(StrictJson.read(response.body().getBytes(), JsonLimits.ofBytes(1 << 26)));
        } catch (MalformedJsonException | IllegalArgumentException malformed) {
            throw new MalformedException("", "the response is not a valid citation");
        }
    }

    Response get(String path) {
        return requireSuccess(api.get(path).await());
    }

    private static Response requireSuccess(Response response) {
        if (!response.isSuccess()) {
            throw new ProblemException(response.problem());
        }
        return response;
    }
}

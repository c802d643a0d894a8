package health.countersign.gateway.commit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reconcile.VersionLoader;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Reads resources as they were when one change was committed. A feed can be days behind, so the current version of a
 * resource can be newer than the change that the feed is sending. Use an instance for one change only.
 */
public final class VersionReader {
    private static final String FIRST_PAGE = "?_count=10";

    /** The extensions in which an importer notes the message or document that last stated an entry. */
    private static final Set<String> BOOKKEEPING = Set.of(
            "https://countersign.health/hl7v2-sender",
            "https://countersign.health/source-document",
            "https://countersign.health/source-document-time");

    private final FhirServer fhir;
    private final Function<String, Future<ObjectNode>> trace;
    private final String change;
    private final Map<String, Future<JsonNode>> reports = new HashMap<>();
    private final Map<String, Future<Optional<ObjectNode>>> pages = new HashMap<>();
    private final Map<String, Future<List<ObjectNode>>> histories = new HashMap<>();

    /**
     * Creates a reader for one change.
     *
     * @param trace returns the response of {@code GET /v1/trace} for the id of a change
     */
    public VersionReader(FhirServer fhir, Function<String, Future<ObjectNode>> trace, String change) {
        this.fhir = fhir;
        this.trace = trace;
        this.change = change;
    }

    /** Reads the resources or versions sequentially, omitting those that are not found. */
    public Future<List<ObjectNode>> read(Collection<String> references) {
        List<String> local = references.stream()
                .filter(reference -> reference.matches("\\w+/[\\w.-]+(/_history/\\w+)?"))
                .toList();
        return SequentialFutures.map(local, fhir::read).map(VersionReader::present);
    }

    /** Returns the resource's previous version that the gateway can read, or a missing node if it has none. */
    public Future<JsonNode> previous(JsonNode resource) {
        return versionAndPrevious(path(resource), versionId(resource), FIRST_PAGE)
                .map(pair -> pair.size() == 2 ? pair.getLast() : MissingNode.getInstance());
    }

    /** Returns a version and its predecessor, as far as the gateway can read them. */
    private Future<List<ObjectNode>> versionAndPrevious(String path, String version, String query) {
        UnaryOperator<List<ObjectNode>> pair = versions -> versions.stream()
                .dropWhile(other -> !versionId(other).equals(version))
                .limit(2)
                .toList();
        return pages(
                        path + "/_history",
                        query,
                        new ArrayList<>(),
                        versions -> pair.apply(versions).size() == 2)
                .map(pair);
    }

    /** Returns all readable versions of a resource, newest first. */
    public Future<List<ObjectNode>> history(JsonNode resource) {
        return histories.computeIfAbsent(path(resource), path -> readAll(path + "/_history", FIRST_PAGE));
    }

    /**
     * Returns all readable versions of a resource with their authors and heights, oldest first. A version from before
     * the organization joined the card can have no author and the height 0.
     */
    Future<List<VersionLoader.Version>> signedHistory(JsonNode resource) {
        return history(resource)
                .compose(versions -> SequentialFutures.map(
                        versions.reversed(),
                        version -> report(versionId(version))
                                .map(report -> new VersionLoader.Version(
                                        versionId(version),
                                        report.at("/receipt/height").asLong(),
                                        authorOf(report),
                                        version))));
    }

    /** Returns the site or the organization that has made the change. */
    public Future<String> author() {
        return report(change).map(VersionReader::authorOf);
    }

    private static String authorOf(JsonNode report) {
        return report.path("site").asText(report.path("author").asText());
    }

    /** Returns the height of the ledger's block with a change. */
    Future<Long> heightOf(String id) {
        return receipt(id).map(receipt -> receipt.path("height").asLong());
    }

    /**
     * Returns the resources of all pages of a Bundle. Unlike a search of {@link FhirServer}, it has no limit, and is
     * empty for a locked card, so that one patient cannot stop a feed.
     */
    Future<List<ObjectNode>> readAll(String path, String query) {
        return pages(path, query, new ArrayList<>(), resources -> false);
    }

    /** Returns whether a version equals the previous one, and only records that a source stated it again. */
    public Future<Boolean> isUnchanged(JsonNode version) {
        return previous(version).map(previous -> contentOf(previous).equals(contentOf(version)));
    }

    /**
     * Returns whether the change's version of a resource {@linkplain #isUnchanged(JsonNode) is unchanged}.
     *
     * @param hasDocuments whether to compare summaries first, so that a new document is not read
     */
    public Future<Boolean> leavesUnchanged(String path, boolean hasDocuments) {
        return versionAndPrevious(path, change, FIRST_PAGE + (hasDocuments ? "&_summary=true" : ""))
                .map(pair -> pair.size() == 2 && contentOf(pair.getFirst()).equals(contentOf(pair.getLast())))
                .compose(isEqual ->
                        isEqual && hasDocuments ? leavesUnchanged(path, false) : Future.succeededFuture(isEqual));
    }

    private static JsonNode contentOf(JsonNode version) {
        JsonNode content = version.deepCopy();
        if (content instanceof ObjectNode resource) {
            resource.withObjectProperty("meta").remove(List.of("versionId", "lastUpdated"));
            resource.withArrayProperty("extension")
                    .removeIf(each -> BOOKKEEPING.contains(each.path("url").asText()));
        }
        return content;
    }

    /** Returns whether the change wrote this version. */
    public boolean isOfChange(JsonNode version) {
        return versionId(version).equals(change);
    }

    /** Returns the organization that wrote a resource's first readable version, unless this change wrote it. */
    public Future<Optional<String>> earlierCreator(JsonNode resource) {
        return history(resource)
                .compose(versions -> read(versions.stream()
                        .reduce((newer, older) -> older)
                        .filter(first -> !isOfChange(first))
                        .map(first -> "Provenance/" + versionId(first))
                        .stream()
                        .toList()))
                .map(found -> found.stream()
                        .flatMap(provenance -> provenance.path("agent").valueStream())
                        .filter(agent ->
                                agent.at("/type/coding/0/code").asText().equals("author"))
                        .map(agent -> agent.at("/who/identifier/value").asText())
                        .findFirst());
    }

    /** Returns the version of each resource that was current after the change, omitting resources created later. */
    public Future<List<ObjectNode>> asOfChange(List<ObjectNode> resources) {
        return SequentialFutures.map(
                        resources,
                        resource -> isLater(resource)
                                .compose(later -> later
                                        ? history(resource).compose(this::firstNotLater)
                                        : Future.succeededFuture(Optional.of(resource))))
                .map(VersionReader::present);
    }

    private Future<Optional<ObjectNode>> firstNotLater(List<ObjectNode> versions) {
        List<ObjectNode> found = new ArrayList<>();
        return SequentialFutures.each(
                        versions,
                        version -> found.isEmpty()
                                ? isLater(version).map(later -> later || found.add(version))
                                : Future.succeededFuture())
                .map(done -> found.stream().findFirst());
    }

    /**
     * Returns whether a version was committed after the change. The positions on the ledger decide, because {@code
     * meta.lastUpdated} depends on when the organization's service received a version.
     */
    private Future<Boolean> isLater(JsonNode version) {
        if (isOfChange(version)) {
            return Future.succeededFuture(false);
        }
        return receipt(change)
                .compose(own -> receipt(versionId(version)).map(other -> {
                    String position = own.path("lane").equals(other.path("lane")) ? "seq" : "height";
                    return other.path(position).asLong() > own.path(position).asLong(Long.MAX_VALUE);
                }));
    }

    private Future<JsonNode> receipt(String id) {
        return report(id).map(report -> report.path("receipt"));
    }

    private Future<JsonNode> report(String id) {
        return reports.computeIfAbsent(
                id,
                unknown -> trace.apply(id).map(report -> {
                    if (!report.has("changes")) {
                        throw new UnavailableException(
                                "The organization's service did not return the status of a change.");
                    }
                    return report.at("/changes/0");
                }));
    }

    private Future<List<ObjectNode>> pages(
            String path, String query, List<ObjectNode> versions, Predicate<List<ObjectNode>> enough) {
        return pages.computeIfAbsent(path + query, fhir::read).compose(found -> {
            JsonNode page = found.map(JsonNode.class::cast).orElse(MissingNode.getInstance());
            page.path("entry").forEach(entry -> {
                if (entry.get("resource") instanceof ObjectNode version) {
                    versions.add(version);
                }
            });
            // Use only the query of the link, because the gateway may be unable to reach the server's public URL.
            return page.path("link")
                    .valueStream()
                    .filter(link -> link.path("relation").asText().equals("next") && !enough.test(versions))
                    .map(link -> link.path("url").asText())
                    .findFirst()
                    .map(url -> pages(path, url.substring(url.indexOf('?')), versions, enough))
                    .orElseGet(() -> Future.succeededFuture(versions));
        });
    }

    /** Returns the id of the change that wrote a version. */
    public static String versionId(JsonNode resource) {
        return resource.at("/meta/versionId").asText();
    }

    /** Returns {@code Type/id}. */
    public static String path(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }

    private static <T> List<T> present(List<Optional<T>> all) {
        return all.stream().flatMap(Optional::stream).toList();
    }
}

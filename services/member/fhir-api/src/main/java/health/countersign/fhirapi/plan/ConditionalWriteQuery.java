package health.countersign.fhirapi.plan;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.ResourceSearch;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The search with which a FHIR conditional create or update checks whether the resource already exists. The search
 * comes from {@code If-None-Exist} or from the URL.
 */
public final class ConditionalWriteQuery {
    private final SearchQuery query;
    private final Caller caller;
    private final String baseUrl;
    private final Optional<CardId> destination;

    /**
     * Parses the search criteria of a conditional write.
     *
     * @param header the search string. It may start with this server's URL, and it may lack the question mark, because
     *     clients differ.
     * @param references a function that rewrites any reference that points to another entry of the same Bundle
     * @param destination the card to which the resource will be written, if that is known
     */
    ConditionalWriteQuery(
            String type, String header, Sender sender, UnaryOperator<String> references, Optional<CardId> destination) {
        this.query = read(type, header, references);
        this.caller = sender.caller();
        this.baseUrl = sender.baseUrl();
        this.destination = destination;
    }

    /**
     * Returns the search criteria of a conditional create. They are normally in the {@code If-None-Exist} header, but
     * some clients put them in the URL.
     */
    public static Optional<String> search(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("if-none-exist"))
                .or(() -> Optional.ofNullable(request.query())
                        .filter(query -> searchParameters(query).stream()
                                .anyMatch(parameter -> !SearchQuery.isIgnored(parameter.getKey()))));
    }

    /**
     * Parses the query string of a conditional write into search parameters. The parameter {@code registration} is
     * dropped, because it is a write option and not a search criterion.
     */
    private static List<Map.Entry<String, String>> searchParameters(String query) {
        return SearchQuery.parameters(query).stream()
                .filter(parameter -> !parameter.getKey().equals("registration"))
                .toList();
    }

    /** Returns the search as a canonical string, so that equivalent searches produce the same string. */
    public String search() {
        return query.type().orElseThrow() + "?" + query.text();
    }

    public Caller caller() {
        return caller;
    }

    private static SearchQuery read(String type, String header, UnaryOperator<String> references) {
        List<Map.Entry<String, String>> parameters = new ArrayList<>();
        searchParameters(header.substring(header.indexOf('?') + 1))
                .forEach(parameter ->
                        parameters.add(Map.entry(parameter.getKey(), references.apply(parameter.getValue()))));

        parameters.sort(Comparator.comparing(Map.Entry<String, String>::getKey).thenComparing(Map.Entry::getValue));
        SearchQuery query = new SearchQuery.Parser(type, false).read(parameters);
        if (query.isUnfiltered()) {
            throw Problems.malformed("A conditional write requires search criteria, such as identifier=system|value.");
        }
        // Ignore the client's paging parameters. If the client limited the page to one result, a second match would go
        // unnoticed.
        return new SearchQuery(
                query.type(),
                query.criteria(),
                query.chains(),
                query.order(),
                PageRequest.first(),
                List.of(),
                query.applied());
    }

    /**
     * Runs the search and returns the single matching resource, if there is one.
     *
     * @throws health.countersign.platform.http.ProblemException if there are several matches, or the caller is not
     *     allowed to search
     */
    public Optional<CurrentResourceVersion> find(SqlSession session) {
        ResourceRepository resources = new ResourceRepository(session);
        ResourceAccessPolicy access = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.SEARCH);
        access.require(query.type().orElseThrow());
        ResourceSearch search = new ResourceSearch(resources, access, OrganizationDataVisibility.ALL, baseUrl);
        List<ResourceSearch.Match> found =
                DirectoryContentPolicy.allowsType(query.type().orElseThrow())
                        ? findProviders(search)
                        : search.find(query).matches();
        if (found.size() > 1) {
            throw new ProblemException(
                    412,
                    "several-matches",
                    "Multiple matches",
                    "More than one resource matches the criteria of this conditional write. Use more specific"
                            + " search criteria.");
        }
        return found.stream().map(ResourceSearch.Match::resource).findFirst();
    }

    /**
     * Searches our own directory first, and never another member's. The copies on patients' cards are searched only for
     * a provider that does not go to the directory, starting with its own card.
     */
    private List<ResourceSearch.Match> findProviders(ResourceSearch search) {
        List<Predicate<CardId>> places = new ArrayList<>();
        places.add(CardId.directoryOf(caller.organization())::equals);
        if (destination.filter(CardId::isDirectory).isEmpty()) {
            destination.ifPresent(card -> places.add(card::equals));
            places.add(card -> !card.isDirectory());
        }
        return places.stream()
                .map(place -> search.findAmong(query, resource -> place.test(resource.card()))
                        .matches())
                .filter(matches -> !matches.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}

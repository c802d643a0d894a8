package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.merge.Stamp;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.fhirapi.response.ResultBundleBuilder;
import health.countersign.fhirapi.response.WrittenVersion;
import health.countersign.fhirapi.search.ResourceSearch.Match;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.merge.EntryVersions;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import health.countersign.store.entry.WrittenEntryFinder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs FHIR reads and searches for one caller against one snapshot of the store. */
public final class FhirReader {
    /**
     * The size limit of a page, in characters. Resources are added until their total length reaches this limit, so a
     * page can exceed the limit by up to one resource.
     */
    private static final long MAX_PAGE_LENGTH = 16_000_000;

    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final FhirResourceRenderer renderer;
    private final ProvenanceRenderer provenances;
    private final MemberOrganizationRenderer members;
    private final OrganizationDataVisibility searchVisibility;
    private final SearchWarningFinder warningFinder;
    private final String baseUrl;
    private Optional<String> source = Optional.empty();

    public FhirReader(
            SqlSession session,
            ResourceAccessPolicy access,
            OrganizationDataVisibility searchVisibility,
            String baseUrl) {
        this.resources = new ResourceRepository(session);
        this.access = access;
        this.renderer = new FhirResourceRenderer(resources, access);
        this.provenances = new ProvenanceRenderer(session, access, searchVisibility);
        this.members = new MemberOrganizationRenderer(searchVisibility);
        this.searchVisibility = searchVisibility;
        this.warningFinder = new SearchWarningFinder(session, access, searchVisibility);
        this.baseUrl = baseUrl;
    }

    /**
     * One page of results, with the details for its entry in the access audit log.
     *
     * @param cards the cards about which the Bundle discloses information
     * @param auditText the text of the audit entry. It includes the search query if the list of cards alone does not
     *     show what the caller learned.
     * @param warnings warnings that the Bundle may be incomplete
     */
    public record Page(ObjectNode bundle, Set<CardId> cards, String auditText, List<SearchWarning> warnings) {}

    /** Returns the current version of a resource. */
    public RenderedResource read(String type, String name) {
        require(type);
        return members.find(type, name)
                .or(() -> resources.find(type, name))
                .filter(access::allows)
                .map(this::render)
                .or(() -> provenances.find(type, name))
                .orElseThrow(() -> notFound(type, name));
    }

    private RenderedResource render(CurrentResourceVersion resource) {
        return MemberOrganizationRenderer.isMember(resource) ? members.render(resource) : renderer.render(resource);
    }

    /** Makes searches return each match as a source of the caller's organization last stated it. */
    public FhirReader asStatedBy(String name) {
        source = Optional.of(name);
        return this;
    }

    private RenderedResource renderMatch(CurrentResourceVersion resource) {
        return source.filter(_ -> !MemberOrganizationRenderer.isMember(resource)
                        && EntryVersions.areMerged(resource.card(), resource.type()))
                .map(name -> renderStatement(resource, name))
                .orElseGet(() -> render(resource));
    }

    /** The stamp tells the source that the resource is its own statement, and not the current version. */
    private RenderedResource renderStatement(CurrentResourceVersion resource, String name) {
        EntryVersions versions = new EntryVersions(resource.card(), allowedVersions(resource));
        JsonNode view = versions.asStatedBy(
                access.caller().participant(), EntryVersions.stampedName(resource.card(), resource.type(), name));
        Content latest = versions.latest();
        RenderedResource rendered = renderer.render(
                resource,
                new Content(latest.change(), latest.changed(), latest.author(), Bytes.of(FhirJsonCodec.bytes(view))));
        return Stamp.of(view).map(rendered::withStamp).orElse(rendered);
    }

    /**
     * Returns the 404 exception for a resource that was not found. It includes warnings if the resource might exist but
     * has not reached this server yet.
     */
    private ProblemException notFound(String type, String name) {
        Problem problem = Problems.notFound().problem();
        List<SearchWarning> warnings = access.allowedCards(type).isPresent() ? List.of() : warningFinder.of(type, name);
        OperationOutcomeIssue first = new OperationOutcomeIssue(
                OperationOutcomeIssue.type(problem.status()), problem.code(), problem.detail(), Optional.empty());
        return (warnings.isEmpty()
                        ? problem
                        : OperationOutcomeIssue.problem(
                                problem,
                                Stream.concat(
                                                Stream.of(first),
                                                warnings.stream().map(SearchWarning::issue))
                                        .toList()))
                .exception();
    }

    /**
     * Returns the warnings to send with a resource. A warning tells the client that the data may be incomplete or
     * outdated.
     */
    public List<SearchWarning> warningsFor(RenderedResource resource) {
        return resources
                .find(resource.type(), resource.name())
                .map(warningFinder::of)
                .orElse(List.of());
    }

    public RenderedResource read(String type, String name, String version) {
        CurrentResourceVersion resource = findStored(type, name);
        return allowedVersions(resource).stream()
                .filter(content -> content.change().hex().equals(version))
                .findFirst()
                .map(content -> renderer.render(resource, content))
                .orElseThrow(Problems::notFound);
    }

    /**
     * Returns the resource versions that were created by a committed change. Versions that the caller is not allowed to
     * read are omitted.
     */
    public List<WrittenVersion> versionsCreatedBy(ChangeId change) {
        return new WrittenEntryFinder(resources.session())
                .of(change).stream()
                        .filter(written -> allowedVersions(written.resource()).stream()
                                .anyMatch(version -> version.change().equals(change)))
                        .map(written -> WrittenVersion.of(resources, renderer, written, change))
                        .toList();
    }

    /** Fails with 403 unless the caller may read resources of a type. */
    public void require(String type) {
        access.require(type);
        searchVisibility.require(type);
    }

    private CurrentResourceVersion requireResource(String type, String name) {
        require(type);
        return resources.find(type, name).filter(access::allows).orElseThrow(Problems::notFound);
    }

    /** Returns a resource without checking it, because the caller may be allowed only some of its versions. */
    private CurrentResourceVersion findStored(String type, String name) {
        require(type);
        return resources.find(type, name).orElseThrow(Problems::notFound);
    }

    private List<Content> allowedVersions(CurrentResourceVersion resource) {
        return resources.versions(resource).stream()
                .filter(version -> access.allows(AuthoredEntry.of(resource, version)))
                .toList();
    }

    /** Returns a page of the version history of a resource, newest first. */
    public Page history(String type, String name, PageRequest page, String parameters) {
        CurrentResourceVersion resource = findStored(type, name);
        List<Content> versions = allowedVersions(resource);
        if (versions.isEmpty()) {
            throw Problems.notFound();
        }
        ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "history");
        Query query = new Query(type + "/" + name + "/_history?", parameters, List.of(), "history");
        bundle.link("self", query.self());
        bundle.total(versions.size());
        int begin = page.after().map(after -> indexOf(versions, after) + 1).orElse(0);
        int end = begin;
        while (end < versions.size() && end - begin < page.count() && bundle.length() < MAX_PAGE_LENGTH) {
            bundle.addVersion(
                    renderer.render(resource, versions.get(end)).subset(page.subset()), end == versions.size() - 1);
            end++;
        }
        if (end > begin && end < versions.size()) {
            Cursor last = new Cursor(List.of(versions.get(end - 1).change().hex()));
            bundle.link("next", query.from(last));
        }
        return new Page(bundle.build(), Set.of(resource.card()), query.recorded(), warningFinder.of(resource));
    }

    private static int indexOf(List<Content> versions, Cursor after) {
        int index = versions.stream()
                .map(version -> version.change().hex())
                .toList()
                .indexOf(after.keys().get(0));
        if (index < 0) {
            throw Cursor.wrongSearch();
        }
        return index;
    }

    public Page search(SearchQuery query) {
        return search(query, query.type().orElseThrow(), search -> search.find(query));
    }

    /** Runs {@code $lastn}: among the Observations that match the search, returns the latest ones for each code. */
    public Page latest(SearchQuery query, int max) {
        return search(query, "Observation/$lastn", search -> search.latest(query, max));
    }

    private Page search(SearchQuery query, String path, Function<ResourceSearch, SearchResult> finder) {
        String type = query.type().orElseThrow();
        require(type);
        SearchResult searchResult = finder.apply(new ResourceSearch(resources, access, searchVisibility, baseUrl));
        String searched = "search " + path;
        Query request = new Query(
                path + "?",
                query.text(),
                query.includes(),
                searchResult.matches().isEmpty()
                        ? searched + "?" + query.text()
                        : searched + chainedTypesSuffix(searchResult));
        boolean outsideCallerScope = access.allowedCards(type).isPresent()
                && searchResult.scope().cards().isEmpty();
        return page(
                searchResult,
                query.page(),
                request,
                outsideCallerScope ? List.of() : warningFinder.of(query, searchResult));
    }

    /**
     * Returns a suffix for the text that describes a search in the audit log, such as " by Condition". The suffix lists
     * the resource types that the chained parameters examined. They are logged because a chained search discloses more
     * than the resources that it returns. For example, finding a Patient by diagnosis also reveals the diagnosis.
     */
    private static String chainedTypesSuffix(SearchResult searchResult) {
        List<String> types = searchResult.scope().chainResult().steps().stream()
                .map(ChainedSearch.Step::type)
                .distinct()
                .sorted()
                .toList();
        return types.isEmpty() ? "" : " by " + String.join(", ", types);
    }

    /** Opens the linked cards of a Patient. Fails with 403 if this organization cannot read medical entries. */
    public MedicalRecordReader medicalRecord(String patient) {
        CurrentResourceVersion found = requireResource("Patient", patient);
        searchVisibility.require("Condition");
        return new MedicalRecordReader(resources, access, searchVisibility, baseUrl, found.card());
    }

    /** Opens the linked cards of the one person whom a search for Patients finds. Fails with 404 or 412 otherwise. */
    public MedicalRecordReader medicalRecord(SearchQuery patients) {
        require("Patient");
        searchVisibility.require("Condition");
        SearchResult found = new ResourceSearch(resources, access, searchVisibility, baseUrl).find(patients);
        List<CardId> cards =
                found.matches().stream().map(match -> match.resource().card()).toList();
        if (cards.isEmpty()) {
            throw Problems.notFound();
        }
        if (found.next().isPresent()
                || !new LinkedCardFinder(resources).of(cards.get(0)).containsAll(cards)) {
            throw new ProblemException(
                    412,
                    "several-matches",
                    "Several matches",
                    "Several patients have this identifier. Add its system, as in identifier=system|value, or use"
                            + " the id of the Patient.");
        }
        return new MedicalRecordReader(resources, access, searchVisibility, baseUrl, cards.get(0));
    }

    /** Runs {@code $everything}: returns a page of all resources of a patient that the caller may read. */
    public Page everything(String patient, Set<String> types, long since, PageRequest page, String query) {
        Set<CardId> cards =
                new LinkedCardFinder(resources).of(patientOfEverything(patient).card());
        if (!types.isEmpty() && types.stream().noneMatch(searchVisibility::reads)) {
            types.forEach(searchVisibility::require);
        }
        SearchResult searchResult =
                new ResourceSearch(resources, access, searchVisibility, baseUrl).everything(cards, types, since, page);
        Query request = new Query("Patient/" + patient + "/$everything?", query, List.of(), "$everything");
        return page(searchResult, page, request, warningFinder.of(cards, types));
    }

    /**
     * Returns the Patient whose resources {@code $everything} lists. A token's own patient needs no scope for Patient
     * resources, because the token already names that patient and the results are filtered by its scopes.
     */
    private CurrentResourceVersion patientOfEverything(String patient) {
        Caller caller = access.caller();
        if (!caller.patients().contains(patient)
                || caller.resourceScopes(SmartScopeOperation.SEARCH).isEmpty()) {
            return requireResource("Patient", patient);
        }
        searchVisibility.require("Patient");
        return resources.find("Patient", patient).filter(access::isVisible).orElseThrow(Problems::notFound);
    }

    /**
     * A FHIR read or search as the client sent it, together with the text that describes it in the access audit log.
     */
    private record Query(String path, String text, List<IncludeParameter> includes, String recorded) {
        private String from(Cursor after) {
            return path + (text.isEmpty() ? "" : text + "&") + SearchQuery.CURSOR + "=" + after;
        }

        private String self() {
            return text.isEmpty() ? path.substring(0, path.length() - 1) : path + text;
        }
    }

    private Page page(SearchResult searchResult, PageRequest request, Query query, List<SearchWarning> warnings) {
        ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "searchset");
        ResourceSubsetter included = request.subset().forIncludes();
        Set<CardId> cards = new LinkedHashSet<>(searchResult.disclosedCards());
        List<CurrentResourceVersion> page = new ArrayList<>();
        Optional<Cursor> next = searchResult.next();
        for (Match match : searchResult.matches()) {
            if (bundle.length() > MAX_PAGE_LENGTH) {
                break;
            }
            page.add(match.resource());
            cards.add(match.resource().card());
            bundle.addSearchResult(renderMatch(match.resource()).subset(request.subset()), "match");
        }
        if (page.size() < searchResult.matches().size()) {
            next = Optional.of(searchResult.matches().get(page.size() - 1).place());
        }
        new IncludedResourceFinder(resources, access, renderer)
                .of(page, query.includes())
                .forEach(resource -> {
                    cards.add(resource.card());
                    bundle.addSearchResult(renderer.render(resource).subset(included), "include");
                });
        if (query.includes().stream().anyMatch(ProvenanceRenderer::isRequested)) {
            provenances.of(page).forEach(provenance -> bundle.addSearchResult(provenance.subset(included), "include"));
        }
        bundle.link("self", query.self());
        next.ifPresent(after -> bundle.link("next", query.from(after)));
        searchResult.total().ifPresent(bundle::total);
        if (!warnings.isEmpty()) {
            bundle.addOutcome(SearchWarning.outcome(warnings));
        }
        return new Page(bundle.build(), cards, query.recorded(), warnings);
    }
}

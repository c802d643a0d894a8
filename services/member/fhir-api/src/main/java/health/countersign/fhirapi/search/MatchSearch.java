package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MatchGrade;
import health.countersign.fhir.identity.PatientSimilarity;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.response.ResultBundleBuilder;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.PersonMatchFinder;
import health.countersign.store.entry.PersonMatchFinder.Person;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs {@code Patient/$match} for a caller who may search all Patients. */
public record MatchSearch(
        SqlSession session, ResourceAccessPolicy access, OrganizationDataVisibility visibility, String baseUrl) {
    private static final String PATIENT = "Patient";
    private static final String MATCH_GRADE = "http://hl7.org/fhir/StructureDefinition/match-grade";
    private static final String MATCH_REASON = "https://countersign.health/match-reason";
    private static final SearchWarning SEVERAL_CERTAIN = new SearchWarning(
            "multiple-matches",
            "several-certain-matches",
            "More than one patient is a certain match. Repeat the request without 'onlyCertainMatches'"
                    + " to see all matches.");

    /** Returns a searchset Bundle with one Patient for each matching person, best match first. */
    public FhirReader.Page run(MatchRequest request) {
        visibility.require(PATIENT);
        // Pass an empty Patient id to get only the general warnings, such as the warning that the database lags behind
        // the ledger.
        List<SearchWarning> warnings =
                new ArrayList<>(new SearchWarningFinder(session, access, visibility).of(PATIENT, ""));
        List<Person> people = new PersonMatchFinder(session)
                .find(request.wanted(), patient -> access.allows(patient) && access.isSearched(patient)).stream()
                        .filter(person ->
                                !request.onlyCertainMatches() || person.match().grade() == MatchGrade.CERTAIN)
                        .toList();
        if (request.onlyCertainMatches() && people.size() > 1) {
            warnings.add(SEVERAL_CERTAIN);
            return page(List.of(), request.count(), warnings);
        }
        return page(people, request.count(), warnings);
    }

    private FhirReader.Page page(List<Person> people, int count, List<SearchWarning> warnings) {
        List<Person> shown = people.stream().limit(count).toList();
        FhirResourceRenderer renderer = new FhirResourceRenderer(new ResourceRepository(session), access.now());
        ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "searchset");
        bundle.link("self", "Patient/$match");
        bundle.total(people.size());
        shown.forEach(
                person -> describe(bundle.addSearchResult(renderer.render(person.patient()), "match"), person.match()));
        shown.stream()
                .flatMap(person -> PrivacyNotice.ofLock(access, person.patient().card()).stream())
                .distinct()
                .forEach(notice -> warnings.add(SearchWarning.of(notice)));
        if (!warnings.isEmpty()) {
            bundle.addOutcome(SearchWarning.outcome(warnings));
        }
        Set<CardId> cards =
                shown.stream().map(person -> person.patient().card()).collect(Collectors.toSet());
        return new FhirReader.Page(bundle.build(), cards, "Patient/$match", warnings);
    }

    private static void describe(ObjectNode search, PatientSimilarity match) {
        search.put("score", match.score());
        extension(search, MATCH_GRADE).put("valueCode", match.grade().code());
        match.reasons().forEach(reason -> extension(search, MATCH_REASON).put("valueString", reason));
    }

    private static ObjectNode extension(ObjectNode element, String url) {
        return element.withArrayProperty("extension").addObject().put("url", url);
    }
}

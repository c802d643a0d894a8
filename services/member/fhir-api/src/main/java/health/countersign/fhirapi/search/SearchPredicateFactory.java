package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.search.SearchParameter;
import health.countersign.fhir.search.SearchValueSyntax;
import health.countersign.fhir.value.FhirReference;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts FHIR search criteria to predicates on stored resources. A reference in a resource is resolved within that
 * resource's card.
 *
 * @param visible the caller's own cards, if the caller is a patient; references to any other card are then not resolved
 */
record SearchPredicateFactory(ResourceRepository resources, String baseUrl, Optional<Set<CardId>> visible) {
    /**
     * The names of the search parameters that select resources by patient. Each card belongs to one patient, so a
     * search with such a parameter matches every resource on that patient's card.
     */
    private static final Set<String> PATIENT_PARAMETERS = Set.of("patient", "subject", "beneficiary");

    private static final String PATIENT = "Patient";

    SearchPredicate of(String type, Criterion criterion) {
        if (criterion.parameter().name().equals("_id") && criterion.modifier().isEmpty()) {
            return byId(type, criterion);
        }
        return criterion.isMissing() || criterion.parameter().kind() != SearchParamType.REFERENCE
                ? new SearchPredicate(resource -> resource.matches(criterion), Optional.empty(), false)
                : reference(type, criterion);
    }

    /**
     * Returns whether the search parameter is {@code patient}, {@code subject} or {@code beneficiary}. These parameters
     * match every resource on the requested patient's cards.
     */
    static boolean isPatientParameter(SearchParameter reference) {
        return PATIENT_PARAMETERS.contains(reference.name());
    }

    /**
     * Returns the predicate for {@code _id}. The value can be either a resource's id on this server or its globally
     * unique id.
     */
    private SearchPredicate byId(String type, Criterion criterion) {
        List<CurrentResourceVersion> found = criterion.values().stream()
                .flatMap(id -> resources.find(type, SearchValueSyntax.unescape(id)).stream())
                .toList();
        Criterion names = criterion.withValues(
                found.stream().map(CurrentResourceVersion::name).toList());
        return new SearchPredicate(
                resource -> resource.matches(names),
                Optional.of(found.stream().map(CurrentResourceVersion::card).collect(Collectors.toSet())),
                false);
    }

    /**
     * Returns the predicate for a reference parameter. If the referenced resource is not on this server, the search
     * value is compared with the literal text of each reference.
     */
    private SearchPredicate reference(String type, Criterion criterion) {
        boolean patientParameter = isPatientParameter(criterion.parameter());
        Set<CardId> patientCards = new HashSet<>();
        Map<CardId, Set<String>> texts = new HashMap<>();
        List<String> external = new ArrayList<>();
        for (String value : criterion.values()) {
            String text = SearchValueSyntax.unescape(value);
            List<CurrentResourceVersion> targets = visibleTargets(criterion, text);
            for (CurrentResourceVersion target : targets) {
                if (patientParameter && target.type().equals(PATIENT)) {
                    patientCards.addAll(new LinkedCardFinder(resources).of(target.card()));
                } else {
                    addReferenceTexts(type, target, texts, external);
                }
            }
            if (targets.isEmpty() && !patientParameter) {
                external.addAll(spellings(criterion, value));
            }
        }
        if (texts.isEmpty() && external.isEmpty()) {
            return SearchPredicate.on(patientCards);
        }
        Map<CardId, Criterion> onCards = new HashMap<>();
        texts.forEach((card, names) -> onCards.put(card, criterion.withValues(List.copyOf(names))));
        Optional<Criterion> externalCriterion =
                Optional.of(external).filter(values -> !values.isEmpty()).map(criterion::withValues);
        Set<CardId> cards = new HashSet<>(patientCards);
        cards.addAll(texts.keySet());
        return new SearchPredicate(
                resource -> patientCards.contains(resource.card())
                        || Optional.ofNullable(onCards.get(resource.card()))
                                .filter(resource::matches)
                                .isPresent()
                        || externalCriterion.filter(resource::matches).isPresent(),
                externalCriterion.isPresent() ? Optional.empty() : Optional.of(cards),
                false);
    }

    /** Returns the forms in which resources can state a reference: relative, and with this server's base URL. */
    private List<String> spellings(Criterion criterion, String value) {
        String relative = withoutBaseUrl(value);
        Stream<String> typed = relative.contains("/")
                ? Stream.of(relative)
                : (criterion.modifier().isEmpty() ? criterion.parameter().targets() : List.of(criterion.modifier()))
                        .stream().map(type -> type + "/" + relative);
        return Stream.concat(Stream.of(relative), typed.map(reference -> baseUrl + "/" + reference))
                .toList();
    }

    private String withoutBaseUrl(String text) {
        return text.startsWith(baseUrl + "/") ? text.substring(baseUrl.length() + 1) : text;
    }

    /**
     * Collects the reference strings that can point to {@code target}. A resource has two ids: a local id for
     * references within its card, and a global id for references from other cards.
     *
     * @param texts receives the strings to search for, grouped by card
     * @param anywhere receives the strings to search for on all cards. Too many cards refer to a directory entry to
     *     list them, and the audit log would record a read of each.
     */
    private void addReferenceTexts(
            String type, CurrentResourceVersion target, Map<CardId, Set<String>> texts, List<String> anywhere) {
        texts.computeIfAbsent(target.card(), card -> new HashSet<>())
                .addAll(List.of(target.type() + "/" + target.id(), "urn:uuid:" + target.id()));
        String globalReference = target.globalReference();
        if (target.isInDirectory()) {
            anywhere.add(globalReference);
            return;
        }
        resources
                .findReferrers(target, type, Integer.MAX_VALUE)
                .forEach(source -> texts.computeIfAbsent(source.card(), card -> new HashSet<>())
                        .add(globalReference));
    }

    /**
     * Returns the candidates of a search that names a directory entry, such as {@code Encounter?practitioner=1}.
     * Returns empty for any other search, and if there are too many candidates to sort.
     */
    Optional<List<CurrentResourceVersion>> directoryReferrers(String type, List<Criterion> criteria) {
        return criteria.stream()
                .filter(criterion -> criterion.parameter().kind() == SearchParamType.REFERENCE
                        && !criterion.isMissing()
                        && criterion.values().size() == 1)
                .map(criterion -> targets(
                        criterion, SearchValueSyntax.unescape(criterion.values().get(0))))
                .filter(targets -> targets.size() == 1 && targets.get(0).isInDirectory())
                .map(targets -> referrers(type, targets.get(0)))
                .filter(found -> found.size() <= ResourceSearch.MAX_RESOURCES)
                .findFirst();
    }

    private List<CurrentResourceVersion> referrers(String type, CurrentResourceVersion target) {
        return Stream.concat(
                        resources.ofCard(target.card(), type).stream(),
                        resources.findReferrers(target, type, ResourceSearch.MAX_RESOURCES + 1).stream())
                .distinct()
                .toList();
    }

    private List<CurrentResourceVersion> visibleTargets(Criterion criterion, String text) {
        return targets(criterion, text).stream()
                .filter(target -> target.isInDirectory()
                        || visible.map(cards -> cards.contains(target.card())).orElse(true))
                .toList();
    }

    /**
     * Resolves a search value to entries. The value is {@code Patient/a} or {@code a}, optionally prefixed with the
     * base URL of this server.
     */
    private List<CurrentResourceVersion> targets(Criterion criterion, String text) {
        String local = withoutBaseUrl(text);
        if (!local.contains("/")) {
            return resources.findByName(local).stream()
                    .filter(target -> criterion.modifier().isEmpty()
                            ? criterion.parameter().canTarget(target.type())
                            : criterion.modifier().equals(target.type()))
                    .toList();
        }
        FhirReference reference = FhirReference.of(local);
        return reference.isLocal() && reference.type().isPresent()
                ? resources.find(reference.type().get(), reference.id()).stream()
                        .toList()
                : List.of();
    }
}

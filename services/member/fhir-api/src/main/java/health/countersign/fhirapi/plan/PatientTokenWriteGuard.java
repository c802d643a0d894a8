package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.LogicalReference;
import health.countersign.fhirapi.person.SubjectCardFinder;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.rule.ReferenceRules;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ensures that an access token issued to a patient writes only to that patient's own cards.
 *
 * <p>The check runs before any other patient is looked up. A request that names another person therefore gets the same
 * 403 response whether or not that person exists, so the response cannot reveal who is a patient.
 */
final class PatientTokenWriteGuard {
    private static final String PATIENT = "Patient";
    private static final String REFERENCE = "reference";
    private static final String IDENTIFIER = "identifier";
    private static final List<String> SUBJECT_ELEMENTS = List.of("subject", "patient", "beneficiary", "for");

    private final ResourceRepository resources;
    private final Sender sender;
    private final Set<CardId> ownCards;

    /** The {@code Type/id} of each Bundle entry that has passed the access check and may therefore be referenced. */
    private final Set<String> acceptedTargets = new HashSet<>();

    PatientTokenWriteGuard(ResourceRepository resources, Sender sender) {
        this.resources = resources;
        this.sender = sender;
        this.ownCards =
                new LinkedCardFinder(resources).ofPatients(sender.caller().patients());
    }

    /**
     * Checks that the patient's token permits a Bundle entry's {@code request.method} and {@code request.url}.
     *
     * @throws health.countersign.platform.http.ProblemException 403 if the token is not allowed to write the resource
     *     type, or if the target could belong to another patient
     */
    void checkTarget(Entry entry) {
        if (access(entry).allMatch(FhirPermissionExtent.NONE::equals)) {
            throw Problems.forbidden("The token has no scope to write this resource type.");
        }
        if (!applies(entry)) {
            return;
        }
        boolean byId = entry.isUpdateById();
        boolean exists = byId && isOwn(resources.find(entry.type(), entry.urlId()));
        // A patient may choose the id of a new resource only if the id is a UUID. If guessable ids such as 123 were
        // allowed, the response would reveal whether another patient's resource has that id.
        boolean mayCreate = !entry.type().equals(PATIENT) && (!byId || FhirReference.isUuid(entry.urlId()));
        require((exists || mayCreate) && sender.card().map(ownCards::contains).orElse(true));
    }

    /**
     * Records that a Bundle entry has passed {@link #checkTarget}, which allows other entries of the Bundle to
     * reference it.
     */
    void accept(EntryPlanState entryPlan) {
        acceptedTargets.add(entryPlan.path());
    }

    /**
     * Checks that a resource that is written with a patient's access token does not add a reference to another patient.
     *
     * @param resolver finds the stored resource that a reference points to
     * @throws health.countersign.platform.http.ProblemException 403 if a new reference could point to another patient
     */
    void checkReferences(
            EntryPlanState entryPlan,
            JsonNode resource,
            Function<FhirReference, Optional<CurrentResourceVersion>> resolver) {
        if (!applies(entryPlan.entry)) {
            return;
        }
        require(entryPlan.known.isEmpty() || isOwn(entryPlan.known));
        Set<JsonNode> stored = entryPlan.known.stream()
                .flatMap(this::representations)
                .flatMap(PatientTokenWriteGuard::references)
                .collect(Collectors.toSet());
        Set<String> ownIdentifiers = ownCards.stream()
                .flatMap(card -> resources.ofCard(card, PATIENT).stream())
                .flatMap(patient ->
                        SubjectCardFinder.identifiers(resources.tree(patient).path(IDENTIFIER)))
                .collect(Collectors.toSet());
        Predicate<String> isOwnTarget = text -> acceptedTargets.contains(text)
                || isOwn(resolver.apply(FhirReference.of(text)))
                || resolver.apply(FhirReference.of(text))
                        .filter(CurrentResourceVersion::isInDirectory)
                        .isPresent()
                || LogicalReference.searchedToken(text)
                        .filter(ownIdentifiers::contains)
                        .isPresent();
        require(subjects(resource)
                .filter(subject -> !stored.contains(subject))
                .allMatch(subject -> namesOwn(subject, isOwnTarget, ownIdentifiers)));
        require(references(resource)
                .filter(reference -> !stored.contains(reference) && canNamePerson(reference))
                .allMatch(reference -> namesOwn(reference, isOwnTarget, ownIdentifiers)));
    }

    private boolean applies(Entry entry) {
        return !sender.caller().patients().isEmpty() && access(entry).noneMatch(FhirPermissionExtent.ALL::equals);
    }

    private Stream<FhirPermissionExtent> access(Entry entry) {
        Caller caller = sender.caller();
        return Stream.of(SmartScopeOperation.CREATE, SmartScopeOperation.UPDATE)
                .map(permission -> caller.partialAccess(permission, entry.type()));
    }

    private boolean isOwn(Optional<CurrentResourceVersion> resource) {
        return resource.map(CurrentResourceVersion::card)
                .filter(ownCards::contains)
                .isPresent();
    }

    /**
     * Returns two representations of a resource: the one that the REST API returns and the one that the FHIR API
     * returns. Both are needed because a client may send back either one.
     */
    private Stream<JsonNode> representations(CurrentResourceVersion resource) {
        String rendered = new FhirResourceRenderer(resources, sender.caller().requestTime())
                .render(resource)
                .json();
        return Stream.of(resources.tree(resource), FhirJsonCodec.read(rendered.getBytes(StandardCharsets.UTF_8)));
    }

    private static Stream<JsonNode> subjects(JsonNode resource) {
        return SUBJECT_ELEMENTS.stream()
                .map(resource::path)
                .flatMap(element -> element.isArray() ? element.valueStream() : Stream.of(element))
                .filter(JsonNode::isObject);
    }

    /**
     * Returns all FHIR references in a JSON tree. An object with the {@code type} Patient counts as a reference even if
     * it has no {@code reference} field.
     */
    private static Stream<JsonNode> references(JsonNode node) {
        boolean isReference =
                node.path(REFERENCE).isTextual() || node.path("type").asText().equals(PATIENT);
        return Stream.concat(
                isReference ? Stream.of(node) : Stream.empty(),
                node.valueStream().flatMap(PatientTokenWriteGuard::references));
    }

    private static boolean canNamePerson(JsonNode reference) {
        FhirReference target = FhirReference.of(reference.path(REFERENCE).asText());
        return reference.path("type").asText().equals(PATIENT)
                || (target.kind() != FhirReference.Kind.FRAGMENT && !ReferenceRules.isDirectoryData(target));
    }

    /**
     * Returns whether a reference certainly points to the calling patient's own data. The result is false for a
     * reference that has only a display name or points to a contained Patient, because identifying that person would
     * require a search across all patients.
     */
    private static boolean namesOwn(JsonNode reference, Predicate<String> isOwnTarget, Set<String> ownIdentifiers) {
        String text = reference.path(REFERENCE).asText();
        List<String> identifiers =
                SubjectCardFinder.identifiers(reference.path(IDENTIFIER)).toList();
        return ownIdentifiers.containsAll(identifiers)
                && (text.isEmpty() ? !identifiers.isEmpty() : isOwnTarget.test(text));
    }

    private static void require(boolean own) {
        if (!own) {
            throw Problems.forbidden(
                    "A patient's token allows writes only to that patient's record. The written resources"
                            + " must not reference another record. Reference the Patient by id, and create"
                            + " resources with POST.");
        }
    }
}

package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Evaluates the searches of a Bundle's conditional writes. A search may reference other entries of the Bundle. */
final class ConditionalWriteSearchRunner {
    private final SqlSession session;
    private final BundleRequest bundle;
    private final BundleReferenceResolver links;
    private final Map<Integer, ConditionalWriteQuery> unmatched = new HashMap<>();
    private final Map<String, Integer> searches = new HashMap<>();

    ConditionalWriteSearchRunner(SqlSession session, BundleRequest bundle, BundleReferenceResolver links) {
        this.session = session;
        this.bundle = bundle;
        this.links = links;
    }

    /**
     * The result of the search in a conditional create or update.
     *
     * @param resource the matching resource on this server
     * @param twin the index of an earlier Bundle entry that has the same search criteria
     */
    record Match(Optional<CurrentResourceVersion> resource, Optional<Integer> twin) {}

    /**
     * Returns the searches of the conditional writes that found no match, keyed by Bundle entry index. Just before a
     * resource is created, its search is repeated to confirm that there is still no match.
     */
    Map<Integer, ConditionalWriteQuery> unmatched() {
        return unmatched;
    }

    /**
     * Returns whether the search of a conditional write references another entry of the Bundle. The search's result
     * then depends on how that other entry is resolved.
     */
    boolean referencesOtherEntries(Entry entry) {
        return entry.condition().stream()
                .flatMap(search -> SearchQuery.parameters(search).stream())
                .anyMatch(
                        parameter -> links.indexOf(entry, parameter.getValue()).isPresent());
    }

    /**
     * Runs the search of an entry's conditional create or update.
     *
     * @param names given the index of a Bundle entry, returns its {@code Type/id} on this server
     * @param destination the card to which the entry will be written, if that is known
     */
    Match find(int index, IntFunction<String> names, Optional<CardId> destination) {
        ConditionalWriteQuery condition = read(index, names, destination);
        Optional<Integer> twin = Optional.ofNullable(searches.putIfAbsent(condition.search(), index))
                .filter(first -> first != index);
        Optional<CurrentResourceVersion> resource = twin.isPresent() ? Optional.empty() : condition.find(session);
        unmatched.remove(index);
        if (twin.isEmpty() && resource.isEmpty()) {
            unmatched.put(index, condition);
        }
        Entry entry = bundle.entries().get(index);
        if (entry.type().equals("Patient")) {
            resource.map(new ResourceRepository(session)::tree)
                    .or(() -> twin.map(bundle.entries()::get).flatMap(ConditionalWriteSearchRunner::tree))
                    .ifPresent(matched -> requireSamePerson(entry, matched));
        }
        return new Match(resource, twin);
    }

    /**
     * Rejects a conditional write whose search matched a different patient, for example because of a mistyped or shared
     * identifier. The error does not reveal which data differs, because the caller may have no permission to read the
     * matched Patient.
     */
    private static void requireSamePerson(Entry entry, JsonNode matched) {
        boolean compatible = tree(entry)
                .map(sent -> entry.isUpdate()
                        ? PatientUpdatePolicy.isCorrection(matched, sent)
                        : PatientIdentityComparator.compare(matched, sent).confirmsAddressee())
                .orElse(true);
        if (!compatible) {
            throw new ProblemException(
                    409,
                    "patient-mismatch",
                    "Conditional write matches a different patient",
                    "The conditional write found a stored Patient, but its name, sex or birth date conflicts"
                            + " with the Patient that you sent. Check the identifier. If the stored Patient is"
                            + " wrong, update it by its id first.");
        }
    }

    private static Optional<JsonNode> tree(Entry entry) {
        return entry.resource().flatMap(FhirJsonCodec::tryRead);
    }

    /**
     * Marks a conditional write as having no match, without running its search. Use this method for a retried request
     * if the earlier attempt already decided to create the resource.
     */
    void markUnmatched(int index, IntFunction<String> names, Optional<CardId> destination) {
        if (bundle.entries().get(index).condition().isPresent()) {
            unmatched.put(index, read(index, names, destination));
        }
    }

    private ConditionalWriteQuery read(int index, IntFunction<String> names, Optional<CardId> destination) {
        Entry entry = bundle.entries().get(index);
        return new ConditionalWriteQuery(
                entry.type(),
                entry.condition().orElseThrow(),
                bundle.sender(),
                value -> links.indexOf(entry, value).map(names::apply).orElse(value),
                destination);
    }
}

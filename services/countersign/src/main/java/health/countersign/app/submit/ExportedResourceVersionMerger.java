package health.countersign.app.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.ResourceIdCollisionDetector;
import health.countersign.rules.resource.ResourceVersionPolicy;
import health.countersign.rules.rule.ReferenceRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Merges the copies of a resource from several exports, such as nightly files, into one resource with several versions.
 * Like the server, it treats copies as the same resource if their id, patient and clinical code match.
 *
 * <p>Merging makes it safe to import the same files twice. Otherwise the second import would resend outdated copies,
 * and the server would store them as the current version.
 */
final class ExportedResourceVersionMerger {
    private final ResourceGraph graph;

    /** Assigns a number to each linked list of resources that may be copies of each other. */
    private final MappedHashTable lists;

    private final MappedLongArray firstElements;
    private final MappedLongArray nextElements;

    private ExportedResourceVersionMerger(ScratchSpace space, ResourceGraph graph) {
        this.graph = graph;
        this.lists = space.newTable();
        this.firstElements = space.newArray();
        this.nextElements = space.newArray();
    }

    /** Merges the copies of each resource from different files into one version history. */
    static void merge(ScratchSpace space, ResourceGraph graph, EntryOwnerFinder owners) {
        ExportedResourceVersionMerger merger = new ExportedResourceVersionMerger(space, graph);
        MappedHashTable nameCounts = space.newTable();
        graph.scan("matching patients", (latest, resource) -> {
            nameCounts.update(latest.name(), count -> count + 1);
            if (latest.isPatient() && merger.hasFileScopedId(latest, resource)) {
                merger.add(latest.name(), resource);
            }
        });
        graph.scan("matching versions", (latest, resource) -> {
            if (nameCounts.get(latest.name()) > 1
                    && !latest.isPatient()
                    && canHaveCopies(latest)
                    && merger.hasFileScopedId(latest, resource)) {
                // A Medication has no subject, but another patient's copy may describe a different preparation.
                List<String> owner = latest.isMedication() ? owners.ownerOf(latest) : merger.subjectsKey(resource);
                merger.add(latest.name() + " " + owner, resource);
            }
        });
    }

    /** A resource without a subject is only merged if its type never belongs to a patient, such as Practitioner. */
    private static boolean canHaveCopies(SourceEntry latest) {
        return !latest.subjects().isEmpty() || ReferenceRules.isDirectoryData(FhirReference.of(latest.name()));
    }

    /**
     * Returns whether a resource's id is unique only within its file or folder. If so, another file can use the same id
     * for a copy, or for a different resource.
     */
    private boolean hasFileScopedId(SourceEntry latest, long resource) {
        String scope = graph.scope(resource);
        return !scope.isEmpty() && !scope.startsWith("http") && !latest.id().isEmpty();
    }

    /** Appends a resource to the list with the given key. The first earlier copy in that list is merged and removed. */
    private void add(String key, long resource) {
        long list = lists.putIfAbsent(key, resource);
        long previous = 0;
        boolean merged = false;
        for (long other = firstElements.get(list); other != 0; other = nextElements.get(other)) {
            if (!merged && isEarlier(other, resource)) {
                merged = true;
                graph.merge(other, resource);
                setNext(list, previous, nextElements.get(other));
            } else {
                previous = other;
            }
        }
        setNext(list, previous, resource);
    }

    private void setNext(long list, long previous, long next) {
        if (previous == 0) {
            firstElements.set(list, next);
        } else {
            nextElements.set(previous, next);
        }
    }

    private boolean isEarlier(long other, long resource) {
        SourceEntry earlier = graph.latestHeader(other);
        SourceEntry later = graph.latestHeader(resource);
        if (later.sharesBundleWith(earlier)) {
            return false;
        }
        JsonNode before = readWithDrug(other);
        JsonNode after = readWithDrug(resource);
        if (later.isPatient()) {
            return PatientUpdatePolicy.isSameExportedPatient(before, after);
        }
        if (later.isMedication()) {
            return ResourceVersionPolicy.isVersion(before, after, /* placeholder= */ true)
                    && ResourceIdCollisionDetector.isLikelyMatch(before, after);
        }
        return subjects(other, Long::toString).equals(subjects(resource, Long::toString))
                && ResourceVersionPolicy.isVersionByPlainId(before, after);
    }

    private JsonNode readWithDrug(long resource) {
        return ResourceVersionPolicy.withDrug(
                graph.readLatest(resource),
                reference -> Optional.ofNullable(graph.targets(resource).get(reference))
                        .map(graph::readLatest));
    }

    /**
     * Returns a key that is equal for resources with the same subjects. A subject that is not a Patient is represented
     * by its name, because a later merge can still change its number.
     */
    private List<String> subjectsKey(long resource) {
        return subjects(resource, subject -> {
                    SourceEntry header = graph.latestHeader(subject);
                    return header.isPatient() ? Long.toString(subject) : header.name();
                })
                .stream()
                .sorted()
                .toList();
    }

    private Set<String> subjects(long resource, LongFunction<String> describe) {
        Map<String, Long> targets = graph.targets(resource);
        return graph.latestHeader(resource).subjects().stream()
                .map(text -> targets.containsKey(text) ? "#" + describe.apply(targets.get(text)) : text)
                .collect(Collectors.toSet());
    }
}

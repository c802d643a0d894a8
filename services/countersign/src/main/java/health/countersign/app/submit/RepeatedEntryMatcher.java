package health.countersign.app.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.fhir.value.FieldPath;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceVersionPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Decides whether an entry whose address (UUID, URL or id) an earlier entry has is a version of the same resource.
 * Entries of different patients never are. An entry that matches nothing is sent, and the server compares it again.
 */
final class RepeatedEntryMatcher {
    /** Limits the comparisons per entry, because an exporter may use one address in every patient's file. */
    private static final int MAX_CANDIDATES = 8;

    /** The fields that can name a patient without a reference or an identifier. */
    private static final List<String> SUBJECT_FIELDS = List.of("subject", "patient", "beneficiary", "for");

    private final ResourceGraph graph;
    private final EntryOwnerFinder owners;
    private final TargetFinder targets;

    /** For each address and owner, the newest resource. It starts a list that {@code olderResources} continues. */
    private final MappedHashTable newestResources;

    private final MappedLongArray olderResources;
    private final MappedLongArray listed;

    RepeatedEntryMatcher(ScratchSpace space, ResourceGraph graph, EntryOwnerFinder owners, TargetFinder targets) {
        this.graph = graph;
        this.owners = owners;
        this.targets = targets;
        this.newestResources = space.newTable();
        this.olderResources = space.newArray();
        this.listed = space.newArray();
    }

    /**
     * Returns the resource of which an entry is a version. For a new resource, that is the entry's own number.
     *
     * @param first the first entry with the same address
     */
    long match(long first, SourceEntry entry, long number) {
        if (entry.isMedication() && entry.references().isEmpty() && hasBodyOf(first, number)) {
            return first; // Like a provider, an identical Medication is sent with each patient who needs it.
        }
        if (listed.mark(first)) {
            addToList(first + " " + ownerOf(graph.entries().header(first)), first);
        }
        List<String> owner = ownerOf(entry);
        String list = first + " " + owner;
        List<Long> candidates = LongStream.iterate(newestResources.get(list), each -> each != 0, olderResources::get)
                .limit(MAX_CANDIDATES)
                .filter(each -> !isShared(entry) || haveSameTargets(graph.latestHeader(each), entry))
                .boxed()
                .toList();
        Optional<Long> match = candidates.stream()
                .filter(each -> hasBodyOf(each, number) && !mayReferToDrug(entry))
                .findFirst()
                .or(() -> candidates.stream()
                        .filter(each -> isVersion(graph.latestVersion(each), number, !owner.isEmpty()))
                        .findFirst());
        if (match.isEmpty()) {
            addToList(list, number);
        }
        return match.orElse(number);
    }

    private void addToList(String list, long resource) {
        olderResources.set(resource, newestResources.get(list));
        newestResources.update(list, newest -> resource);
    }

    private List<String> ownerOf(SourceEntry entry) {
        return entry.isPatient() || (isShared(entry) && !entry.isMedication()) ? List.of() : owners.ownerOf(entry);
    }

    private static boolean isShared(SourceEntry entry) {
        return DirectoryContentPolicy.allowsType(entry.type());
    }

    private static boolean mayReferToDrug(SourceEntry entry) {
        return entry.type().startsWith(DirectoryContentPolicy.MEDICATION) && !entry.isMedication();
    }

    private boolean hasBodyOf(long resource, long entry) {
        return graph.entries().haveSameBody(graph.latestVersion(resource), entry);
    }

    private boolean haveSameTargets(SourceEntry one, SourceEntry other) {
        return one.references().stream()
                .filter(other.references()::contains)
                .allMatch(reference -> targets.find(one, reference).equals(targets.find(other, reference)));
    }

    private boolean isVersion(long earlierNumber, long laterNumber, boolean hasOwner) {
        SourceEntry earlier = graph.entries().read(earlierNumber);
        SourceEntry later = graph.entries().read(laterNumber);
        JsonNode before = parseWithDrug(earlier);
        JsonNode after = parseWithDrug(later);
        if (later.isPatient()) {
            return ResourceVersionPolicy.isSamePatient(before, after);
        }
        if (later.subjects().isEmpty()
                && SUBJECT_FIELDS.stream()
                        .anyMatch(field -> !subject(before, field).equals(subject(after, field)))) {
            return false;
        }
        if (later.sharesBundleWith(earlier) || (later.isMedication() && !hasOwner)) {
            return ResourceVersionPolicy.isVersionInOneBundle(before, after);
        }
        if (IdScopeResolver.ADDRESS.matcher(later.fullUrl()).matches() && !isShared(later)) {
            return true;
        }
        boolean hasOnlyPlainId =
                IdScopeResolver.uuidUrl(later).isEmpty() && later.fullUrl().isEmpty();
        return hasOnlyPlainId
                ? ResourceVersionPolicy.isVersionByPlainId(before, after)
                : ResourceVersionPolicy.isVersion(
                        before, after, later.fullUrl().startsWith(IdScopeResolver.UUID_PREFIX));
    }

    private static JsonNode subject(JsonNode resource, String field) {
        String reference = resource.path(field).path("reference").asText("");
        return reference.startsWith("#")
                ? FieldPath.contained(resource, reference.substring(1)).orElse(resource.path(field))
                : resource.path(field);
    }

    private JsonNode parseWithDrug(SourceEntry entry) {
        return ResourceVersionPolicy.withDrug(
                FhirJsonCodec.read(entry.body()),
                reference -> targets.find(entry, reference).stream()
                        .mapToObj(graph::readLatest)
                        .findFirst());
    }
}

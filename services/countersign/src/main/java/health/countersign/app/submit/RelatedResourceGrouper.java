package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedListTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Groups the FHIR resources that must be sent together. Each group contains a set of patients who are related or who
 * may be the same person, and all resources about those patients. A shared resource, such as a Practitioner, is not a
 * member of a group: it is sent with every member that references it. Grouping does not assign resources to cards; the
 * server does that. Groups are numbered from 1.
 */
final class RelatedResourceGrouper {
    private static final long SEVERAL_GROUPS = -1;
    private static final long PERSONAL_QUEUE = 0;
    private static final long SHARED_QUEUE = 1;

    private final ScratchSpace space;
    private final ResourceGraph graph;
    private final MappedLongArray personal;
    private final MappedLongArray shared;
    private final MappedListTable queues;
    private final DisjointSets related;
    private final MappedLongArray groupNumbers;
    private final MappedHashTable groupsByFile;
    private final MappedListTable members;
    private final MappedListTable patients;
    private long groupCount;

    private RelatedResourceGrouper(ScratchSpace space, ResourceGraph graph) {
        this.space = space;
        this.graph = graph;
        this.personal = space.newArray();
        this.shared = space.newArray();
        this.queues = space.newLists();
        this.related = new DisjointSets(space);
        this.groupNumbers = space.newArray();
        this.groupsByFile = space.newTable();
        this.members = space.newLists();
        this.patients = space.newLists();
    }

    /** Splits the resources into groups of related patients. */
    static RelatedResourceGrouper group(ScratchSpace space, ResourceGraph graph) {
        RelatedResourceGrouper grouper = new RelatedResourceGrouper(space, graph);
        grouper.markPersonal();
        grouper.joinRelated();
        graph.scan("grouping by patient", grouper::addIfPersonal);
        grouper.addRemaining();
        return grouper;
    }

    long groupCount() {
        return groupCount;
    }

    /** Returns the members of a group. Resources that belong to a patient come first, in file order. */
    LongStream members(long group) {
        return members.stream(group);
    }

    LongStream patients(long group) {
        return patients.stream(group);
    }

    /** Returns whether a resource is a Patient or is about one. */
    boolean isPersonal(long resource) {
        return personal.isSet(resource);
    }

    /**
     * Marks the resources that belong to a patient. It starts with Patients and resources that have a subject. It then
     * repeatedly marks any resource that references a marked resource.
     */
    private void markPersonal() {
        MappedListTable sources = space.newLists();
        graph.scan("finding patient data", (latest, resource) -> {
            if (latest.isPatient() || !latest.subjects().isEmpty()) {
                markAndQueue(personal, PERSONAL_QUEUE, resource);
            } else {
                graph.targets(resource).values().forEach(target -> sources.add(target, resource));
            }
        });
        queues.stream(PERSONAL_QUEUE)
                .forEach(target ->
                        sources.stream(target).forEach(source -> markAndQueue(personal, PERSONAL_QUEUE, source)));
    }

    private void markAndQueue(MappedLongArray marks, long queue, long resource) {
        if (marks.mark(resource)) {
            queues.add(queue, resource);
        }
    }

    private void joinRelated() {
        MappedHashTable firstWithKey = space.newTable();
        graph.entries().scan("relating patients", (version, entry) -> {
            long resource = graph.resourceOf(entry);
            Map<String, Long> targets = graph.targets(resource);
            // A resource that is never sent, such as the Group of a bulk export, must not join all of its patients.
            targets.values().stream()
                    .filter(target -> isPersonal(target) && isPersonal(resource))
                    .limit(ResourceSectionTable.r4().supports(version.type()) ? Long.MAX_VALUE : 1)
                    .forEach(target -> related.join(resource, target));
            keys(version, targets).forEach(key -> related.join(resource, firstWithKey.putIfAbsent(key, resource)));
        });
    }

    /**
     * Returns the keys by which a resource is grouped: resources that share a key are sent together. Each identifier of
     * a Patient is a key. So is each reference to a patient who is not in the input files.
     */
    private static Stream<String> keys(SourceEntry version, Map<String, Long> targets) {
        return Stream.concat(
                version.isPatient() ? version.searches().stream() : Stream.empty(),
                version.subjects().stream().filter(text -> !targets.containsKey(text)));
    }

    private void addIfPersonal(SourceEntry latest, long resource) {
        if (!isPersonal(resource)) {
            return;
        }
        long root = related.find(resource);
        if (!groupNumbers.isSet(root)) {
            groupNumbers.set(root, newGroup());
        }
        long group = groupNumbers.get(root);
        members.add(group, resource);
        if (latest.isPatient()) {
            patients.add(group, resource);
        }
        groupsByFile.update(latest.file(), known -> known == 0 || known == group ? group : SEVERAL_GROUPS);
        markSharedTargets(resource);
    }

    private long newGroup() {
        groupCount++;
        return groupCount;
    }

    private void markSharedTargets(long resource) {
        graph.targets(resource).values().stream()
                .filter(target -> !isPersonal(target))
                .forEach(target -> markAndQueue(shared, SHARED_QUEUE, target));
    }

    /**
     * Assigns the resources that no group references, file by file. If all patients in an input file belong to the same
     * group, the file's remaining resources join that group. Otherwise those resources form a new group.
     */
    private void addRemaining() {
        queues.stream(SHARED_QUEUE).forEach(this::markSharedTargets);
        graph.scan("grouping the rest", (latest, resource) -> {
            if (!isPersonal(resource) && !shared.isSet(resource)) {
                members.add(groupsByFile.update(latest.file(), known -> known > 0 ? known : newGroup()), resource);
            }
        });
    }
}

package health.countersign.app.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.RecordFile;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.rules.resource.FhirJsonCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * The resources of an import with their versions and resolved references, stored on disk. Each entry of the input files
 * is a version of one resource. A resource is identified by the number of its first entry in the {@link EntryStore}.
 */
final class ResourceGraph {
    private final EntryStore entries;
    private final IdScopeResolver scopes;

    /** The entries of each resource. The number of the resource is the representative. */
    private final DisjointSets resources;

    private final MappedLongArray latestVersions;

    /** For each version that is sent, the version to send before it. */
    private final MappedLongArray previousVersions;

    private final RecordFile targets;
    private final MappedLongArray targetRecords;
    private final MappedLongArray ambiguousEntries;

    ResourceGraph(ScratchSpace space, EntryStore entries, IdScopeResolver scopes) {
        this.entries = entries;
        this.scopes = scopes;
        this.resources = new DisjointSets(space);
        this.latestVersions = space.newArray();
        this.previousVersions = space.newArray();
        this.targets = space.newRecords();
        this.targetRecords = space.newArray();
        this.ambiguousEntries = space.newArray();
    }

    EntryStore entries() {
        return entries;
    }

    /** Adds an entry as the latest version of a resource. Returns false if the entry only repeats that version. */
    boolean addVersion(long resource, long entry) {
        resources.join(entry, resource);
        long latest = latestVersion(resource);
        if (latest != 0 && entries.haveSameBody(latest, entry)) {
            return false;
        }
        if (latest != 0) {
            previousVersions.set(entry, isDated(latest) ? latest : previousVersions.get(latest));
        }
        latestVersions.set(resource, entry);
        return true;
    }

    /** Turns the versions of one resource into the older versions of another, which comes from a later input file. */
    void merge(long earlier, long later) {
        long last = latestVersion(earlier);
        boolean send = !entries.haveSameBody(last, later) && isDated(last);
        previousVersions.set(versionsToSend(later).get(0), send ? last : previousVersions.get(last));
        Map<String, Long> merged = targets(earlier);
        merged.putAll(targets(later));
        setTargets(later, merged);
        resources.join(earlier, later);
    }

    private boolean isDated(long entry) {
        return FhirJsonCodec.read(entries.read(entry).body())
                .at("/meta/lastUpdated")
                .isTextual();
    }

    /** Records that an entry refers to a Patient or a Medication by an address that different resources have. */
    void markAmbiguous(long entry) {
        ambiguousEntries.mark(entry);
    }

    boolean hasAmbiguousReference(long resource) {
        return ambiguousEntries.isSet(latestVersion(resource));
    }

    JsonNode readLatest(long resource) {
        return FhirJsonCodec.read(entries.read(latestVersion(resource)).body());
    }

    long resourceOf(long entry) {
        return resources.find(entry);
    }

    /** Returns the number of the entry that is the latest version of a resource. */
    long latestVersion(long resource) {
        return latestVersions.get(resource);
    }

    /** Returns the {@link EntryStore#header header} of the latest version. */
    SourceEntry latestHeader(long resource) {
        return entries.header(latestVersion(resource));
    }

    /**
     * Returns the entries to send for a resource, oldest first. The latest version is always included. An earlier
     * version is included only if it has {@code meta.lastUpdated}, because the server needs that field to tell old
     * versions from new ones.
     */
    List<Long> versionsToSend(long resource) {
        Deque<Long> versions = new ArrayDeque<>();
        for (long entry = latestVersion(resource); entry != 0; entry = previousVersions.get(entry)) {
            versions.push(entry);
        }
        return List.copyOf(versions);
    }

    /**
     * Returns the namespace in which a resource's id is unique: a server, a file or a folder of related files. Returns
     * an empty string if the id is a UUID.
     */
    String scope(long resource) {
        SourceEntry first = entries.header(resource);
        return IdScopeResolver.uuidUrl(first).isEmpty() ? scopes.of(first) : "";
    }

    /** Returns a modifiable map from each resolved reference, as written, to the other resource that it refers to. */
    Map<String, Long> targets(long resource) {
        Map<String, Long> found = new HashMap<>();
        List<String> fields = targetRecords.isSet(resource) ? targets.read(targetRecords.get(resource)) : List.of();
        for (int i = 0; i < fields.size(); i += 2) {
            long target = resourceOf(Long.parseLong(fields.get(i + 1)));
            if (target != resource) {
                found.put(fields.get(i), target);
            }
        }
        return found;
    }

    void setTargets(long resource, Map<String, Long> resolved) {
        List<String> fields = new ArrayList<>();
        resolved.forEach((text, target) -> fields.addAll(List.of(text, target.toString())));
        targetRecords.set(resource, targets.append(fields));
    }

    /** Passes the {@link #latestHeader} and the number of each resource to an action, in file order. */
    void scan(String stage, ObjLongConsumer<SourceEntry> action) {
        entries.scan(stage, (header, entry) -> {
            if (resourceOf(entry) == entry) {
                action.accept(latestVersion(entry) == entry ? header : latestHeader(entry), entry);
            }
        });
    }
}

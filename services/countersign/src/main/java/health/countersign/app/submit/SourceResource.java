package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.rules.resource.FhirJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A resource of the source system, with all of its versions in the input files, oldest first. */
final class SourceResource {
    /**
     * The namespace in which the resource's id is unique: a server, a file or a folder of related files. Empty if the
     * id is a UUID.
     */
    final String scope;

    final List<SourceEntry> versions = new ArrayList<>();

    /** The resources that this one references, keyed by the reference string. */
    final Map<String, SourceResource> targets = new HashMap<>();

    /** Whether the resource is a Patient or is about one. */
    boolean personal;

    /**
     * The union-find parent, which is another resource of the same patient group. The group's representative points to
     * itself.
     */
    private SourceResource parent = this;

    SourceResource(String scope) {
        this.scope = scope;
    }

    SourceEntry latest() {
        return versions.get(versions.size() - 1);
    }

    /**
     * Returns whether the resource's id is unique only within its file or folder. Other files may reuse such an id, so
     * matching across files must also compare the patient and the code.
     */
    boolean hasFileScopedId() {
        return !scope.isEmpty() && !scope.startsWith("http") && !latest().id().isEmpty();
    }

    /** Prepends the versions from an earlier file. */
    void prependVersions(SourceResource earlier) {
        List<SourceEntry> before = new ArrayList<>(earlier.versions);
        if (before.get(before.size() - 1).body().equals(versions.get(0).body())) {
            before.remove(before.size() - 1);
        }
        versions.addAll(0, before);
        earlier.targets.forEach(targets::putIfAbsent);
    }

    /**
     * Returns the versions of the resource to send, oldest first. The latest version is always included. Earlier
     * versions are included only if they have {@code meta.lastUpdated}, which servers need to recognize outdated
     * versions.
     */
    List<SourceEntry> versionsToSend() {
        Stream<SourceEntry> earlier = versions.subList(0, versions.size() - 1).stream()
                .filter(version ->
                        FhirJson.read(version.body()).at("/meta/lastUpdated").isTextual());
        return Stream.concat(earlier, Stream.of(latest())).toList();
    }

    /** Returns the representative of the group of resources that are sent together. */
    SourceResource group() {
        while (parent != parent.parent) {
            parent = parent.parent;
        }
        return parent;
    }

    void join(SourceResource other) {
        group().parent = other.group();
    }
}

package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A resource of the source system, loaded into memory with the versions that are to be sent. */
final class SourceResourceHistory {
    /**
     * The namespace in which the resource's id is unique: a server, a file or a folder of related files. Empty if the
     * id is a UUID.
     */
    final String scope;

    /** Whether the resource is a Patient or is about one. */
    final boolean personal;

    /** Whether the resource refers to a Patient or a Medication by an address that different resources have. */
    final boolean ambiguous;

    /**
     * The resources that this one references. The key is the reference as written, and the value is the resource that
     * it resolves to.
     */
    final Map<String, SourceResourceHistory> targets = new HashMap<>();

    private final List<SourceEntry> versions;

    SourceResourceHistory(String scope, boolean personal, boolean ambiguous, List<SourceEntry> versions) {
        this.ambiguous = ambiguous;
        this.scope = scope;
        this.personal = personal;
        this.versions = List.copyOf(versions);
    }

    SourceEntry latest() {
        return versions.get(versions.size() - 1);
    }

    /** Returns the versions of the resource to send, oldest first. */
    List<SourceEntry> versionsToSend() {
        return versions;
    }

    boolean isSupported() {
        return ResourceSectionTable.r4().supports(latest().type());
    }
}

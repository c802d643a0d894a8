package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.ScratchSpace;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines the namespace in which the id of an entry is unique: a server, a folder of related files, or a file. */
final class IdScopeResolver {
    /** Matches the URL of a resource. Group 1 is the server, and group 2 is {@code Type/id}. */
    static final Pattern ADDRESS =
            Pattern.compile("(https?://.+)/([A-Z][A-Za-z]{1,63}/[A-Za-z0-9.-]{1,64})(?:/_history/.*)?");

    static final String UUID_PREFIX = "urn:uuid:";

    private final MappedHashTable conflictingFolders;

    private IdScopeResolver(MappedHashTable conflictingFolders) {
        this.conflictingFolders = conflictingFolders;
    }

    /**
     * Finds the folders in which two files use the same id for different resources. Normally a folder is treated as a
     * single export, so that its files can reference each other's resources by id. These folders cannot be treated that
     * way.
     */
    static IdScopeResolver create(ScratchSpace space, EntryStore entries) {
        MappedHashTable firstEntries = space.newTable();
        MappedHashTable conflicting = space.newTable();
        entries.scan("checking ids", (entry, number) -> {
            long first = entry.standalone() ? firstEntries.putIfAbsent(folder(entry) + entry.name(), number) : number;
            if (first != number
                    && !entries.header(first).file().equals(entry.file())
                    && !entries.haveSameBody(first, number)) {
                conflicting.putIfAbsent(folder(entry), 1);
            }
        });
        return new IdScopeResolver(conflicting);
    }

    private static String folder(SourceEntry entry) {
        return entry.file().substring(0, entry.file().lastIndexOf('/') + 1);
    }

    String of(SourceEntry entry) {
        Matcher address = ADDRESS.matcher(entry.fullUrl());
        if (address.matches()) {
            return address.group(1);
        }
        return entry.standalone() && conflictingFolders.get(folder(entry)) == 0
                ? "folder " + folder(entry)
                : entry.file();
    }

    /** Returns the {@code urn:uuid:} URL that identifies an entry in every scope, or an empty string. */
    static String uuidUrl(SourceEntry entry) {
        if (entry.fullUrl().startsWith(UUID_PREFIX)) {
            return entry.fullUrl();
        }
        return SourceEntry.isUuid(entry.id()) ? UUID_PREFIX + entry.id() : "";
    }
}

package health.countersign.fhirapi.search;

import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;

/** Scans the stored resources of one type in the order in which they were last changed, oldest or newest first. */
final class ChangeOrderResourceScanner {
    private static final int PARTS = 3;

    private final ResourceRepository resources;
    private final String type;
    private final boolean latestFirst;
    private final ChangeTimeWindow window;
    private long changed;
    private Version version;

    ChangeOrderResourceScanner(ResourceRepository resources, SearchQuery query) {
        this.resources = resources;
        this.type = query.type().orElseThrow();
        this.latestFirst = query.order().descending();
        this.window = ChangeTimeWindow.of(query);
        this.changed = latestFirst ? window.until() : window.from();
        this.version = new Version(latestFirst ? Long.MAX_VALUE : 0, 0);
        query.page().after().ifPresent(this::resumeAfter);
    }

    private void resumeAfter(Cursor after) {
        try {
            if (after.keys().size() != PARTS) {
                throw new NumberFormatException();
            }
            changed = Long.parseLong(after.keys().get(0));
            version = new Version(
                    Long.parseLong(after.keys().get(1)),
                    Integer.parseInt(after.keys().get(2)));
        } catch (NumberFormatException e) {
            throw Cursor.wrongSearch();
        }
    }

    List<CurrentResourceVersion> next(int limit) {
        List<CurrentResourceVersion> batch = latestFirst
                ? resources.changedBefore(type, changed, version, limit)
                : resources.changedAfter(type, changed, version, limit);
        List<CurrentResourceVersion> next =
                batch.stream().takeWhile(resource -> !isPastWindow(resource)).toList();
        if (!next.isEmpty()) {
            CurrentResourceVersion last = next.get(next.size() - 1);
            changed = last.changed();
            version = last.version();
        }
        return next;
    }

    private boolean isPastWindow(CurrentResourceVersion resource) {
        return latestFirst ? resource.changed() < window.from() : resource.changed() > window.until();
    }

    /** Returns the cursor of the last resource that was read. */
    Cursor cursor() {
        return cursor(changed, version);
    }

    static Cursor cursor(CurrentResourceVersion resource) {
        return cursor(resource.changed(), resource.version());
    }

    private static Cursor cursor(long changed, Version version) {
        return new Cursor(
                List.of(String.valueOf(changed), String.valueOf(version.ord()), String.valueOf(version.place())));
    }
}

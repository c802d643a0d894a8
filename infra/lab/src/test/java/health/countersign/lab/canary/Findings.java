package health.countersign.lab.canary;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.CanaryScanner;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/** Searches bytes for markers, and compares the places where it has found them with the markers' rules. Thread-safe. */
final class Findings {
    /** The owner of the surfaces that belong to no single organization. */
    static final OrganizationId EVERYONE = new OrganizationId("everyone");

    private record Finding(Marker marker, Marker.Access access) {
        @Override
        public String toString() {
            return marker.name() + " " + access;
        }
    }

    private final List<Marker> markers;
    private final Map<String, Marker> byText = new HashMap<>();
    private final CanaryScanner scanner;
    private final Map<Finding, Set<String>> surfaces = new ConcurrentHashMap<>();

    Findings(Collection<Marker> markers) {
        this.markers = List.copyOf(markers);
        for (Marker marker : markers) {
            byText.put(marker.text(), marker);
            // Search indexes store text in lowercase.
            byText.put(marker.text().toLowerCase(Locale.ROOT), marker);
        }
        scanner = new CanaryScanner(byText.keySet());
    }

    /**
     * Searches bytes that an organization has.
     *
     * @param surface the table, file or route that the bytes come from
     */
    void search(OrganizationId organization, Exposure exposure, String surface, byte[] bytes) {
        for (String text : scanner.findAll(bytes)) {
            Finding finding = new Finding(byText.get(text), new Marker.Access(organization, exposure));
            surfaces.computeIfAbsent(finding, key -> new ConcurrentSkipListSet<>())
                    .add(surface);
        }
    }

    /** Returns a line for each marker that an organization must not have, with the surfaces that revealed it. */
    List<String> leaks() {
        return surfaces.entrySet().stream()
                .filter(entry -> !entry.getKey().marker().allows(entry.getKey().access()))
                .map(entry -> entry.getKey() + ": " + String.join(", ", entry.getValue()))
                .sorted()
                .toList();
    }

    /** Returns a line for each positive control that the search did not find. */
    List<String> missing(Function<Marker, Set<Marker.Access>> controls) {
        return markers.stream()
                .flatMap(marker -> controls.apply(marker).stream().map(access -> new Finding(marker, access)))
                .filter(finding -> !surfaces.containsKey(finding))
                .map(finding -> "did not find " + finding)
                .sorted()
                .toList();
    }
}

package health.countersign.app.records;

import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Generates a fullUrl for entries that have neither an id nor a fullUrl. The same files always produce the same URLs.
 *
 * @param occurrences counts one more occurrence of a key, and returns the new count
 * @param fileDigests returns the hash of the concatenated entries of a file. The hash becomes part of the fullUrl of a
 *     Patient. Identical Patients from two different files therefore get different URLs and count as different people,
 *     unless the files have the same entries.
 */
public record FullUrlGenerator(ToLongFunction<String> occurrences, Function<String, Digest> fileDigests) {
    /**
     * Returns the given entries, after adding a generated fullUrl to each entry that cannot be identified without one.
     */
    static List<SourceEntry> complete(List<SourceEntry> entries) {
        Map<String, List<SourceEntry>> files = entries.stream().collect(Collectors.groupingBy(SourceEntry::file));
        Map<String, Long> counts = new HashMap<>();
        Map<String, Digest> digests = new HashMap<>();
        FullUrlGenerator generator = new FullUrlGenerator(
                key -> counts.merge(key, 1L, Long::sum),
                file -> digests.computeIfAbsent(file, key -> digest(files.get(key))));
        return entries.stream()
                .map(entry -> isNeededFor(entry) ? entry.withFullUrl(generator.generate(entry)) : entry)
                .toList();
    }

    private static Digest digest(List<SourceEntry> entries) {
        return Digest.of(entries.stream().map(entry -> entry.body().array()).toArray(byte[][]::new));
    }

    public static boolean isNeededFor(SourceEntry entry) {
        return entry.id().isEmpty() && entry.fullUrl().isEmpty();
    }

    /** Returns the fullUrl of an entry. Call this method once for each entry that needs one, in file order. */
    public String generate(SourceEntry entry) {
        String content = entry.body().digest().hex()
                + (entry.isPatient() ? fileDigests.apply(entry.file()).hex() : "");
        long copy = occurrences.applyAsLong(entry.file() + content);
        return "urn:uuid:" + UUID.nameUUIDFromBytes((content + copy).getBytes(StandardCharsets.UTF_8));
    }
}

package health.countersign.synthea;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * A patient's FHIR bundle that Synthea exported. The content stays on disk, because a lifetime can take more than
 * 100 MB.
 *
 * @param counts the number of entries of each resource type
 */
record BundleFile(Path path, Map<String, Integer> counts) {
    private static final Pattern TYPE = Pattern.compile("\"resource\": \\{\\s*\"resourceType\": \"([A-Za-z]+)\"");

    /** Lists the bundles of a directory, the smallest first. The order depends only on their content. */
    static List<BundleFile> list(Path directory) throws IOException {
        List<BundleFile> bundles = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(path -> path.toString().endsWith(".json")).forEach(path -> bundles.add(of(path)));
        }
        bundles.sort(Comparator.comparingInt(BundleFile::size).thenComparing(bundle -> read(bundle.path())));
        return bundles;
    }

    private static BundleFile of(Path path) {
        Map<String, Integer> counts = new TreeMap<>();
        Matcher type = TYPE.matcher(read(path));
        while (type.find()) {
            counts.merge(type.group(1), 1, Integer::sum);
        }
        return new BundleFile(path, counts);
    }

    private static String read(Path path) {
        try {
            return Files.readString(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int size() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    int claims() {
        return counts.getOrDefault("Claim", 0);
    }

    Set<String> types() {
        return counts.keySet();
    }

    long countTypesNotIn(Set<String> known) {
        return types().stream().filter(type -> !known.contains(type)).count();
    }

    void compressTo(Path file) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            Files.copy(path, out);
        }
    }
}

package health.countersign.gateway.x12;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files with which the gateway responds to a file in the watched folder.
 *
 * @param bySuffix the content of each file, by the suffix of its name, such as {@code 999}
 */
public record FileResponses(SortedMap<String, String> bySuffix) {
    /**
     * Creates the responses. Empty files are omitted.
     *
     * @param summary the lines of the {@code txt} file, which staff can read
     */
    public static FileResponses of(Map<String, String> x12, Stream<String> summary) {
        SortedMap<String, String> files = new TreeMap<>(x12);
        files.put("txt", summary.map(line -> line + "\n").collect(Collectors.joining()));
        files.values().removeIf(String::isEmpty);
        return new FileResponses(files);
    }
}

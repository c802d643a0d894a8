package health.countersign.app.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of comparing a FHIR Bundle in a pack with the signed entries.
 *
 * @param file the Bundle's file name in the pack
 * @param entries the number of entries that match a signed entry
 */
public record BundleVerdict(String file, long entries, List<Flaw> flaws) {

    public BundleVerdict {
        flaws = List.copyOf(flaws);
    }

    /**
     * A failed check.
     *
     * @param entry the position of the entry in the Bundle, counting from 1; 0 if the whole file is unreadable
     * @param name the entry's type and id
     */
    public record Flaw(long entry, String name, String code, String sentence) {
        private String line() {
            return "  %s%s, %s".formatted(entry == 0 ? "" : "entry %d (%s): ".formatted(entry, name), code, sentence);
        }

        private Map<String, Object> tree() {
            return Map.of("entry", entry, "name", name, "code", code, "sentence", sentence);
        }
    }

    boolean isValid() {
        return flaws.isEmpty();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("%s: %s, %,d signed entries".formatted(file, isValid() ? "valid" : "INVALID", entries));
        flaws.forEach(flaw -> lines.add(flaw.line()));
        return lines;
    }

    /** Returns the report line that states what a valid Bundle does not prove. */
    String limits() {
        return ("limits of %s: its entries are signed, but their selection and any generated narrative are not;"
                        + " entries may have been left out")
                .formatted(file);
    }

    Map<String, Object> tree() {
        return Map.of(
                "file",
                file,
                "entries",
                entries,
                "stands",
                isValid(),
                "flaws",
                flaws.stream().<Object>map(Flaw::tree).toList());
    }
}

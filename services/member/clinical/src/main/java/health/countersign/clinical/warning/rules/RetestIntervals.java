package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;

import health.countersign.chart.reading.CodedName;
import health.countersign.chart.reading.DataFiles;
import health.countersign.chart.reading.DrugName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The periods within which a test counts as a duplicate. {@code tests.txt} lists single tests with their names. */
final class RetestIntervals {
    /** The period of a laboratory test that is not listed. */
    static final int DEFAULT_DAYS = 7;

    private static final Map<String, ListedTest> TESTS = load();
    /** The kinds of test by the words in their names. The first match applies. */
    private static final List<Kind> KINDS = List.of(
            new Kind(0, "troponin|lactate|blood gas\\w*|gas panel|cultures?|ecg|ekg|electrocardiogra\\w+|trough|peak"),
            new Kind(0, "crossmatch|type and screen|pregnancy test|hcg|choriogonadotropin|guided|guidance|therapy"),
            new Kind(3650, "factor v leiden|hla b27|hla b 57 01|karyotype|germline|brca[12]?"),
            new Kind(300, "screening mammogra\\w+|screening colonoscopy|dxa|dexa|bone densit\\w+"),
            new Kind(30, "ct|mri?|pet|computed tomography|magnetic resonance|scintigra\\w+|echocardiogra\\w+|mrt"),
            new Kind(30, "mammogra\\w+|colonoscopy"),
            new Kind(7, "x ray|xr|radiograph\\w*|ultraso\\w+|us|sonogra\\w+|röntgen"));

    /** A listed test. Its key is equal for all of its codes and names. */
    private record ListedTest(String key, int days) {}

    private record Kind(int days, Pattern words) {
        Kind(int days, String words) {
            this(days, Pattern.compile("\\b(" + words + ")\\b"));
        }
    }

    private RetestIntervals() {}

    /** Returns the key of a listed test. A name does not override a LOINC code that is not listed. */
    static Optional<String> listedKey(CodedName test) {
        return find(test).map(ListedTest::key);
    }

    /** Returns the period in days, or empty if the test and its kind are not listed. */
    static Optional<Integer> daysOf(CodedName test) {
        String names = join("\n", texts(test.names(), RetestIntervals::plain));
        return find(test)
                .map(ListedTest::days)
                .or(() -> KINDS.stream()
                        .filter(kind -> kind.words().matcher(names).find())
                        .map(Kind::days)
                        .findFirst());
    }

    /** Returns a name without its punctuation and without the semantic tag of SNOMED CT. */
    static String plain(String name) {
        return join(" ", DrugName.wordsOf(name.replace("(procedure)", "")));
    }

    private static Optional<ListedTest> find(CodedName test) {
        List<String> names = test.hasCodeOf("loinc") ? List.of() : texts(test.names(), RetestIntervals::plain);
        return concat(test.codes(), names).stream()
                .filter(TESTS::containsKey)
                .map(TESTS::get)
                .findFirst();
    }

    private static Map<String, ListedTest> load() {
        Map<String, ListedTest> tests = new HashMap<>();
        DataFiles.read(RetestIntervals.class, "tests.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> DataFiles.split(line, ";"))
                .forEach(columns -> {
                    List<String> names = DataFiles.split(columns.get(1), ",");
                    ListedTest test = new ListedTest("test " + names.get(0), Integer.parseInt(columns.get(0)));
                    names.forEach(name -> tests.put(name, test));
                });
        return Map.copyOf(tests);
    }
}

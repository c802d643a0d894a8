package health.countersign.synthea;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.mitre.synthea.engine.Generator;
import org.mitre.synthea.engine.Generator.GeneratorOptions;
import org.mitre.synthea.helpers.Config;

/**
 * Generates synthetic patients deterministically from a seed. It keeps all of them, a few whose records are varied and
 * not too long, or one whose record is very large.
 */
public final class MakePatients {
    private static final long TODAY = 1_775_001_600_000L; // 2026-04-01T00:00:00Z
    private static final int MANY = 260;

    private MakePatients() {}

    /** Generates the patients and writes them to a directory. README.md lists the system properties that it reads. */
    public static void main(String[] args) throws IOException {
        Path work = Files.createTempDirectory("synthea");
        try {
            write(generate(work), Path.of(System.getProperty("into")));
        } finally {
            delete(work);
        }
        System.exit(0);
    }

    private static List<BundleFile> generate(Path work) throws IOException {
        GeneratorOptions options = configure(work);
        Path exported = work.resolve("fhir");
        if (Boolean.getBoolean("large")) {
            return List.of(new LargePatientSearch(number("entries"), number("claims")).find(options, exported));
        }
        new Generator(options).run();
        List<BundleFile> made = BundleFile.list(exported);
        return number("patients") == 0 ? made : choose(made, number("patients"), number("entries"));
    }

    private static GeneratorOptions configure(Path work) {
        Config.set("exporter.baseDirectory", work.toString());
        Config.set("exporter.years_of_history", String.valueOf(number("years")));
        Config.set("exporter.fhir.export", "true");
        Config.set("exporter.fhir.transaction_bundle", "true");
        Config.set("exporter.hospital.fhir.export", "false");
        Config.set("exporter.practitioner.fhir.export", "false");
        Config.set("generate.append_numbers_to_person_names", "true");
        GeneratorOptions options = new GeneratorOptions();
        options.population = number("people");
        options.overflow = Boolean.getBoolean("overflow");
        options.seed = Long.parseLong(System.getProperty("seed"));
        options.clinicianSeed = options.seed;
        options.referenceTime = TODAY;
        options.endTime = TODAY;
        options.threadPoolSize = 1;
        options.state = "Massachusetts";
        return options;
    }

    private static int number(String property) {
        return Integer.parseInt(System.getProperty(property));
    }

    /**
     * Selects {@code keep} bundles that have about {@code entries} entries in total. Each step picks the bundle that
     * adds the most new resource types. A tie goes to the bundle whose size is closest to an even share of the entries
     * that are still needed.
     */
    private static List<BundleFile> choose(List<BundleFile> made, int keep, int entries) {
        List<BundleFile> left = new ArrayList<>(
                made.stream().filter(bundle -> bundle.size() <= MANY).toList());
        List<BundleFile> chosen = new ArrayList<>();
        Set<String> types = new HashSet<>();
        int room = entries;
        while (chosen.size() < keep) {
            int share = room / (keep - chosen.size());
            BundleFile best = left.stream()
                    .max(Comparator.comparingLong((BundleFile bundle) -> bundle.countTypesNotIn(types))
                            .thenComparing(bundle -> Math.abs(bundle.size() - share), Comparator.reverseOrder()))
                    .orElseThrow(() -> new IllegalStateException("too few suitable patients; generate more"));
            chosen.add(best);
            left.remove(best);
            types.addAll(best.types());
            room -= best.size();
        }
        chosen.sort(Comparator.comparingInt(BundleFile::size));
        return chosen;
    }

    private static void write(List<BundleFile> bundles, Path into) throws IOException {
        Files.createDirectories(into);
        for (int i = 0; i < bundles.size(); i++) {
            BundleFile bundle = bundles.get(i);
            Path file = into.resolve("patient-" + (i + 1) + ".json.gz");
            bundle.compressTo(file);
            System.out.printf("%s %d entries %d claims %s%n", file, bundle.size(), bundle.claims(), bundle.types());
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}

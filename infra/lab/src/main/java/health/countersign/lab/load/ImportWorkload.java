package health.countersign.lab.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The patients that an import benchmark sends. */
public final class ImportWorkload {
    private final List<PatientBundleTemplate> patients;
    private final boolean includesClaims;

    private ImportWorkload(List<PatientBundleTemplate> patients, boolean includesClaims) {
        this.patients = List.copyOf(patients);
        this.includesClaims = includesClaims;
    }

    /**
     * Reads each {@code .json} and {@code .json.gz} file of a folder as one patient's Synthea Bundle, and omits
     * the claims, claim responses and coverage.
     *
     * @throws IllegalArgumentException if there is no such file, or if a file is not such a Bundle
     */
    public static ImportWorkload read(Path folder) throws IOException {
        return new ImportWorkload(readPatients(folder, PatientBundleTemplate::withoutClaims), false);
    }

    /**
     * Reads a folder like {@link #read}, but includes the claims, claim responses and coverage.
     *
     * @throws IllegalArgumentException for the same reasons as {@link #read}, or if no patient has a claim
     */
    public static ImportWorkload readWithClaims(Path folder) throws IOException {
        List<PatientBundleTemplate> patients = readPatients(folder, PatientBundleTemplate::withClaims);
        if (patients.stream().allMatch(patient -> patient.claims() == 0)) {
            throw new IllegalArgumentException("no patient in " + folder + " has a Claim; omit --claims");
        }
        return new ImportWorkload(patients, true);
    }

    private static List<PatientBundleTemplate> readPatients(Path folder, Function<byte[], PatientBundleTemplate> parser)
            throws IOException {
        List<PatientBundleTemplate> patients = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(ImportWorkload::isJson).sorted().toList()) {
                patients.add(readPatient(file, parser));
            }
        }
        if (patients.isEmpty()) {
            throw new IllegalArgumentException(folder + " has no .json or .json.gz file");
        }
        return patients;
    }

    private static boolean isJson(Path file) {
        return file.toString().endsWith(".json") || file.toString().endsWith(".json.gz");
    }

    private static PatientBundleTemplate readPatient(Path file, Function<byte[], PatientBundleTemplate> parser)
            throws IOException {
        try (InputStream stored = Files.newInputStream(file);
                InputStream json = file.toString().endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
            return parser.apply(json.readAllBytes());
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("cannot import " + file + ": " + invalid.getMessage(), invalid);
        }
    }

    boolean includesClaims() {
        return includesClaims;
    }

    /** Returns the patients in turn, as often as necessary to reach the given number of resources. */
    List<PatientBundleTemplate> take(int resources) {
        List<PatientBundleTemplate> taken = new ArrayList<>();
        int count = 0;
        while (count < resources) {
            PatientBundleTemplate patient = patients.get(taken.size() % patients.size());
            taken.add(patient);
            count += patient.resources();
        }
        return taken;
    }
}

package health.countersign.lab.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The patients that an import benchmark sends. */
public final class ImportWorkload {
    private final List<PatientBundleTemplate> patients;

    private ImportWorkload(List<PatientBundleTemplate> patients) {
        this.patients = List.copyOf(patients);
    }

    /**
     * Reads each {@code .json} and {@code .json.gz} file of a folder as one patient's Synthea Bundle.
     *
     * @throws IllegalArgumentException if there is no such file, or if a file is not such a Bundle
     */
    public static ImportWorkload read(Path folder) throws IOException {
        List<PatientBundleTemplate> patients = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(ImportWorkload::isJson).sorted().toList()) {
                patients.add(readPatient(file));
            }
        }
        if (patients.isEmpty()) {
            throw new IllegalArgumentException(folder + " has no .json or .json.gz file");
        }
        return new ImportWorkload(patients);
    }

    private static boolean isJson(Path file) {
        return file.toString().endsWith(".json") || file.toString().endsWith(".json.gz");
    }

    private static PatientBundleTemplate readPatient(Path file) throws IOException {
        try (InputStream stored = Files.newInputStream(file);
                InputStream json = file.toString().endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
            return PatientBundleTemplate.of(json.readAllBytes());
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("cannot import " + file + ": " + invalid.getMessage(), invalid);
        }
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

package health.countersign.synthea;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.mitre.synthea.engine.Generator;
import org.mitre.synthea.engine.Generator.GeneratorOptions;
import org.mitre.synthea.export.Exporter;
import org.mitre.synthea.helpers.DefaultRandomNumberGenerator;
import org.mitre.synthea.helpers.RandomNumberGenerator;
import org.mitre.synthea.world.agents.Person;

/**
 * Simulates elderly people, one after another, until one has a record of the requested size. Very large records
 * usually belong to people who had years of dialysis.
 *
 * @param minEntries the minimum number of entries; a record may have up to a tenth more
 * @param minClaims the minimum number of claims
 */
record LargePatientSearch(int minEntries, int minClaims) {
    private static final int MAX_PEOPLE = 5_000;

    /** Returns the first suitable bundle. Synthea must be configured to export its bundles to {@code exported}. */
    BundleFile find(GeneratorOptions options, Path exported) throws IOException {
        options.ageSpecified = true;
        options.minAge = 70;
        options.maxAge = 95;
        Generator generator = new Generator(options);
        RandomNumberGenerator random = new DefaultRandomNumberGenerator(options.seed);
        for (int people = 1; people <= MAX_PEOPLE; people++) {
            Person person = generator.createPerson(random.randLong(), generator.randomDemographics(random));
            Optional<BundleFile> found = exportIfSuitable(person, options.endTime, exported);
            if (found.isPresent()) {
                System.out.printf("found after %d people%n", people);
                return found.get();
            }
        }
        throw new IllegalStateException("none of %d people has %d to %d entries and at least %d claims; ask for less"
                .formatted(MAX_PEOPLE, minEntries, maxEntries(), minClaims));
    }

    private Optional<BundleFile> exportIfSuitable(Person person, long today, Path exported) throws IOException {
        // The export is slow, so it is skipped if possible. Each visit and each prescription has one claim.
        int claims = person.record.encounters.stream()
                .mapToInt(visit -> 1 + visit.medications.size())
                .sum();
        if (claims < minClaims) {
            return Optional.empty();
        }
        Exporter.export(person, today);
        BundleFile bundle = BundleFile.list(exported).get(0);
        System.out.printf("candidate: %d entries, %d claims%n", bundle.size(), bundle.claims());
        if (bundle.size() >= minEntries && bundle.size() <= maxEntries() && bundle.claims() >= minClaims) {
            return Optional.of(bundle);
        }
        Files.delete(bundle.path());
        return Optional.empty();
    }

    private int maxEntries() {
        return minEntries + minEntries / 10;
    }
}

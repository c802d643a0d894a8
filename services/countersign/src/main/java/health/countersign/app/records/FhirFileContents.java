package health.countersign.app.records;

import java.util.List;

/**
 * The result of reading FHIR files.
 *
 * @param entries all resources, in file order
 * @param failures the files or parts of files that could not be read
 * @param ignored the files in folders that were skipped, each with the reason
 * @param mistakes one line for each kind of value that does not conform to FHIR R4
 */
public record FhirFileContents(
        List<SourceEntry> entries, List<ReadFailure> failures, List<String> ignored, List<String> mistakes) {
    public FhirFileContents {
        entries = List.copyOf(entries);
        failures = List.copyOf(failures);
        ignored = List.copyOf(ignored);
        mistakes = List.copyOf(mistakes);
    }
}

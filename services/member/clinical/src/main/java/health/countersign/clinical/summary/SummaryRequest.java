package health.countersign.clinical.summary;

import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.SearchQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A request for {@code Patient/[id]/$summary} or {@code Patient/$summary?identifier=}, as defined by the International
 * Patient Summary (IPS) 2.0.
 *
 * @param auditPath the text that the access audit log records if the request finds no single patient
 * @param includesRestricted whether the summary has the restricted entries that the caller may read
 */
record SummaryRequest(String auditPath, Function<FhirReader, MedicalRecordReader> patient, boolean includesRestricted) {
    private static final String IDENTIFIER = "identifier";
    private static final String RESTRICTED = "restricted";

    /** Returns whether a path, relative to the base URL, names this operation. */
    static boolean matches(List<String> path) {
        return (path.size() == 2 || path.size() == 3)
                && path.get(0).equals("Patient")
                && path.get(path.size() - 1).equals("$summary");
    }

    /**
     * Parses a request whose path {@link #matches}.
     *
     * @throws health.countersign.platform.http.ProblemException if a parameter is invalid or not supported
     */
    static SummaryRequest of(List<String> path, List<Map.Entry<String, String>> parameters) {
        parameters.forEach(parameter -> check(parameter.getKey(), parameter.getValue()));
        List<Map.Entry<String, String>> identifiers = parameters.stream()
                .filter(parameter -> parameter.getKey().equals(IDENTIFIER))
                .toList();
        boolean restricted = !parameters.contains(Map.entry(RESTRICTED, "false"));
        String text = String.join("/", path);
        if (identifiers.isEmpty() == (path.size() == 2)) {
            return new SummaryRequest(text, SummaryRequest::rejectUnnamedPatient, restricted);
        }
        if (identifiers.isEmpty()) {
            return new SummaryRequest(text, reader -> reader.medicalRecord(path.get(1)), restricted);
        }
        SearchQuery query = new SearchQuery.Parser("Patient", false).read(identifiers);
        return new SummaryRequest(text + "?" + query.text(), reader -> reader.medicalRecord(query), restricted);
    }

    /** Checks the caller's scopes first, so that a token without read access gets 403 as on every other read. */
    private static MedicalRecordReader rejectUnnamedPatient(FhirReader reader) {
        reader.require("Patient");
        throw SearchQuery.invalid(
                IDENTIFIER,
                "Name the patient either in the path, as in Patient/123/$summary,"
                        + " or by identifier, as in Patient/$summary?identifier=system|value.");
    }

    private static void check(String name, String value) {
        Optional<String> problem = switch (name) {
            // Without a value, the search would match every patient, or every patient of a system.
            case IDENTIFIER -> unless(!value.isBlank() && !value.endsWith("|"), "The identifier must have a value.");
            case RESTRICTED -> unless(Set.of("true", "false").contains(value), "The value must be true or false.");
            case "profile" ->
                unless(
                        value.equals(SummaryCompositionBuilder.PROFILE),
                        "The only supported profile is " + SummaryCompositionBuilder.PROFILE + ".");
            default -> unless(SearchQuery.isIgnored(name), "This parameter is not supported for this request.");
        };
        problem.ifPresent(detail -> {
            throw SearchQuery.invalid(name, detail);
        });
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }

    /** Assembles the summary from the current state of the patient's cards. */
    FhirReader.Page run(FhirReader reader) {
        MedicalRecordReader record = patient.apply(reader);
        return new SummaryBundleBuilder(
                        record, includesRestricted, record.access().now())
                .build();
    }
}

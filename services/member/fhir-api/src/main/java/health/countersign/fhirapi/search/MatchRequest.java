package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.Map;

/**
 * The parameters of {@code Patient/$match} (FHIR R4, section 8.1.18.1).
 *
 * @param count the maximum number of people to return
 * @param onlyCertainMatches if true, the result is empty unless exactly one person matches with certainty
 */
public record MatchRequest(NormalizedPatientProfile wanted, int count, boolean onlyCertainMatches) {
    private static final int DEFAULT_COUNT = 10;
    private static final int MAX_COUNT = 100;

    /**
     * Parses the parameters of a {@code $match} request.
     *
     * @param patient the Patient to match, from the parameter {@code resource}
     * @param options all other parameters
     * @throws ProblemException 400 if a parameter is invalid, 422 if the Patient has too few fields
     */
    public static MatchRequest of(JsonNode patient, List<Map.Entry<String, String>> options) {
        if (!patient.path("resourceType").asText().equals("Patient")) {
            throw Problems.malformed("$match requires a Parameters resource whose 'resource' parameter is a Patient.");
        }
        int count = DEFAULT_COUNT;
        boolean onlyCertainMatches = false;
        for (Map.Entry<String, String> option : options) {
            switch (option.getKey()) {
                case "count" -> count = count(option.getValue());
                case "onlyCertainMatches" -> onlyCertainMatches = flag(option);
                default -> requireWithoutEffect(option.getKey());
            }
        }
        NormalizedPatientProfile wanted = NormalizedPatientProfile.of(patient);
        if (!wanted.isSufficient()) {
            throw new ProblemException(
                    422,
                    "too-few-fields",
                    "Too few fields",
                    "The Patient has too few fields for a match. Send, for example, an identifier with its system,"
                            + " or a full name with a birth date, a street address or a phone number."
                            + " Placeholders such as 'Unknown' do not count.");
        }
        return new MatchRequest(wanted, count, onlyCertainMatches);
    }

    private static int count(String value) {
        if (!value.matches("[1-9][0-9]{0,8}")) {
            throw SearchQuery.invalid("count", "The parameter 'count' must be a positive integer.");
        }
        return Math.min(Integer.parseInt(value), MAX_COUNT);
    }

    private static boolean flag(Map.Entry<String, String> option) {
        if (!option.getValue().matches("true|false")) {
            throw SearchQuery.invalid(option.getKey(), "The parameter must be true or false.");
        }
        return Boolean.parseBoolean(option.getValue());
    }

    private static void requireWithoutEffect(String name) {
        if (!SearchQuery.isIgnored(name)) {
            throw SearchQuery.invalid(name, "$match supports only 'resource', 'count' and 'onlyCertainMatches'.");
        }
    }
}

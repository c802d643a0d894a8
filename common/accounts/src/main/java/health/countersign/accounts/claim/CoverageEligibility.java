package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;

/** The result of checking a Coverage for a range of days.  */
public enum CoverageEligibility {
    IN_FORCE,
    /** A provider has recorded the insurance card, and no insurer has confirmed it. */
    UNCONFIRMED,
    NOT_IN_FORCE;

    /** Checks a Coverage for all days between two FHIR dates. A canceled Coverage was in force until its end date. */
    public static CoverageEligibility of(JsonNode coverage, String from, String to) {
        String status = coverage.path("status").asText();
        String end = coverage.at("/period/end").asText();
        if (status.equals("draft")) {
            return UNCONFIRMED;
        }
        boolean wasActive = status.equals("active") || (status.equals("cancelled") && !end.isEmpty());
        return wasActive && isInOrder(coverage.at("/period/start").asText(), from) && isInOrder(to, end)
                ? IN_FORCE
                : NOT_IN_FORCE;
    }

    /** Compares two FHIR dates at the precision that both have, by day at most. A missing date sets no limit. */
    private static boolean isInOrder(String earlier, String later) {
        int length = Math.min("2026-01-02".length(), Math.min(earlier.length(), later.length()));
        return earlier.substring(0, length).compareTo(later.substring(0, length)) <= 0;
    }
}

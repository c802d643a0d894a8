package health.countersign.gateway.x12.eligibility;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.CoverageEligibility;

/** The result of looking up the coverage of one patient. */
sealed interface EligibilityResult {
    /** The patient's Coverage, and whether it is in force on the days in question. */
    record Found(JsonNode patient, JsonNode coverage, CoverageEligibility eligibility) implements EligibilityResult {}

    /**
     * An inquiry that cannot be answered.
     *
     * @param reason the X12 reject reason code (AAA03)
     * @param isAboutSubscriber whether the subscriber's data is at fault even if the patient is a dependent
     */
    record Rejected(String reason, boolean isAboutSubscriber) implements EligibilityResult {
        static final Rejected INVALID_DATE_OF_SERVICE = new Rejected("57", false);
        static final Rejected INVALID_BIRTH_DATE = new Rejected("58", false);
        static final Rejected DEPENDENT_NOT_FOUND = new Rejected("67", false);
        static final Rejected DUPLICATE_DEPENDENT = new Rejected("68", false);
        static final Rejected MISSING_MEMBER_ID = new Rejected("72", true);
        static final Rejected SUBSCRIBER_NOT_FOUND = new Rejected("75", true);
        static final Rejected DUPLICATE_SUBSCRIBER = new Rejected("76", true);
    }
}

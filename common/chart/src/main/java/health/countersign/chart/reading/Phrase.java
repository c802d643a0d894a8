package health.countersign.chart.reading;

/**
 * The wording of the reader and the reconciler, in the {@linkplain ChartLanguage#current current language}. The texts
 * are in {@code phrases.properties}, where each <code>{}</code> stands for one argument.
 */
public enum Phrase {
    // Data types
    FROM,
    UNTIL,
    ABOUT,
    AGE,
    BYTES,
    SAMPLES,
    DECEASED,
    RECORDED_ON,
    REASON,
    NO_CODE_BECAUSE,

    // Dosages
    AND,
    THEN,
    ON,
    ONLY_ON,
    AT_TIME,
    OVER,
    DURING,
    EVERY,
    UP_TO,
    AT_RATE,
    ONCE,
    TWICE,
    TIMES,
    ONCE_ONLY,
    TIMES_IN_TOTAL,
    ONE_DOSE,
    WITHOUT_UNIT,
    AS_NEEDED,
    AS_NEEDED_FOR,
    PERIOD_ONLY,
    MAX_PER_PERIOD,
    MAX_PER_DOSE,
    MAX_PER_LIFETIME,

    // Statuses and doubts
    DO_NOT_PERFORM,
    MODIFIER,
    STATUS_UNKNOWN,
    UNCERTAIN,
    OVERRIDDEN,
    NO_REASON,
    ENDS_BEFORE_START,
    ENDS_LATER,
    ACTIVE_AFTER_END,
    ACTIVE_WITH_END,
    RULED_OUT_WITH_FINDINGS,
    SUBPOTENT,
    ATTENDANCE_UNKNOWN,

    // Medications
    UNNAMED_MEDICATION,
    ENDED,
    STARTS,
    COURSE_PROBABLY_ENDED,
    SUPPLY_PROBABLY_ENDED,
    PRESCRIPTION_EXPIRED,
    PRESCRIBED_ON,
    OPEN_AT_DEATH,

    // Problems
    ONSET,
    SINCE,
    SINCE_AGE,
    END,
    UNTIL_AGE,
    ONSET_UNKNOWN,
    STATUS_POST,
    VISIT_DIAGNOSIS,

    // Allergies
    UNNAMED_ALLERGEN,
    INTOLERANCE,
    ALLERGIES_NOT_KNOWN,
    ABSENCE_CONTRADICTED,
    NO_EXPOSURE_RISK,

    // Results
    NO_VALUE,
    NO_VALUE_BECAUSE,
    BLOOD_PRESSURE,
    PANEL_OF_ONE,
    PANEL,
    OTHER_FOCUS,
    OWN_FOCUS,
    REFERENCE_RANGE,
    ABOVE_RANGE,
    BELOW_RANGE,
    NOT_ASSESSED,
    REST_NOT_ASSESSED,
    PREGNANCY_TOO_OLD,

    // Billing
    BILLED,
    REQUESTED,
    PAID,
    TO_PROVIDER,
    TO_PATIENT,
    MEMBER_OWES,
    DEDUCTIBLE,
    COINSURANCE,
    COPAY,
    NOT_COVERED,
    DISCOUNT,
    OTHER_PAYER_PAID,
    PATIENT_PAID,
    BENEFIT,
    PAYMENT,
    REASON_CODE,
    REVERSAL,
    ONE_MORE_ITEM,
    MORE_ITEMS,

    // Reconciled lines
    STATUS_CONFLICT,
    DOSE_CONFLICT,
    FREQUENCY_CONFLICT,
    ROUTE_CONFLICT,
    SOURCE_STATUS_CONFLICT,
    SEVERITY_CONFLICT,
    DOSAGE_CONFLICT,
    RESULT_CONFLICT,
    DEATH_CONFLICT,
    LINK_CONFLICT,
    NOT_DECEASED,
    RECORD_IN_USE,
    RECORD_RETIRED,
    PATIENT_REPORT,
    REPLACEMENT_RETRACTED,
    SETTLED_DIFFERENTLY,
    SETTLED,
    SEPARATED,
    INCLUDES_RESTRICTED,
    ALSO_NAMED,
    REPLACED_BY,
    DISPENSED,
    CORRECTED,
    SPECIMEN,
    ORGANISM,
    VIA,
    IN_DOCUMENT,
    CHANGED_BY,
    COPY,
    EARLIER,
    OVERRULED;

    private static final String PLACEHOLDER = "{}";

    /** Returns a phrase that has no arguments. */
    public String text() {
        return Translations.find(name());
    }

    /** Fills in the arguments, in order. Returns an empty string if one of them is empty, and so absent. */
    public String with(String... arguments) {
        for (String argument : arguments) {
            if (argument.isEmpty()) {
                return "";
            }
        }
        String template = text();
        StringBuilder result = new StringBuilder();
        int position = 0;
        for (String argument : arguments) {
            int placeholder = template.indexOf(PLACEHOLDER, position);
            result.append(template, position, placeholder).append(argument);
            position = placeholder + PLACEHOLDER.length();
        }
        return result.append(template, position, template.length()).toString();
    }
}

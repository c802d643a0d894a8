package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a medication has ended. Many systems write {@code completed} for every entry, to say that it was
 * prescribed or recorded, so that code ends a medication only together with other evidence.
 */
final class MedicationStatusReader {
    private static final String ACTIVE = "active";
    private static final String COMPLETED = "completed";
    private static final String UNKNOWN = "unknown";
    private static final int DISCHARGE_MEDICATION = 35;
    private static final Set<String> DISCHARGE_SECTIONS = Set.of("10183-2", "75311-1");

    /** The sections for administered medications and for anesthesia. */
    private static final Set<String> ADMINISTRATION_SECTIONS = Set.of("29549-3", "18610-6", "59774-0");

    private static final Map<String, String> OBSERVED_STATUSES =
            Map.of("55561003", ACTIVE, "421139008", "on-hold", "73425007", COMPLETED, "392521001", COMPLETED);
    private static final Map<String, String> STATUSES = Map.of(
            ACTIVE,
            ACTIVE,
            COMPLETED,
            COMPLETED,
            "aborted",
            "stopped",
            "cancelled",
            "cancelled",
            "suspended",
            "on-hold",
            "held",
            "on-hold");

    private final CdaTypeMapper types;
    private final ClinicalStatement medication;
    private final NarrativeRow row;
    private final String coded;
    private final String observed;
    private final String end;
    private final boolean isPoint;
    private final boolean calledCurrent;
    private final boolean calledEnded;

    MedicationStatusReader(CdaTypeMapper types, ClinicalStatement medication, ObjectNode period) {
        this.types = types;
        this.medication = medication;
        row = types.narrative().rowOf(medication);
        coded = medication.element().first("statusCode").lookUp(STATUSES, UNKNOWN);
        observed = medication.lookUpStatusObservation(OBSERVED_STATUSES);
        end = period.path("end").asText();
        isPoint = !end.isEmpty() && end.equals(period.path("start").asText());
        calledCurrent = observed.equals(ACTIVE) || row.wording() == NarrativeRow.Wording.CURRENT;
        calledEnded = observed.equals(COMPLETED) || row.wording() == NarrativeRow.Wording.ENDED;
    }

    /**
     * Returns the status as a code of MedicationRequest, or {@code not-taken} for a negated medication.
     *
     * @param named whether the entry names a drug, unlike "No known medications"
     */
    EntryStatus read(boolean named) {
        if (medication.isNegated()) {
            return named && row.affirms()
                    ? EntryStatus.doubtful(UNKNOWN, "The document marks it as not taken, but also calls it active.")
                    : EntryStatus.certain("not-taken", end);
        }
        if (coded.equals("stopped") || coded.equals("cancelled")) {
            return calledCurrent
                    ? EntryStatus.doubtful(UNKNOWN, EntryStatus.CALLED_ACTIVE)
                    : EntryStatus.certain(coded, end);
        }
        if (end.isEmpty() || isPoint) {
            return withoutEnd();
        }
        if (CdaTypeMapper.isBefore(types.documentTime(), end)) {
            return EntryStatus.certain(observedOr(coded.equals(COMPLETED) ? ACTIVE : coded), end);
        }
        return afterEnd();
    }

    private EntryStatus afterEnd() {
        if (calledCurrent) {
            return EntryStatus.activeAfter(UNKNOWN, end);
        }
        // An end at or before the discharge is that of the inpatient order, not of the course at home.
        if (isDischargeMedication() && !calledEnded && !CdaTypeMapper.isBefore(dischargeDay(), EntryStatus.day(end))) {
            return EntryStatus.doubtful(
                    UNKNOWN,
                    "The document gives %s as its end, but lists it as a discharge medication."
                            .formatted(EntryStatus.day(end)));
        }
        return EntryStatus.certain(observedOr(coded), end);
    }

    private EntryStatus withoutEnd() {
        if (calledCurrent && calledEnded) {
            return EntryStatus.doubtful(UNKNOWN, EntryStatus.CALLED_ACTIVE);
        }
        if (coded.equals("on-hold") || observed.equals("on-hold")) {
            return EntryStatus.doubtful("on-hold", isPoint ? EntryStatus.SAME_START_AND_END : "");
        }
        if (calledEnded) {
            return coded.equals(ACTIVE)
                    ? EntryStatus.doubtful(UNKNOWN, EntryStatus.CALLED_ENDED)
                    : EntryStatus.certain(COMPLETED, end);
        }
        if (coded.equals(COMPLETED) && !calledCurrent && wasAdministered()) {
            return EntryStatus.certain(COMPLETED, end);
        }
        String status = calledCurrent || coded.equals(ACTIVE) ? ACTIVE : UNKNOWN;
        if (isPoint) {
            return EntryStatus.doubtful(
                    status, calledCurrent ? EntryStatus.ACTIVE_POINT : EntryStatus.SAME_START_AND_END);
        }
        return coded.equals(COMPLETED)
                ? EntryStatus.doubtful(status, calledCurrent ? EntryStatus.ACTIVE_WITHOUT_END : EntryStatus.NO_END)
                : EntryStatus.certain(status, "");
    }

    /** Systems that mark every entry as completed state the real status in an observation. */
    private String observedOr(String status) {
        return !observed.isEmpty() && Set.of(COMPLETED, UNKNOWN).contains(coded) ? observed : status;
    }

    private boolean isDischargeMedication() {
        return medication.wrapper().hasTemplate(DISCHARGE_MEDICATION) || DISCHARGE_SECTIONS.contains(sectionCode());
    }

    /** Returns whether the entry records doses that were given during a visit or a procedure. */
    private boolean wasAdministered() {
        return !medication.isIntended()
                && (ADMINISTRATION_SECTIONS.contains(sectionCode())
                        || medication.element().enclosing("procedure").exists());
    }

    private String sectionCode() {
        return medication.element().enclosing("section").code("code");
    }

    private String dischargeDay() {
        CdaElement discharge = medication
                .element()
                .enclosing("ClinicalDocument")
                .first("componentOf/encompassingEncounter/effectiveTime/high");
        return EntryStatus.day(CdaTypeMapper.firstText(types.time(discharge), types.documentTime()));
    }
}

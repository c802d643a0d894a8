package health.countersign.fhir.identity;

import static health.countersign.fhir.identity.IdentityReason.ALIAS_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.BIRTH_DATE_AGREES;
import static health.countersign.fhir.identity.IdentityReason.BIRTH_DATE_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.BIRTH_DATE_SIMILAR;
import static health.countersign.fhir.identity.IdentityReason.BIRTH_ORDER_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.FAMILY_IDENTIFIER_SHARED;
import static health.countersign.fhir.identity.IdentityReason.FAMILY_NAME_AGREES;
import static health.countersign.fhir.identity.IdentityReason.FAMILY_NAME_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.FAMILY_NAME_SIMILAR;
import static health.countersign.fhir.identity.IdentityReason.GIVEN_NAME_AGREES;
import static health.countersign.fhir.identity.IdentityReason.GIVEN_NAME_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.GIVEN_NAME_PENDING;
import static health.countersign.fhir.identity.IdentityReason.GIVEN_NAME_SIMILAR;
import static health.countersign.fhir.identity.IdentityReason.IDENTIFIER_DIFFERS;
import static health.countersign.fhir.identity.IdentityReason.IDENTIFIER_SHARED;
import static health.countersign.fhir.identity.IdentityReason.LINKED;
import static health.countersign.fhir.identity.IdentityReason.NAME_AGREES;
import static health.countersign.fhir.identity.IdentityReason.PARTIAL_NAME_AGREES;
import static health.countersign.fhir.identity.IdentityReason.PLACEHOLDER_IDENTIFIER;
import static health.countersign.fhir.identity.IdentityReason.SEX_DIFFERS;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of comparing two Patients.
 *
 * @param grade how certain it is that they are the same person
 * @param reasons the agreements and differences that led to the grade, in enum order
 */
public record IdentityDecision(IdentityGrade grade, List<IdentityReason> reasons) {
    private static final List<IdentityReason> DISCREPANCIES = List.of(
            GIVEN_NAME_SIMILAR,
            GIVEN_NAME_DIFFERS,
            FAMILY_NAME_SIMILAR,
            FAMILY_NAME_DIFFERS,
            ALIAS_DIFFERS,
            BIRTH_DATE_SIMILAR,
            BIRTH_DATE_DIFFERS,
            SEX_DIFFERS,
            BIRTH_ORDER_DIFFERS);

    public IdentityDecision {
        reasons = List.copyOf(reasons);
    }

    /** Decides from the given agreements and differences whether two Patients are the same person. */
    static IdentityDecision of(Collection<IdentityReason> findings) {
        IdentityDecision ungraded = new IdentityDecision(
                IdentityGrade.DIFFERENT, findings.stream().sorted().toList());
        return new IdentityDecision(ungraded.computeGrade(), ungraded.reasons);
    }

    /** Returns whether the grade is {@link IdentityGrade#SAME}. */
    public boolean isSame() {
        return grade == IdentityGrade.SAME;
    }

    /** Returns whether the comparison found at least one of the given agreements or differences. */
    public boolean has(IdentityReason... anyOf) {
        return Arrays.stream(anyOf).anyMatch(reasons::contains);
    }

    /**
     * Returns whether the Patients' demographics conflict. Links and identifiers are not considered. A changed family
     * name, a nickname, a typing error or a placeholder is not a conflict on its own.
     */
    public boolean contradicts() {
        return has(SEX_DIFFERS, BIRTH_DATE_DIFFERS, BIRTH_ORDER_DIFFERS, GIVEN_NAME_DIFFERS)
                || (has(FAMILY_NAME_DIFFERS) && has(BIRTH_DATE_SIMILAR));
    }

    /**
     * Returns whether the Patients are the same person, as confirmed by a {@code Patient.link} or a shared identifier.
     * Name and birth date alone are not enough to choose a patient's card, because a large hospital often has different
     * patients with the same name and birth date.
     */
    public boolean isSameByIdentifier() {
        return isSame() && has(LINKED, IDENTIFIER_SHARED, FAMILY_IDENTIFIER_SHARED);
    }

    /**
     * Returns whether the patient in an incoming message is similar enough to the stored patient with the same
     * identifier. If so, the message can be added to that patient's record. One typing error or a placeholder name is
     * tolerated, because the identifier already says which patient the sender means. A different family name is
     * tolerated only if the birth date agrees.
     */
    public boolean confirmsAddressee() {
        return !contradicts()
                && isSharedIdentifierReliable()
                && !has(ALIAS_DIFFERS)
                && (!has(FAMILY_NAME_DIFFERS) || has(BIRTH_DATE_AGREES))
                && (!has(BIRTH_DATE_SIMILAR) || has(NAME_AGREES, PARTIAL_NAME_AGREES));
    }

    /**
     * Returns whether an incoming message can be added to a stored patient's record when the matching identifier has no
     * system. Such an identifier is weak evidence, because any organization could have assigned it. The full name, the
     * family name or the birth date must therefore agree too.
     */
    public boolean confirmsAddresseeByDemographics() {
        return confirmsAddressee()
                && !has(BIRTH_DATE_SIMILAR)
                && has(BIRTH_DATE_AGREES, NAME_AGREES, PARTIAL_NAME_AGREES, FAMILY_NAME_AGREES);
    }

    /**
     * Returns one sentence for each demographic difference between the Patients, or an empty string if there is none.
     */
    public String describeDiscrepancies() {
        return discrepancies().map(IdentityReason::sentence).collect(Collectors.joining(" "));
    }

    Stream<IdentityReason> discrepancies() {
        return reasons.stream().filter(DISCREPANCIES::contains);
    }

    /**
     * Returns whether the identifier that two Patients have in common is reliable enough to select the stored patient.
     * Relatives can share an identifier such as an insurance number, so it is reliable only if the names agree too. A
     * placeholder such as 000000000 is reliable only if both the names and the birth dates agree.
     */
    boolean isSharedIdentifierReliable() {
        if (has(IDENTIFIER_SHARED) || !has(FAMILY_IDENTIFIER_SHARED, PLACEHOLDER_IDENTIFIER)) {
            return true;
        }
        return has(NAME_AGREES, PARTIAL_NAME_AGREES) && has(FAMILY_IDENTIFIER_SHARED, BIRTH_DATE_AGREES);
    }

    private IdentityGrade computeGrade() {
        if (contradicts()) {
            // The demographics conflict. If a Patient.link nevertheless connects the two Patients, require manual
            // review.
            return has(LINKED) ? IdentityGrade.POSSIBLY_SAME : IdentityGrade.DIFFERENT;
        }
        boolean sameDemographics = has(NAME_AGREES) && has(BIRTH_DATE_AGREES) && !has(IDENTIFIER_DIFFERS);
        if (has(LINKED) || sameDemographics || isIdentifierConclusive()) {
            return IdentityGrade.SAME;
        }
        boolean givenNameFits = has(GIVEN_NAME_AGREES, GIVEN_NAME_SIMILAR);
        boolean familyNameFits = has(FAMILY_NAME_AGREES, FAMILY_NAME_SIMILAR);
        boolean resembles = has(NAME_AGREES)
                || (givenNameFits && familyNameFits)
                || (has(BIRTH_DATE_AGREES) && (givenNameFits || familyNameFits));
        return resembles || has(IDENTIFIER_SHARED, FAMILY_IDENTIFIER_SHARED)
                ? IdentityGrade.POSSIBLY_SAME
                : IdentityGrade.DIFFERENT;
    }

    /**
     * Returns whether a shared identifier proves that the Patients are the same person. If relatives can share the
     * identifier, the given names must agree too. The reason is that twins share a birth date, a family name and often
     * an insurance number.
     */
    private boolean isIdentifierConclusive() {
        boolean givenNameAgrees = has(NAME_AGREES, GIVEN_NAME_AGREES);
        boolean doubtful = has(GIVEN_NAME_SIMILAR, BIRTH_DATE_SIMILAR, ALIAS_DIFFERS, GIVEN_NAME_PENDING)
                || (has(FAMILY_NAME_DIFFERS) && !givenNameAgrees && !has(BIRTH_DATE_AGREES));
        if (doubtful) {
            return false;
        }
        return givenNameAgrees
                ? has(IDENTIFIER_SHARED, FAMILY_IDENTIFIER_SHARED)
                : has(IDENTIFIER_SHARED) && !has(IDENTIFIER_DIFFERS);
    }
}

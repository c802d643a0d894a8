package health.countersign.member.link;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.PatientSimilarityIndex;
import java.util.List;

/** Decides whether to warn a client that the new Patient it has submitted may already have a card. */
public record DuplicatePatientWarningPolicy(SqlSession session) {
    public static final String CODE = IdentityWarning.POSSIBLY_SAME_PERSON.code();

    /**
     * The text of the warning about a possible duplicate patient. It does not identify the similar Patient, because
     * that Patient may be read only through a separate, audited request.
     */
    public static final String MESSAGE =
            "This patient may already have another card. Compare the two cards at /v1/possible-duplicates.";

    /** The duplicate-patient warning, formatted as the value of the HTTP header {@code Warning}. */
    public static final String HEADER = "199 - \"" + CODE + ": " + MESSAGE + "\"";

    /**
     * Returns whether a caller is allowed to see the warning about a possible duplicate patient. The caller needs
     * permission to search all Patients. Without that restriction, any caller could use the warning to find out whether
     * a given person is a patient.
     */
    public static boolean isVisibleTo(Caller caller) {
        return caller.access(SmartScopeOperation.SEARCH, "Patient") == FhirPermissionExtent.ALL;
    }

    /** Returns whether a committed card has a possible duplicate that no user has reviewed yet. */
    public boolean appliesTo(CardId card) {
        return new IdentityWarningFinder(session).of(List.of(card)).contains(IdentityWarning.POSSIBLY_SAME_PERSON);
    }

    /** Returns whether a submission that creates a new card contains a Patient that matches a committed Patient. */
    public boolean appliesTo(Submission opening) {
        return opening.resources().stream().anyMatch(this::matchesStoredPatient);
    }

    private boolean matchesStoredPatient(JsonNode resource) {
        return resource.path("resourceType").asText().equals("Patient")
                && !new PatientSimilarityIndex(session)
                        .find(NormalizedPatientProfile.of(resource))
                        .isEmpty();
    }
}

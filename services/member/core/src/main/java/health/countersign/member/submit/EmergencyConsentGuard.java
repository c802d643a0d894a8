package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import java.util.Optional;

/** Rejects a change before it is signed if it does more to the Consent of an emergency access than end it. */
final class EmergencyConsentGuard {
    private EmergencyConsentGuard() {}

    /** Throws a {@link ProblemException} if the submission rewrites an emergency Consent. */
    static void require(SqlSession session, Submission submission) {
        if (submission.section() != Section.CONSENT) {
            return;
        }
        for (JsonNode next : submission.resources()) {
            String id = next.path("id").asText();
            boolean rewritten = new EntryTable(session)
                    .current(submission.card(), Optional.of(PermittingConsent.TYPE), id)
                    .filter(current -> EmergencyConsent.isRewritten(FhirJsonCodec.read(current.body()), next))
                    .isPresent();
            if (rewritten) {
                throw new ProblemException(
                        409,
                        "emergency-rewritten",
                        "Emergency access cannot be rewritten",
                        "Consent/" + id + " records an emergency access, so it can only be ended. Set its status to"
                                + " 'inactive', and leave its other elements unchanged.");
            }
        }
    }
}

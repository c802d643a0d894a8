package health.countersign.member.audit;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.Optional;

/**
 * One access to a card, as shown to the patient. It omits both the user's identity and which data was read.
 *
 * @param at the time of the access, in milliseconds since 1970
 * @param organization the reader's organization
 * @param purpose an HL7 PurposeOfUse code, or {@code other}; empty if the reader stated no purpose
 * @param action the kind of action; empty unless the request included writes and the service supports that
 * @param actor the capacity in which the person acted; empty if {@code action} is empty or the actor is unknown
 */
public record RedactedAccessRecord(
        long at,
        OrganizationId organization,
        Optional<String> purpose,
        Optional<AuditAction> action,
        Optional<AuditActor> actor) {
    /**
     * The default purpose of use for one kind of audit log entry: an organization fetched proof of a treatment in order
     * to submit an insurance claim.
     */
    private static final String CLAIM = "claim";

    private static final String PAYMENT = "HPAYMT";

    static RedactedAccessRecord of(AccessEvent event, boolean withWrites) {
        return new RedactedAccessRecord(
                event.at(),
                event.organization(),
                event.reason().map(reason -> reason.equals(CLAIM) ? PAYMENT : PurposeOfUseParser.code(reason)),
                Optional.of(event.action()).filter(action -> withWrites),
                event.actor().filter(actor -> withWrites));
    }
}

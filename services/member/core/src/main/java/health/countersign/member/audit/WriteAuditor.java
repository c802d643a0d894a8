package health.countersign.member.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.submit.CompanionChanges;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Records a caller's writes in the audit log. Call it in the database transaction that stores the signed change, so
 * that no change is stored without its entry. An entry names the change but none of its resources, because a resource
 * may be restricted.
 *
 * @param purpose the purpose of use that the caller stated
 * @param originalSender the person or system on whose behalf the caller, such as the gateway, says that it writes
 */
public record WriteAuditor(
        Caller caller, Optional<String> purpose, Optional<String> originalSender, InstantSource clock) {

    private static final String SERVICE_SUBJECT = "countersign";

    /**
     * Records one entry for each change of an atomic group.
     *
     * @param last the id of the last change of the group
     */
    public void recordGroup(SqlSession session, List<Submission> group, ChangeId last) {
        List<ChangeId> changes = group.size() == 1
                ? List.of(last)
                : new ProposalGroupFinder(session)
                        .of(new ProposalTable(session).find(last).orElseThrow()).stream()
                                .map(StoredProposal::change)
                                .toList();
        // The companions of a label precede the requested changes, and have their own entries.
        int offset = changes.size() - group.size();
        for (int index = 0; index < group.size(); index++) {
            Submission submission = group.get(index);
            recordChange(session, submission.card(), action(session, submission), changes.get(offset + index));
        }
    }

    /** Records a change that the service has generated itself, such as the handover that carries out an exclusion. */
    public static void recordAutomatic(
            SqlSession session, OrganizationId self, Instant now, Submission submission, ChangeId change) {
        recordAutomatic(
                session, self, now, submission.card(), describe(action(session, submission), change), Optional.empty());
    }

    /** Records an action that the service has taken itself. */
    public static void recordAutomatic(
            SqlSession session, OrganizationId self, Instant now, CardId card, String what, Optional<String> purpose) {
        new AuditLogTable(session)
                .add(new AccessEvent(
                        now.toEpochMilli(),
                        self,
                        SERVICE_SUBJECT,
                        card,
                        what,
                        purpose,
                        Optional.of(AuditActor.SERVICE)));
    }

    /** Returns the given companions of a label in a form that records each signed change as this caller's write. */
    public CompanionChanges audited(Function<SqlSession, List<Submission>> companions) {
        return new CompanionChanges(
                companions,
                (session, signed) -> recordChange(session, signed.card(), AuditAction.WRITE, signed.change()));
    }

    /** Records a change whose action is known. */
    public void recordChange(SqlSession session, CardId card, AuditAction action, ChangeId change) {
        record(session, card, describe(action, change));
    }

    /** Records an action with the given description. */
    public void record(SqlSession session, CardId card, String what) {
        String described =
                what + originalSender.map(sender -> " from " + sender).orElse("");
        new AuditLogTable(session).add(AccessAuditor.entry(clock.millis(), caller, card, described, purpose));
    }

    private static String describe(AuditAction action, ChangeId change) {
        return action.wire() + " " + change.hex();
    }

    private static AuditAction action(SqlSession session, Submission submission) {
        if (submission.handover().isPresent()) {
            return AuditAction.HANDOVER;
        }
        if (submission.section() == Section.CONSENT) {
            return AuditAction.CONSENT;
        }
        boolean changesLinks = submission.section() == Section.IDENTITY
                && submission.resources().stream()
                        .filter(resource ->
                                resource.path("resourceType").asText().equals("Patient"))
                        .anyMatch(patient ->
                                !patient.path("link").equals(storedLinks(session, submission.card(), patient)));
        return changesLinks ? AuditAction.LINK : AuditAction.WRITE;
    }

    private static JsonNode storedLinks(SqlSession session, CardId card, JsonNode patient) {
        ResourceRepository resources = new ResourceRepository(session);
        return resources
                .onCard(card, Optional.of("Patient"), patient.path("id").asText())
                .map(stored -> resources.tree(stored).path("link"))
                .orElse(MissingNode.getInstance());
    }
}

package health.countersign.member.erasure;

import health.countersign.domain.CardId;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.backup.PendingRestore;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes the restore of a backup. It runs once the service has caught up with Kafka and the ledger, and before the
 * service serves a request or responds to a proposal.
 */
public record RestoreCompletion(LocalMember self, InstantSource clock) {

    private static final String AUDIT_SUBJECT = "countersign restore";
    private static final Logger LOG = LoggerFactory.getLogger(RestoreCompletion.class);

    /** Finishes the restore, if one is pending. Call this method in a write transaction. */
    public void run(SqlSession session) {
        PendingRestore restore = new PendingRestore(session);
        Optional<Instant> backupTime = restore.backupTime();
        if (backupTime.isEmpty()) {
            return;
        }
        self.loadEpochs(session);
        audit(session, AuditLogTable.NO_PATIENT, "restore of the backup of " + backupTime.get());
        new ProposalTable(session).undecided().forEach(proposal -> adoptOwnResponse(session, proposal));
        restore.erasedCopies().forEach(card -> eraseAgain(session, card));
        restore.finish();
        LOG.atInfo().addKeyValue("backup", backupTime.get()).log("the restored database has caught up");
    }

    /**
     * Takes over the approval or refusal that this organization signed after the backup, so that it does not sign a
     * different one. Any member can write a response in another member's name to Kafka, so the signature is verified.
     */
    private void adoptOwnResponse(SqlSession session, StoredProposal.Summary proposal) {
        ReviewResponseTable responses = new ReviewResponseTable(session);
        if (responses.own(proposal.change()).isEmpty()) {
            responses.of(proposal.change()).stream()
                    .filter(response -> response.organization().equals(self.id()))
                    .filter(self.epochContext(session, self.lane(proposal.card()))
                            .validator()::hasValidSignature)
                    .findFirst()
                    .ifPresent(responses::addOwn);
        }
    }

    private void eraseAgain(SqlSession session, CardId card) {
        try {
            new OwnCopyErasureService(self, session).erase(card, true, clock.instant());
            audit(session, card, "erasure of own copy");
        } catch (ProblemException refused) {
            LOG.atError()
                    .addKeyValue("card", card)
                    .addKeyValue("code", refused.problem().code())
                    .log("did not erase the restored copy of a card; run 'countersign erasure own-copy' for details");
        }
    }

    private void audit(SqlSession session, CardId card, String what) {
        new AuditLogTable(session).add(new AccessEvent(clock.millis(), self.id(), AUDIT_SUBJECT, card, what));
    }
}

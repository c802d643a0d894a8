package health.countersign.claims.check;

import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The components with which an organization reads and changes checks. */
public record CheckDependencies(
        LocalMember self, StoreExecutor store, Submitter submitter, AttachmentFileService files, InstantSource clock) {
    /** Stores a file of a check under a new key. */
    Future<AttachmentReference> storeFile(byte[] plain) {
        if (!files.hasStorage()) {
            throw new ProblemException(
                    501,
                    "attachments-not-kept",
                    "No file storage",
                    "A check is stored in files, but this service has no file storage. Configure 'store.attachments'.");
        }
        return files.store(plain, UUID.randomUUID().toString());
    }

    /** Runs a transaction that may sign a change, and publishes the change. The outbox resends it if that fails. */
    Future<Void> propose(Function<SqlSession, Optional<OutboxRecord>> transaction) {
        return store.write(transaction)
                .onSuccess(signed -> signed.ifPresent(submitter::send))
                .mapEmpty();
    }

    /** Signs a change that a task has generated, and records it in the audit log and with the task. */
    OutboxRecord signFor(SqlSession session, CheckTask task, Submission submission) {
        OutboxRecord signed = submitter.signWithin(session, submission);
        WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), submission, signed.change());
        new CheckTaskQueue(session).setChange(task, signed.change());
        return signed;
    }
}

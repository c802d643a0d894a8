package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.submit.ProposalEligibilityCheck;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.check.StoredLine.LineStatus;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Optional;

/**
 * Assigns a line of a check, or undoes its assignment. Each call takes the next step, and reports whether the work is
 * complete. The futures fail with a {@link ProblemException} if the request is not allowed.
 *
 * @param check the check's card
 */
record LineAssigner(CheckDependencies context, WriteAuditor audit, CardId check, int position) {
    private enum Step {
        PROPOSE,
        WAIT,
        DONE
    }

    /** Assigns the line. The work is complete when the assignment and its posting are committed. */
    public Future<Boolean> assign(AssignmentTarget target) {
        return context.store()
                .read(session -> nextToAssign(session, target))
                .compose(step -> step != Step.PROPOSE
                        ? Future.succeededFuture(step == Step.DONE)
                        : context.storeFile(FhirJsonCodec.bytes(target.json()))
                                .compose(file -> context.propose(session -> signAssignment(session, target, file)))
                                .map(false));
    }

    /** Undoes the assignment, if there is one. The work is complete when its posting is canceled too. */
    public Future<Boolean> undo() {
        return context.store()
                .read(this::nextToUndo)
                .compose(step -> step != Step.PROPOSE
                        ? Future.succeededFuture(step == Step.DONE)
                        : context.propose(session -> nextToUndo(session) == Step.PROPOSE
                                        ? Optional.of(sign(session, Optional.empty(), "an assignment was undone"))
                                        : Optional.empty())
                                .map(false));
    }

    private Step nextToAssign(SqlSession session, AssignmentTarget target) {
        StoredLine line = line(session);
        if (versions(session).isChanging()) {
            return Step.WAIT;
        }
        if (line.assignment().isPresent()) {
            StoredAssignment current = line.assignment().get();
            if (!current.author().equals(context.self().id())
                    || !current.target().equals(target)) {
                throw new ProblemException(
                        409,
                        "line-assigned",
                        "Line is already assigned",
                        current.author() + " has already assigned this line. Undo that assignment first.");
            }
            return target.card().isEmpty() || new LinePostings(session, line).contains(current) ? Step.DONE : Step.WAIT;
        }
        if (line.status() == LineStatus.MATCHED) {
            throw closed("The payer's response for this line is already on the patient's card.");
        }
        postingGuard(session)
                .require(context.self().id(), target, "Post the amount elsewhere, and send only a 'note'.");
        requireNoRecentFailure(session, line, target);
        return hasOutdatedPostings(session, line) ? Step.WAIT : Step.PROPOSE;
    }

    private void requireNoRecentFailure(SqlSession session, StoredLine line, AssignmentTarget target) {
        Instant now = audit.caller().requestTime();
        versions(session).requireNotRefused(now);
        if (line.lastAssignment()
                .filter(last -> last.target().equals(target))
                .filter(last -> Instant.ofEpochMilli(last.at())
                        .plus(CheckEntryVersions.FAILURE_RETENTION)
                        .isAfter(now))
                .isPresent()) {
            throw new ProblemException(
                    422,
                    "posting-refused",
                    "Amount could not be posted",
                    "The parties of the patient's card have not accepted the posting, so the line is unmatched again."
                            + " The list of failed changes has their reasons.");
        }
    }

    private Step nextToUndo(SqlSession session) {
        StoredLine line = line(session);
        if (versions(session).isChanging()) {
            return Step.WAIT;
        }
        if (line.assignment().isPresent()) {
            StoredAssignment current = line.assignment().get();
            postingGuard(session)
                    .require(
                            current.author(),
                            current.target(),
                            "Only that organization can cancel the posting, so the line stays assigned.");
            versions(session).requireNotRefused(audit.caller().requestTime());
            return Step.PROPOSE;
        }
        return hasOutdatedPostings(session, line) ? Step.WAIT : Step.DONE;
    }

    private boolean hasOutdatedPostings(SqlSession session, StoredLine line) {
        CheckParties parties = CheckEntry.current(session, check).orElseThrow().parties();
        return new CheckTaskQueue(session).find(check, position, TaskKind.POST).isPresent()
                || !new LinePostings(session, line)
                        .outdated(parties::isPayeeSide)
                        .isEmpty();
    }

    private Optional<OutboxRecord> signAssignment(
            SqlSession session, AssignmentTarget target, AttachmentReference file) {
        if (nextToAssign(session, target) != Step.PROPOSE) {
            return Optional.empty();
        }
        target.card().ifPresent(card -> ProposalEligibilityCheck.requireNotErased(session, card));
        return Optional.of(sign(session, Optional.of(file), "an amount was assigned"));
    }

    private OutboxRecord sign(SqlSession session, Optional<AttachmentReference> file, String reason) {
        Content.Entry entry = new AssignmentEntry(file, false).encode(check, position);
        OutboxRecord signed =
                context.submitter().signWithin(session, versions(session).replaceWith(entry, reason, Optional.empty()));
        audit.recordChange(session, check, AuditAction.WRITE, signed.change());
        return signed;
    }

    private StoredLine line(SqlSession session) {
        StoredLine line = new CheckLineTable(session).find(check, position).orElseThrow();
        if (line.isErased()) {
            throw closed("The patient of this line has been erased.");
        }
        return line;
    }

    private PostingGuard postingGuard(SqlSession session) {
        return new PostingGuard(context.self(), session, audit.caller().requestTime());
    }

    private CheckEntryVersions versions(SqlSession session) {
        return new CheckEntryVersions(session, check, position);
    }

    private static ProblemException closed(String reason) {
        return new ProblemException(409, "line-closed", "Line cannot be assigned", reason + " Reload the work list.");
    }
}

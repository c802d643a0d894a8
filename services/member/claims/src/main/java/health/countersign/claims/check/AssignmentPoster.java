package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.Optional;

/**
 * Makes this organization's postings on patients' cards agree with the committed assignment of a line. Two cards cannot
 * commit atomically, so the assignment comes first, and is undone if its posting fails.
 */
record AssignmentPoster(CheckDependencies context, SqlSession session, CheckTask task) {
    private static final int FIRST_SERVER_ERROR = 500;

    /** Runs one step of a {@code POST} task, and returns the change that it has signed. */
    Optional<OutboxRecord> run() {
        CheckTaskQueue tasks = new CheckTaskQueue(session);
        StoredLine line =
                new CheckLineTable(session).find(task.card(), task.line()).orElseThrow();
        Optional<StoredProposal> last = tasks.find(task.card(), task.line(), task.kind())
                .flatMap(CheckTask::change)
                .flatMap(this::lastAttempt);
        tasks.retry(task, context.clock().instant());
        if (last.filter(change -> !change.state().isFinal()).isPresent()
                || versions().isChanging()) {
            return Optional.empty();
        }
        LinePostings postings = new LinePostings(session, line);
        Optional<CurrentResourceVersion> outdated =
                postings.outdated(context.self().id()::equals).stream().findFirst();
        Optional<StoredAssignment> own = line.assignment()
                .filter(assignment -> assignment.author().equals(context.self().id())
                        && assignment.target().card().isPresent());
        if (outdated.isPresent() && !line.isErased()) {
            return sign(postings.cancel(outdated.get()));
        }
        if (own.or(() -> line.assignment().filter(other -> isPayeeSide() && postings.contains(other)))
                .filter(assignment -> isPaidToOtherPatient(line, assignment))
                .isPresent()) {
            return undo();
        }
        if (own.isPresent() && !postings.contains(own.get())) {
            return last.filter(change -> isRefused(change, postings.id(own.get().change())))
                            .isPresent()
                    ? undo()
                    : post(postings, own.get());
        }
        tasks.remove(task);
        return Optional.empty();
    }

    private Optional<StoredProposal> lastAttempt(ChangeId change) {
        return new ProposalTable(session)
                .find(change)
                .map(stored -> stored.replacedBy().flatMap(this::lastAttempt).orElse(stored));
    }

    private boolean isRefused(StoredProposal change, String posting) {
        return !CheckEntryVersions.refusals(session, change).isEmpty()
                && new EntryTable(session)
                        .keys(change.change()).stream()
                                .anyMatch(entry -> entry.id().equals(posting));
    }

    private boolean isPayeeSide() {
        return new CheckTable(session).find(task.card()).orElseThrow().incoming();
    }

    /**
     * The payer's own response can arrive after the assignment. Two patients' accounts would then count the amount. The
     * author of the assignment may be unable to read that response, so the payee's other party checks this too.
     */
    private boolean isPaidToOtherPatient(StoredLine line, StoredAssignment assignment) {
        CardId assigned = assignment.target().card().orElseThrow();
        return line.matchedCard()
                .filter(card -> !new LinkedCardFinder(session).of(assigned).contains(card))
                .isPresent();
    }

    private Optional<OutboxRecord> post(LinePostings postings, StoredAssignment assignment) {
        AssignmentTarget target = assignment.target();
        CardId card = target.card().orElseThrow();
        if (!new MissingContentTable(session).of(card).isEmpty()) {
            // The missing content can be the posting itself, after a rebuild of the read model.
            return Optional.empty();
        }
        Optional<CurrentResourceVersion> claim =
                new ResourceRepository(session).onCard(card, Optional.of("Claim"), target.claim());
        try {
            return claim.isEmpty()
                    ? undo()
                    : sign(postings.post(postings.id(assignment.change()), claim.get(), target.note()));
        } catch (ProblemException problem) {
            return problem.problem().status() < FIRST_SERVER_ERROR ? undo() : Optional.empty();
        }
    }

    private Optional<OutboxRecord> undo() {
        Content.Entry entry = new AssignmentEntry(Optional.empty(), true).encode(task.card(), task.line());
        return sign(versions().replaceWith(entry, "the amount could not be posted", Optional.empty()));
    }

    private Optional<OutboxRecord> sign(Submission submission) {
        return Optional.of(context.signFor(session, task, submission));
    }

    private CheckEntryVersions versions() {
        return new CheckEntryVersions(session, task.card(), task.line());
    }
}

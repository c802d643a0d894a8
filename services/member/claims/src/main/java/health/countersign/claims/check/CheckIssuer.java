package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.check.CheckCommitHandler;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckFile;
import health.countersign.store.check.CheckLineEraser;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.StoredLine;
import health.countersign.store.check.StoredLine.Erasure;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Proposes a payer's new checks. */
record CheckIssuer(CheckDependencies context) {
    private record Draft(CheckParties parties, CheckFile file) {}

    /**
     * Proposes a check, unless it is already committed or proposed. Call it again to follow the progress.
     *
     * @return whether the check is committed and can be read. The future fails with a {@link ProblemException} if the
     *     check cannot be stored.
     */
    public Future<Boolean> issue(CheckRequest request, WriteAuditor audit) {
        CardId card = CardId.checkOf(context.self().id(), request.id());
        return context.store()
                .read(session -> isStored(session, card, request))
                .compose(stored -> stored
                        ? Future.succeededFuture(true)
                        : context.store()
                                .read(session -> draft(session, card, request))
                                .compose(draft -> draft.map(found -> propose(request, found, audit))
                                        .orElseGet(Future::succeededFuture))
                                .map(false));
    }

    private static boolean isStored(SqlSession session, CardId card, CheckRequest request) {
        if (CheckEntry.current(session, card)
                .filter(check -> !check.heading()
                                .number()
                                .equals(request.heading().number())
                        || check.heading().total().compareTo(request.heading().total()) != 0
                        || check.lineCount() != request.file().lines().size())
                .isPresent()) {
            throw new ProblemException(
                    409,
                    "check-differs",
                    "Another check has this id",
                    "A check with this id has another number, total or number of lines. Use a new id for each check.");
        }
        return new CheckTable(session).find(card).isPresent();
    }

    private static boolean isProposed(SqlSession session, CardId card) {
        return new CardTable(session).expectedParties(card).isPresent()
                || new CheckEntryVersions(session, card, 0).isChanging();
    }

    private Optional<Draft> draft(SqlSession session, CardId card, CheckRequest request) {
        if (isProposed(session, card)) {
            return Optional.empty();
        }
        LocalMember self = context.self();
        Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
        if (epoch.document()
                .organization(self.id())
                .filter(Organization::isInsurer)
                .isEmpty()) {
            throw Problems.forbidden("Only a member with the role 'insurance' can store a check.");
        }
        Instant now = context.clock().instant();
        new CheckEntryVersions(session, card, 0).requireNotRefused(now);
        List<StoredLine> lines = request.file().lines().stream()
                .map(line -> new CheckCommitHandler(session).match(card, line))
                .toList();
        Set<Integer> erased = new CheckLineEraser(session)
                .screen(lines, now.toEpochMilli()).stream()
                        .filter(line -> line.erasure() == Erasure.PENDING)
                        .map(StoredLine::position)
                        .collect(Collectors.toSet());
        return Optional.of(new Draft(
                new PayeeResolver(self, session).resolve(request),
                request.file().without(erased)));
    }

    private Future<Void> propose(CheckRequest request, Draft draft, WriteAuditor audit) {
        return context.store()
                .compute(draft.file()::bytes)
                .compose(context::storeFile)
                .compose(file -> context.store()
                        .compute(() ->
                                CheckEntry.of(request.id(), request.heading(), draft.parties(), draft.file(), file)))
                .compose(check -> context.propose(session -> sign(session, check, audit)));
    }

    private Optional<OutboxRecord> sign(SqlSession session, CheckEntry check, WriteAuditor audit) {
        if (isProposed(session, check.card())) {
            return Optional.empty();
        }
        OutboxRecord signed = context.submitter()
                .signWithin(
                        session,
                        new CheckEntryVersions(session, check.card(), 0)
                                .replaceWith(
                                        check.encode(),
                                        "a payer's check",
                                        Optional.of(check.parties().all())));
        audit.recordChange(session, check.card(), AuditAction.WRITE, signed.change());
        return Optional.of(signed);
    }
}

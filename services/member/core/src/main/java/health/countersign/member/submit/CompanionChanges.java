package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.HeaderExtensions;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Changes that the service adds to a request, because a label must also protect other stored entries.
 *
 * @param source builds the changes, in the database transaction in which the request is signed
 * @param audit records a signed change in the audit log
 */
public record CompanionChanges(
        Function<SqlSession, List<Submission>> source, BiConsumer<SqlSession, OutboxRecord> audit) {

    public static final CompanionChanges NONE = new CompanionChanges(session -> List.of(), (session, signed) -> {});

    /**
     * The signed changes of a request.
     *
     * @param requested the changes that the caller asked for
     * @param all these changes and their companions, in the order in which they must be sent
     */
    public record SignedChanges(List<OutboxRecord> requested, List<OutboxRecord> all) {

        /** Returns the change by which the caller follows the whole group. */
        public OutboxRecord last() {
            return requested.get(requested.size() - 1);
        }
    }

    /**
     * Signs a group of changes and their companions. Restricted companions go at the start of the group as long as it
     * has room, so that they commit atomically with it. The others are separate changes that depend on the group. A
     * companion that is not restricted is always separate, so that a reviewer's refusal of it cannot block the label.
     * A companion on a linked card is independent of the group, because each card has its own order of changes.
     *
     * @param complete see {@link ProposalSigner#sign}
     */
    public SignedChanges sign(
            SqlSession session, ProposalSigner signer, SiteAttributor site, List<Submission> group, boolean complete) {
        Instant now = signer.clock().instant();
        int room = HeaderExtensions.MAX_GROUP - group.size();
        CardId card = group.get(0).card();
        List<Submission> atomic = new ArrayList<>();
        List<Submission> separate = new ArrayList<>();
        for (Submission companion : source.apply(session)) {
            boolean isRestricted = SecurityLabels.of(companion.resources()).isPresent();
            (isRestricted && companion.card().equals(card) && atomic.size() < room ? atomic : separate).add(companion);
        }
        int offset = atomic.size();
        atomic.addAll(group);
        List<OutboxRecord> signed = signer.sign(session, site.apply(session, atomic, now), complete);
        signed.subList(0, offset).forEach(companion -> audit.accept(session, companion));
        List<OutboxRecord> all = new ArrayList<>(signed);
        for (Submission companion : separate) {
            Submission dependent = companion.card().equals(card)
                    ? companion.requiring(signed.get(signed.size() - 1).change())
                    : companion;
            OutboxRecord next = signer.sign(session, site.apply(session, List.of(dependent), now), false)
                    .get(0);
            new AutoResubmissionTable(session).add(next.change(), companion.deadline());
            audit.accept(session, next);
            all.add(next);
        }
        return new SignedChanges(signed.subList(offset, signed.size()), all);
    }
}

package health.countersign.member.party;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.proposal.OrganizationLastActivityTable;
import health.countersign.store.proposal.OrganizationLastActivityTable.LastSeen;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Detects members that have stopped responding to this organization's proposals. An instance serves one request. */
public final class SilenceDetector {
    /** The time after which a member that has not responded to a proposal is silent. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_UNANSWERED = 1_000;

    private final Epoch epoch;
    private final SqlSession session;
    private final Instant now;
    private final Map<OrganizationId, Optional<Instant>> cache = new HashMap<>();

    public SilenceDetector(Epoch epoch, SqlSession session, Instant now) {
        this.epoch = epoch;
        this.session = session;
        this.now = now;
    }

    public boolean isSilent(OrganizationId member) {
        return silentSince(member).isPresent();
    }

    /**
     * Returns since when a member has been silent. Among the proposals that arrived after the member's last activity,
     * this is the arrival time of the first one that the member was expected to review. Retransmissions do
     * not move it.
     */
    public Optional<Instant> silentSince(OrganizationId member) {
        return cache.computeIfAbsent(member, this::find);
    }

    private Optional<Instant> find(OrganizationId member) {
        OrganizationLastActivityTable activity = new OrganizationLastActivityTable(session);
        Optional<LastSeen> lastSeen = activity.last(member);
        Instant from = lastSeen.map(LastSeen::at).or(() -> joinTime(member)).orElse(Instant.EPOCH);
        Instant until = now.minus(TIMEOUT);
        if (!from.isBefore(until)) {
            return Optional.empty();
        }
        ProposalTable proposals = new ProposalTable(session);
        return activity.after(lastSeen.map(LastSeen::ord).orElse(0L), from, until, MAX_UNANSWERED).stream()
                .filter(change -> proposals
                        .proposal(change)
                        .filter(found -> expectsResponse(found.header(), member))
                        .isPresent())
                .findFirst()
                .flatMap(proposals::firstAppendTime)
                .map(first -> first.isAfter(from) ? first : from);
    }

    /** Returns the time at which an amendment has added a member, or empty for a founder. */
    private Optional<Instant> joinTime(OrganizationId member) {
        long joined = epoch.all().stream()
                .filter(each -> each.members().contains(member))
                .findFirst()
                .orElseThrow()
                .version();
        return new EpochTable(session)
                .entered(0).stream()
                        .filter(entry -> joined > 1 && entry.version() == joined)
                        .map(EpochTable.EpochEntry::applied)
                        .findFirst();
    }

    /** An erasure expects no prompt response, because a person reviews it. */
    private boolean expectsResponse(Header header, OrganizationId member) {
        return header.erasure().isEmpty()
                && epoch.canApprove(header)
                && epoch.resolve(header).organizations().contains(member);
    }
}

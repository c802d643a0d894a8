package health.countersign.claims.authorization;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.billing.RequestEvidenceCheck;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.VersionHistoryReader;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the evidence that was signed in one atomic group with a prior authorization request. */
public record RequestEvidenceFinder(SqlSession session) {
    private static final String CLAIM = "Claim";

    /** Returns the evidence of a committed request, if this organization has it and the caller may read it. */
    public static Optional<RequestEvidence> findReadable(ResourceAccessPolicy access, CurrentResourceVersion claim) {
        return new RequestEvidenceFinder(access.session())
                .find(claim.card(), claim.id())
                .filter(evidence -> access.allows(claim) && access.isVisible(evidence.entry()));
    }

    /**
     * Returns the evidence of a committed or undecided request, if this organization has it. Does not check any caller.
     *
     * @param claimId the id of the request's Claim on its card
     */
    public Optional<RequestEvidence> find(CardId card, String claimId) {
        String name = EvidenceEntryCodec.nameFor(claimId);
        return versionsOf(card, claimId)
                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                .flatMap(request -> RequestEvidenceCheck.findEvidenceHeader(session, request).stream())
                .flatMap(header -> new EntryTable(session)
                        .at(ChangeId.of(header), 0).stream()
                                .filter(entry -> entry.name().equals(name))
                                .map(entry -> new AuthoredEntry(
                                        card, entry.type(), entry.id(), header.author(), entry.body())))
                .findFirst()
                .map(RequestEvidence::new);
    }

    /** A request that became confidential later has its evidence in the group of an earlier version. */
    private Stream<ChangeId> versionsOf(CardId card, String claimId) {
        return new ResourceRepository(session)
                .onCard(card, Optional.of(CLAIM), claimId)
                .map(claim -> new VersionHistoryReader(session)
                        .upTo(claim).stream().map(version -> version.content().change()))
                .orElseGet(() -> new EntryTable(session)
                        .liveVersions(card, claimId, true).stream()
                                .map(live -> live.version().change()));
    }
}

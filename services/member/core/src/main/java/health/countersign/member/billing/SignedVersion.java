package health.countersign.member.billing;

import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.ChangeKeyFinder;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.EntryOrigin;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.VersionHistoryReader;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ReviewResponseTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The earliest version of a billing entry that this organization has, with its signers. A later confidential version
 * is not reviewed again, so it confirms nothing.
 *
 * @param isOriginal whether this version created the entry
 * @param hasCheckedTime whether reviewers checked its stated time, which needs the feature {@code authorization}
 */
public record SignedVersion(
        VersionHistoryReader.FirstVersion version,
        String author,
        List<Approval> approvals,
        boolean isOriginal,
        boolean hasCheckedTime) {
    public SignedVersion {
        approvals = List.copyOf(approvals);
    }

    /** Reads the first version of an entry that is committed or undecided. The card must have such a version. */
    public static SignedVersion load(LocalMember self, SqlSession session, CardId card, String type, String id) {
        VersionHistoryReader.FirstVersion first =
                new VersionHistoryReader(session).first(card, type, id).orElseThrow();
        Header header =
                RestrictedEntryAccess.findHeader(session, first.change()).orElseThrow();
        boolean isOriginal = creates(self, session, header, type + "/" + id);
        boolean hadFeature = self.epoch()
                .at(header.consortium())
                .filter(epoch -> epoch.allows(ProtocolFeature.AUTHORIZATION))
                .isPresent();
        return new SignedVersion(
                first,
                header.author().value(),
                readApprovals(self, session, first.change(), header),
                isOriginal,
                isOriginal && hadFeature);
    }

    /** Reads the approvals on the ledger, and the valid ones that the ledger does not have. */
    private static List<Approval> readApprovals(LocalMember self, SqlSession session, ChangeId id, Header header) {
        Map<String, Approval> approvals = new TreeMap<>();
        new CommittedChangeTable(session)
                .find(id).stream()
                        .flatMap(change -> change.evidence().approvals().stream())
                        .forEach(approval ->
                                approvals.put(approval.organization().value(), approval));
        for (ReviewResponse response : new ReviewResponseTable(session).of(id)) {
            if (response instanceof Approval approval
                    && !approvals.containsKey(approval.organization().value())
                    && self.epochs().anyMatch(check -> check.isValidResponse(approval, header))) {
                approvals.put(approval.organization().value(), approval);
            }
        }
        return List.copyOf(approvals.values());
    }

    private static boolean creates(LocalMember self, SqlSession session, Header header, String name) {
        Optional<TouchKey> key = new ChangeKeyFinder(self, session)
                .index(header.card(), header.section())
                .map(index -> TouchKey.of(index.array(), name));
        return header.touches().stream()
                .noneMatch(touch ->
                        key.equals(Optional.of(touch.key())) && touch.base().isPresent());
    }

    /**
     * Returns the author, the arrival and the members that confirmed the stated time. A remark on any entry of the
     * change withholds the confirmation, because a review reports only the first few entries with a defect.
     */
    public EntryOrigin origin() {
        return new EntryOrigin(
                author,
                version.arrival(),
                approvals.stream()
                        .filter(approval -> hasCheckedTime && approval.basis() == ReviewScope.CONTENT)
                        .filter(approval -> approval.remarks().stream()
                                .map(ReviewFinding::code)
                                .noneMatch(AuthorizationEntry.TIME_UNCONFIRMED::equals))
                        .map(approval -> approval.organization().value())
                        .collect(Collectors.toSet()));
    }

    /** Returns the codes of the remarks on this entry, and on its change as a whole. */
    public Stream<String> remarks() {
        return approvals.stream().flatMap(this::remarksOf).distinct();
    }

    private Stream<String> remarksOf(Approval approval) {
        String own = "/entries/" + version.position().entry() + "/";
        return approval.remarks().stream()
                .filter(remark -> !remark.pointer().startsWith("/entries/") || (remark.pointer() + "/").startsWith(own))
                .map(ReviewFinding::code);
    }
}

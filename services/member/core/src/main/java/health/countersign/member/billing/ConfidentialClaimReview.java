package health.countersign.member.billing;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.RestrictedAudience;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of a decrypted billing or insurance change that concern its confidentiality. */
public record ConfidentialClaimReview(SqlSession session, Header header, ContentDecryptionResult.Opened opened) {

    /** Returns whether the header's level covers the labels of the entries and the levels of the cited changes. */
    public boolean hasSufficientLevel() {
        if (!Confidentiality.NORMAL.appliesTo(header.section())) {
            return true;
        }
        Confidentiality level = header.audience().map(RestrictedAudience::level).orElse(Confidentiality.NORMAL);
        Set<ChangeId> restricted = new RestrictedChangeTable(session).of(header.card());
        Stream<Confidentiality> cited = opened.content().citations().stream()
                .map(Citation::change)
                .filter(restricted::contains)
                .distinct()
                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).flatMap(Header::audience).stream())
                .map(RestrictedAudience::level);
        Stream<Confidentiality> labels = opened.resources().stream()
                .filter(ConfidentialCare::canCover)
                .flatMap(resource -> SecurityLabels.of(resource).stream());
        return Stream.concat(cited, labels).allMatch(level::includes);
    }

    /**
     * Returns whether the change makes committed entries confidential without altering them. The review rules have
     * accepted these entries before. Later events, such as the label on the billed visit, must not keep them public.
     */
    public boolean onlyRestricts(ProposedChange change) {
        return restrictsCommitted(session, header, opened.content().entries())
                && opened.resources().stream().allMatch(ConfidentialCare::canCover)
                && change.entries().stream()
                        .filter(_ -> header.relationship().isEmpty())
                        .flatMap(entry -> UniquenessKeyBuilder.of(entry, change).stream())
                        .collect(Collectors.toSet())
                        .equals(Set.copyOf(opened.content().facts()));
    }

    /** Returns whether a change is confidential, and each of its entries repeats the committed version. */
    public static boolean restrictsCommitted(SqlSession session, Header header, List<Content.Entry> entries) {
        EntryTable stored = new EntryTable(session);
        return header.isConfidentialClaim()
                && entries.stream()
                        .allMatch(entry -> stored.current(header.card(), Optional.of(entry.type()), entry.id())
                                .filter(current -> current.body().equals(entry.body()))
                                .isPresent());
    }
}

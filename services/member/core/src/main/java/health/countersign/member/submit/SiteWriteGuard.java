package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.member.billing.ContinuedEntryFinder;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks a site's writes, which reviewers see only as its host's. The session must not be limited to a site. */
record SiteWriteGuard(SqlSession session, SiteId site, Instant now) {
    void require(List<Submission> group) {
        Set<CardId> opened = new HashSet<>();
        for (Submission submission : group) {
            CardId card = submission.card();

            if (submission.opens().isPresent()
                    && new CardTable(session).expectedParties(card).isEmpty()) {
                opened.add(card);
            }
            if (card.isDirectory()) {
                requireOwnProviders(submission);
            } else if (!opened.contains(card)) {
                requireWritable(submission);
            }
        }
    }

    private void requireOwnProviders(Submission submission) {
        if (foreignVersions(submission).findAny().isPresent()) {
            throw Problems.forbidden("The host or another of its sites has written a provider with this id."
                    + " Send yours with POST, and refer to it by the id in the response.");
        }
    }

    private void requireWritable(Submission submission) {
        CardId card = submission.card();
        if (new SiteCardTable(session).find(site, card).isEmpty()) {
            throw Problems.notFound();
        }
        // Like a former party, a site still records the money for its earlier claims.
        if (!submission.entries().stream().map(Content.Entry::type).allMatch(ContinuedEntryFinder::isPayment)) {
            requireUnlocked(card);
        }
        if (submission.section().holdsClaims()
                && foreignVersions(submission).findAny().isPresent()) {
            throw Problems.forbidden("An entry has the type and id of an entry of another provider or payer. To add a"
                    + " new entry, use a different id.");
        }
        boolean isLabeled = submission.section() == Section.MEDICAL
                && SecurityLabels.of(submission.resources()).isPresent();
        if (foreignVersions(submission)
                .anyMatch(header -> isLabeled || header.audience().isPresent())) {
            throw SubmissionRestrictionGuard.foreignEntry();
        }
    }

    private void requireUnlocked(CardId card) {
        new LockedCardFinder(session, site.host(), now).ofSite(site, card).ifPresent(cause -> {
            throw SubmissionRestrictionGuard.violated(
                    cause == LockedCardFinder.Cause.EXCLUDED
                            ? "The patient has excluded this site. She can end the exclusion at another provider."
                            : "This site has been removed from the card. Register the patient again.");
        });
    }

    /** Returns the headers of the current and pending versions of a submission's entries that others own. */
    private Stream<Header> foreignVersions(Submission submission) {
        Set<String> names = submission.names();
        List<String> ids =
                submission.entries().stream().map(Content.Entry::id).distinct().toList();
        return new EntryTable(session)
                .liveVersions(submission.card(), ids, true).stream()
                        .map(EntryTable.LiveVersion::version)
                        .filter(version -> names.contains(version.name()))
                        .flatMap(version -> RestrictedEntryAccess.findHeader(session, version.change())
                                .filter(header -> !SiteTag.ownerOf(header, version.body())
                                        .site()
                                        .equals(Optional.of(site)))
                                .stream());
    }
}

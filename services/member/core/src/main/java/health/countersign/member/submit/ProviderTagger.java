package health.countersign.member.submit;

import health.countersign.domain.OrganizationId;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.member.submit.RelationshipSelector.Selection;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tags the entries that an office, a payer or a host writes for a site's claim. A change is hashed before its provider
 * is selected, which can depend on the earlier changes of its group. A change without the right tag is therefore
 * tagged and signed again.
 */
record ProviderTagger(SqlSession session) {
    /** Aborts the signing of a group. */
    private static final class TagException extends RuntimeException {
        private final transient List<Content.Entry> before;
        private final transient Submission tagged;

        TagException(List<Content.Entry> before, Submission tagged) {
            super("the change must be signed again with the tag of its provider", null, false, false);
            this.before = before;
            this.tagged = tagged;
        }
    }

    /** Signs a group with a function that calls {@link #require} for each change, before it stores that change. */
    List<OutboxRecord> sign(List<Submission> group, Function<List<Submission>, List<OutboxRecord>> signer) {
        boolean mayUndo =
                group.stream().skip(1).anyMatch(change -> change.section().holdsClaims());
        try {
            return mayUndo ? session.inSavepoint(() -> signer.apply(group)) : signer.apply(group);
        } catch (TagException retry) {
            return sign(
                    group.stream()
                            .map(change -> change.entries().equals(retry.before) ? retry.tagged : change)
                            .toList(),
                    signer);
        }
    }

    /** Returns only if the entries name the selected site, or name none if the provider is a member. */
    void require(Submission submission, Selection selection) {
        OrganizationId provider = selection.relationship().provider();
        if (submission.resources().stream()
                .allMatch(resource ->
                        SiteTag.providerOf(provider, resource).site().equals(selection.site()))) {
            return;
        }
        Optional<Site> site = selection.site().map(id -> new Site(id, new SiteDirectory(session).nameOf(id)));
        throw new TagException(
                submission.entries(),
                submission.withEntries(submission.entries().stream()
                        .map(entry -> new Content.Entry(
                                entry.type(), entry.id(), SiteTag.replaceProvider(entry.body(), site)))
                        .toList()));
    }
}

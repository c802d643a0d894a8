package health.countersign.member.billing;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that only a Coverage's payor confirms or changes it, and that other insurers write only their own drafts.
 * {@link LimitedWriterCheck} limits providers to their own drafts.
 */
public final class CoverageOwnershipCheck {
    private final Epoch epoch;
    private final Header reviewed;
    private final StoredEntryHistory history;
    private final RelationshipResolver resolver;

    public CoverageOwnershipCheck(Epoch epoch, SqlSession session, Header reviewed) {
        this.epoch = epoch;
        this.reviewed = reviewed;
        this.history = new StoredEntryHistory(session, reviewed);
        this.resolver = new RelationshipResolver(epoch, session);
    }

    /** Returns whether the author may write one of the change's entries. */
    public boolean allows(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        OrganizationId author = reviewed.author();
        if (!entry.type().equals("Coverage") || !writesSection(author)) {
            return true;
        }
        return (LimitedWriterCheck.isUnconfirmed(entry.resource())
                        || payorOf(entry, author).stream().allMatch(author::equals))
                && change.replacedVersion(entry, card).stream().allMatch(this::mayChange);
    }

    private boolean mayChange(CardEntry stored) {
        OrganizationId author = reviewed.author();
        OrganizationId last = history.headerOf(stored).author();
        if (last.equals(author) && LimitedWriterCheck.isUnconfirmed(stored.resource())) {
            return true;
        }
        return payorOf(stored, last).map(author::equals).orElseGet(() -> {
            OrganizationId first =
                    history.header(history.firstVersion(stored).change()).author();
            List<OrganizationId> insurers =
                    Stream.of(first, last).filter(this::writesSection).toList();
            return insurers.isEmpty() ? mayTakeOver(stored) : insurers.contains(author);
        });
    }

    /** A presented card whose payor matches no member can belong to a competitor, or to a payer outside. */
    private boolean mayTakeOver(CardEntry draft) {
        return !draft.resource().has("payor")
                || epoch.members().stream().filter(this::writesSection).count() == 1;
    }

    private Optional<OrganizationId> payorOf(CardEntry coverage, OrganizationId writer) {
        return resolver.payorOf(reviewed.card(), coverage.resource(), SiteTag.authorOf(writer, coverage.resource()));
    }

    private boolean writesSection(OrganizationId member) {
        return epoch.document().writes(member, Section.INSURANCE);
    }
}

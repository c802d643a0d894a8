package health.countersign.fhirapi.search;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.link.IdentityWarning;
import health.countersign.store.entry.PendingEntryFinder.PendingEntry;
import health.countersign.store.ledger.MissingContentTable.MissingContent;
import health.countersign.store.ledger.PartialCardTable.Cause;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the reasons why a response may be incomplete and converts them to warnings for the client. */
final class SearchWarningCollector {
    private static final int MAX_LISTED_IDS = 10;

    private final Map<ContentState, Set<ChangeId>> unreadable = new EnumMap<>(ContentState.class);
    private final Set<ChangeId> undecided = new LinkedHashSet<>();
    private final Set<Section> closed = EnumSet.noneOf(Section.class);
    private final Set<Section> erased = EnumSet.noneOf(Section.class);
    private final Set<Cause> partial = EnumSet.noneOf(Cause.class);
    private final Set<IdentityWarning> identity = EnumSet.noneOf(IdentityWarning.class);
    private final Set<PrivacyNotice> notices = EnumSet.noneOf(PrivacyNotice.class);
    private final ResourceAccessPolicy access;

    /** Creates a collector that leaves out the warnings about changes that the policy hides from the caller. */
    SearchWarningCollector(ResourceAccessPolicy access) {
        this.access = access;
    }

    void addNotice(PrivacyNotice notice) {
        notices.add(notice);
    }

    void addIdentityWarnings(Set<IdentityWarning> warnings) {
        identity.addAll(warnings);
    }

    void addErased(Section section) {
        erased.add(section);
    }

    void addPartial(Cause cause) {
        partial.add(cause);
    }

    void addUnreadable(Stream<MissingContent> contents) {
        contents.filter(access::reports)
                .forEach(missing -> unreadable
                        .computeIfAbsent(missing.reason(), cause -> new LinkedHashSet<>())
                        .add(missing.change()));
    }

    void addUndecided(Stream<PendingEntry> changes) {
        changes.filter(pending -> !undecided.contains(pending.change()) && isVisible(pending))
                .map(PendingEntry::change)
                .forEach(undecided::add);
    }

    private boolean isVisible(PendingEntry pending) {
        return pending.entry()
                .map(access::allows)
                .orElseGet(() -> new ProposalTable(access.session())
                        .find(pending.change())
                        .filter(proposal -> access.conceals(proposal.header()))
                        .isEmpty());
    }

    /** Records that the response omits a section, because this organization is not allowed to read it. */
    void addClosed(Section section) {
        closed.add(section);
    }

    List<SearchWarning> toWarnings(OrganizationDataVisibility visibility) {
        List<SearchWarning> warnings = new ArrayList<>();
        unreadable.forEach((cause, changes) -> warnings.add(new SearchWarning(
                "incomplete",
                "content-" + cause.wire(),
                ("Some committed entries are missing, because the content of these changes cannot be read"
                                + " (state: %s): %s.")
                        .formatted(cause.wire(), formatIds(changes)))));
        if (!undecided.isEmpty()) {
            warnings.add(new SearchWarning(
                    "incomplete",
                    SearchWarning.UNDECIDED,
                    "The response may be incomplete, because these changes have not been committed yet: "
                            + formatIds(undecided) + "."));
        }
        if (!closed.isEmpty()) {
            warnings.add(new SearchWarning(
                    "suppressed",
                    "section-closed",
                    "This organization does not have read access to these sections: "
                            + closed.stream().map(Section::wire).collect(Collectors.joining(", ")) + "."));
        }
        if (!erased.isEmpty()) {
            warnings.add(SearchWarning.erased(erased));
        }
        if (visibility.left()) {
            partial.add(Cause.NO_LONGER_PARTY);
        }
        partial.forEach(cause -> warnings.add(SearchWarning.partial(cause)));
        notices.forEach(notice -> warnings.add(SearchWarning.of(notice)));
        identity.forEach(warning -> warnings.add(new SearchWarning("incomplete", warning.code(), warning.message())));
        if (visibility.behind()) {
            warnings.add(SearchWarning.behind());
        }
        return warnings;
    }

    private static String formatIds(Collection<ChangeId> changes) {
        String first = changes.stream().limit(MAX_LISTED_IDS).map(ChangeId::hex).collect(Collectors.joining(", "));
        return changes.size() > MAX_LISTED_IDS ? first + " and more" : first;
    }
}

package health.countersign.member.billing;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.rules.ReviewVerdict;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reviews a change to the card of a check. The change's file is verified against its entry when the file arrives, so
 * this review needs only the entries.
 */
public record CheckReview(Epoch epoch, SqlSession session, Header header) {
    /**
     * Returns the verdict on the change's content.
     *
     * @param bases the version that the change replaces, by the name of each item that it modifies
     */
    public ReviewVerdict review(Content content, Map<String, Optional<ChangeId>> bases) {
        return new ReviewVerdict(
                isValid(content, bases) ? List.of() : List.of(MandatoryRefusalReason.CHECK_INVALID.finding()),
                List.of());
    }

    private boolean isValid(Content content, Map<String, Optional<ChangeId>> bases) {
        Content.Entry entry = content.entries().get(0);
        Optional<Integer> position = CheckCardEntries.position(header.card(), entry.name());
        Optional<ChangeId> base = bases.get(entry.name());
        Optional<Bytes> before =
                base.flatMap(change -> new EntryTable(session).at(change, 0)).map(EntryVersion::body);
        if (content.names().count() != 1 || position.isEmpty() || base.isPresent() != before.isPresent()) {
            return false;
        }
        try {
            return position.get() == 0
                    ? isValidCheck(CheckEntry.parse(entry.body()), before.map(CheckEntry::parse))
                    : isValidAssignment(
                            position.get(), AssignmentEntry.parse(entry.body()), before.map(AssignmentEntry::parse));
        } catch (MalformedException malformed) {
            return false;
        }
    }

    private boolean isValidCheck(CheckEntry check, Optional<CheckEntry> before) {
        return before.map(check::onlyErases)
                .orElseGet(() -> header.opensCard()
                        && check.card().equals(header.card())
                        && check.parties().payer().equals(header.author())
                        && epoch.members(check.parties().all()).equals(epoch.members(header.parties())));
    }

    private boolean isValidAssignment(int line, AssignmentEntry assignment, Optional<AssignmentEntry> before) {
        return !header.opensCard()
                && assignment.assigns()
                        != before.filter(AssignmentEntry::assigns).isPresent()
                && check().filter(check -> check.parties().isPayeeSide(header.author())
                                && line <= check.lineCount()
                                && !check.erased().contains(line))
                        .isPresent();
    }

    /** The author can have seen the commit of the check before this organization has. */
    private Optional<CheckEntry> check() {
        String id = CheckCardEntries.id(header.card(), 0);
        return CheckEntry.current(session, header.card())
                .or(() -> header.requires().stream()
                        .flatMap(change -> new EntryTable(session).at(change, 0).stream())
                        .filter(entry -> entry.id().equals(id))
                        .findFirst()
                        .map(entry -> CheckEntry.parse(entry.body())));
    }
}

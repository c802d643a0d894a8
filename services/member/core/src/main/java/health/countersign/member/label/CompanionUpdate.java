package health.countersign.member.label;

import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Section;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An update of a stored entry that reveals a labeled fact. It is applied to the entry's latest version when the change
 * is signed, so that concurrent requests that label results of one message do not conflict over its original.
 */
public final class CompanionUpdate {

    /** A change must fit in one Kafka record. */
    private static final int MAX_CHANGE_BYTES = 400_000;

    private static final String REASON = "follows the label of a related entry";

    private final CardId card;
    private final String type;
    private final String id;
    private final EntryEdit edit;

    CompanionUpdate(EntryNode node) {
        this.card = node.card;
        this.type = node.type;
        this.id = node.id;
        this.edit = node.edit;
    }

    /** The properties that all entries of a change share. */
    private record ChangeKey(CardId card, Section section, Confidentiality level) {}

    /**
     * Returns the changes for the companions of some entries, except the updates that another request has made.
     *
     * @param deadline the time that the other organizations have to review each change
     */
    public static List<Submission> submissions(SqlSession session, List<LabelEffect> effects, Duration deadline) {
        Map<ChangeKey, List<Content.Entry>> entries = new LinkedHashMap<>();
        Set<CompanionUpdate> updates = new LinkedHashSet<>();
        effects.forEach(effect -> updates.addAll(effect.companions()));
        for (CompanionUpdate update : updates) {
            update.nextVersion(session).ifPresent(entry -> {
                Section section = ResourceSectionTable.r4().sectionOf(entry.type());
                ChangeKey key = new ChangeKey(update.card, section, EntryGraph.levelOf(entry.resource()));
                entries.computeIfAbsent(key, any -> new ArrayList<>()).add(entry);
            });
        }
        List<Submission> submissions = new ArrayList<>();
        entries.forEach((key, all) -> split(all).forEach(part -> submissions.add(submission(key, part, deadline))));
        return submissions;
    }

    /** Returns the latest version of an entry, committed or pending. */
    static Optional<EntryVersion> latest(SqlSession session, CardId card, String type, String id) {
        return new EntryTable(session)
                .liveVersions(card, id, true).stream()
                        .filter(live -> live.version().type().equals(type))
                        .sorted(Comparator.comparing(EntryTable.LiveVersion::proposed))
                        .map(EntryTable.LiveVersion::version)
                        .reduce((earlier, later) -> later);
    }

    private Optional<Content.Entry> nextVersion(SqlSession session) {
        return latest(session, card, type, id).flatMap(version -> {
            Content.Entry edited = edit.apply(new Content.Entry(type, id, version.body()));
            // An entry can have a label and still be shared, if it was written before labels were enforced.
            boolean isUnenforced = edit.addsLabel()
                    && new RestrictedChangeTable(session).key(version.change()).isEmpty();
            return isUnenforced || !edited.body().equals(version.body()) ? Optional.of(edited) : Optional.empty();
        });
    }

    private static List<List<Content.Entry>> split(List<Content.Entry> entries) {
        List<List<Content.Entry>> parts = new ArrayList<>();
        long bytes = 0;
        for (Content.Entry entry : entries) {
            bytes += entry.body().length();
            if (parts.isEmpty()
                    || parts.get(parts.size() - 1).size() == Content.MAX_ENTRIES
                    || bytes > MAX_CHANGE_BYTES) {
                parts.add(new ArrayList<>());
                bytes = entry.body().length();
            }
            parts.get(parts.size() - 1).add(entry);
        }
        return parts;
    }

    private static Submission submission(ChangeKey key, List<Content.Entry> entries, Duration deadline) {
        return new Submission(
                key.card(),
                Optional.empty(),
                key.section(),
                REASON,
                entries,
                entries.stream().map(Content.Entry::resource).toList(),
                Set.of(),
                BilledCare.NONE,
                Map.of(),
                Set.of(),
                deadline,
                Optional.empty());
    }
}

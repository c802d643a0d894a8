package health.countersign.store.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EntryTable.EntryKey;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the stored checks up to date when the entries of a committed change become available. */
public record CheckCommitHandler(SqlSession session) {
    private static final String RESPONSE = "ClaimResponse";

    /** A line can start to count twice when its posting arrives, or when a Patient removes a link between cards. */
    private static final Set<String> RECOUNTING_TYPES = Set.of("PaymentReconciliation", "Patient");

    /** Deletes the files of superseded entries of a check, and schedules the new versions for indexing. */
    public void onCheckEntries(CardId card, List<EntryKey> entries) {
        for (EntryKey entry : entries) {
            new AttachmentTable(session).releaseSuperseded(card, entry.id());
            CheckCardEntries.position(card, entry.name())
                    .ifPresent(position -> new CheckTaskQueue(session).schedule(card, position, TaskKind.INDEX));
        }
    }

    /** Matches the lines whose responses have arrived on a patient's card, and has affected assignments checked. */
    public void onPatientEntries(Header header, List<EntryKey> entries) {
        CheckLineTable lines = new CheckLineTable(session);
        entries.stream()
                .filter(entry -> entry.type().equals(RESPONSE))
                .flatMap(entry -> lines.withKey(CheckKeys.response(entry.id())).stream())
                .filter(line -> line.matchedCard().isEmpty() && line.check().isCheckOf(header.author()))
                .forEach(line -> {
                    lines.update(line.matchedTo(header.card()));
                    if (line.assignment().isPresent()) {
                        new CheckTaskQueue(session).schedule(line.check(), line.position(), TaskKind.POST);
                    }
                });
        if (entries.stream().map(EntryKey::type).anyMatch(RECOUNTING_TYPES::contains)) {
            lines.assignedAndMatched(header.card())
                    .forEach(
                            line -> new CheckTaskQueue(session).schedule(line.check(), line.position(), TaskKind.POST));
        }
    }

    /** Returns a line of a new check. The line is matched if this organization has the payer's response for it. */
    public StoredLine match(CardId check, CheckLine line) {
        ResourceRepository resources = new ResourceRepository(session);
        StoredLine stored = StoredLine.of(check, line);
        return Optional.ofNullable(line.details().get("response"))
                .flatMap(id -> resources.find(RESPONSE, id.asText()))
                .filter(response -> check.isCheckOf(resources.content(response).author()))
                .map(response -> stored.matchedTo(response.card()))
                .orElse(stored);
    }
}

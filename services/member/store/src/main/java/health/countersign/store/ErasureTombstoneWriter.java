package health.countersign.store;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.operations.WallClock;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.ErasureTable.PendingReceipt;
import health.countersign.store.audit.AuditLogRedactor;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.GroupTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ImportGapTable;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.erased.ErasedCopyTable.ErasedCopy;
import health.countersign.store.erased.ErasedDataRegistry;
import health.countersign.store.erased.ErasedPatientQueryRedactor;
import health.countersign.store.erased.ErasureHistoryTable;
import health.countersign.store.erased.RelatedIdentifierCollector;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes tombstones and redacts the audit log when data is erased. A tombstone is a hash that blocks a later import of
 * the erased data. Both steps read the data that is being erased, so they must run before that data is deleted.
 */
record ErasureTombstoneWriter(SqlSession session) {
    private static final String PATIENT = "Patient";
    private static final Set<Section> ALL_SECTIONS = Set.of(Section.values());

    /**
     * The values that identify the patient of erased content.
     *
     * @param patients all versions of the card's Patients
     * @param identifiers the identifiers in the erased resources
     */
    record Identity(List<JsonNode> patients, RelatedIdentifierCollector identifiers) {}

    /**
     * Writes the tombstones (hashes that block a later import) for an erasure, redacts the audit log, and records the
     * erasure for the gateways.
     *
     * @param covered the changes whose content is about to be deleted
     */
    Identity record(Proposal erasure, CoveredChanges covered) {
        CardId card = erasure.header().card();
        boolean wholeCard = erasure.header().erasure().orElseThrow().wholeCard();
        ErasedDataRegistry tombstones = ErasedDataRegistry.openOrCreate(session);
        Identity identity = addTombstones(tombstones, card, covered);
        new ImportGapTable(session).erase(erasure);
        boolean held = covered.stream().anyMatch(change -> new EntryTable(session).contains(change.change()));
        boolean isNew =
                held && addToHistory(card, erasure.id(), erasure.header().erases());
        // Redact the audit log only the first time that this data is erased. Rebuilding the read model replays the
        // erasure. The replay must not redact entries that were written after the patient registered again.
        if (wholeCard && !tombstones.isWholeCard(card)) {
            redact(card, erasure.id(), identity);
            tombstones.addWholeCard(card);
        } else if (!wholeCard && isNew && !identity.identifiers().all().isEmpty()) {
            ErasedPatientQueryRedactor redactor =
                    ErasedPatientQueryRedactor.ofSection(identity.identifiers().all());
            new AuditLogRedactor(session).redactAll(erasure.id(), redactor::redact);
        }
        return identity;
    }

    /**
     * Writes the tombstones and redacts the audit log when this organization erases its own copy of a card.
     *
     * @param lastChange the card's last committed change, which identifies the erasure in the redaction notices
     * @param covered the changes whose content is about to be deleted
     */
    Identity recordOwnCopy(ErasedCopy erasure, ChangeId lastChange, CoveredChanges covered) {
        CardId card = erasure.card();
        Identity identity = addTombstones(ErasedDataRegistry.openOrCreate(session), card, covered);
        redact(card, lastChange, identity);
        addToHistory(erasure, WallClock.system().millis());
        return identity;
    }

    /**
     * Dates an agreed erasure by its last approval in Kafka. Unlike the local time, that time is the same if the
     * service applies the erasure late, or again during a rebuild. The local time is used if the ledger was faster
     * than Kafka.
     */
    private boolean addToHistory(CardId card, ChangeId erasure, Set<Section> sections) {
        Map<String, Long> signed = new HashMap<>(session.map(
                "SELECT organization, appended FROM answers WHERE change_id = ? AND appended > 0",
                row -> row.getString(1),
                row -> row.getLong(2),
                erasure.hex()));
        new ProposalTable(session)
                .summary(erasure)
                .ifPresent(proposal -> proposal.appended()
                        .ifPresent(time -> signed.putIfAbsent(proposal.author().value(), time.toEpochMilli())));
        CommittedChangeTable changes = new CommittedChangeTable(session);
        long at = changes.find(erasure)
                .filter(change -> signed.isEmpty()
                        || !change.evidence().approvals().stream()
                                .allMatch(approval -> signed.containsKey(
                                        approval.organization().value())))
                .flatMap(change -> changes.appliedAt(change.position().transaction()))
                .map(Instant::toEpochMilli)
                .orElseGet(() -> signed.values().stream().reduce(0L, Math::max));
        return new ErasureHistoryTable(session).add(card, erasure.hex(), sections, at);
    }

    private void addToHistory(ErasedCopy erasure, long at) {
        new ErasureHistoryTable(session).add(erasure.card(), "own copy " + erasure.seq(), ALL_SECTIONS, at);
    }

    /** Returns the values that identify the patient of content whose tombstones are already stored. */
    Identity identify(CardId card, CoveredChanges covered) {
        EntryTable entries = new EntryTable(session);
        RelatedIdentifierCollector identifiers = new RelatedIdentifierCollector();
        covered.stream().flatMap(change -> parse(entries.of(change.change()))).forEach(identifiers::add);
        return new Identity(parse(entries.current(card, PATIENT)).toList(), identifiers);
    }

    private Identity addTombstones(ErasedDataRegistry tombstones, CardId card, CoveredChanges covered) {
        EntryTable entries = new EntryTable(session);
        List<JsonNode> patients =
                new ArrayList<>(parse(entries.current(card, PATIENT)).toList());
        RelatedIdentifierCollector identifiers = new RelatedIdentifierCollector();
        // Skip rejected changes: they may be about another patient, and were never part of the card.
        covered.stream()
                .filter(change -> change.state() != ProposalState.REJECTED)
                .flatMap(change -> parse(entries.of(change.change())))
                .forEach(resource -> {
                    identifiers.add(resource);
                    if (resource.path("resourceType").asText().equals(PATIENT)) {
                        patients.add(resource);
                    } else {
                        tombstones.addEntry(card, resource);
                    }
                });
        patients.forEach(patient -> tombstones.addPatient(card, patient));
        tombstones.addRelatedIdentifiers(card, patients, identifiers);
        new SiteCardTable(session).of(card).forEach(row -> tombstones.addSite(card, row.site()));
        return new Identity(patients, identifiers);
    }

    /**
     * Adds the erasures of release 0.4.0 and earlier to the history. The time at which an own copy was erased is
     * unknown, so the time of the card's last change stands in for it.
     */
    void completeHistory() {
        ErasureTable erasures = new ErasureTable(session);
        for (PendingReceipt erasure : Stream.concat(erasures.unscrubbed().stream(), erasures.completed().stream())
                .toList()) {
            new ProposalTable(session)
                    .proposal(erasure.change())
                    .ifPresent(proposal -> addToHistory(
                            erasure.card(), erasure.change(), proposal.header().erases()));
        }
        for (ErasedCopy erasure : new ErasedCopyTable(session).all()) {
            long lastChange = session.one(
                            "SELECT MAX(appended) FROM proposals WHERE card = ? AND content = 'erased'",
                            row -> row.getLong(1),
                            erasure.card().value())
                    .orElseThrow();
            addToHistory(erasure, lastChange);
        }
    }

    /**
     * Redacts the audit log entries of cards that an earlier Countersign release erased. That release did not redact
     * the log.
     *
     * <p>An erased patient may also be mentioned in the log entries of other cards. Those entries stay unchanged,
     * because finding them would require the patient's name and identifiers, which have been erased.
     */
    void catchUp() {
        session.map(
                        "SELECT card, change_id FROM erased_sections WHERE whole = 1 AND section = 'identity'",
                        row -> new CardId(row.getString(1)),
                        row -> new ChangeId(row.getString(2)))
                .forEach((card, erasure) -> {
                    ErasedDataRegistry tombstones = ErasedDataRegistry.openOrCreate(session);
                    if (!tombstones.isWholeCard(card)) {
                        redact(card, erasure, new Identity(List.of(), new RelatedIdentifierCollector()));
                        tombstones.addWholeCard(card);
                        session.update("UPDATE erasures SET scrubbed = 0 WHERE change_id = ?", erasure.hex());
                    }
                });
    }

    /** Removes a card's patient from the data outside the cards, such as Groups, exports and the audit log. */
    private void redact(CardId card, ChangeId erasure, Identity identity) {
        new GroupTable(session).removeCard(card);
        new ImportGapTable(session).removeCard(card);
        new RemoteMatchTable(session).removeCard(card);
        new ExportJobTable(session).removeCard(card);
        ErasedPatientQueryRedactor redactor = ErasedPatientQueryRedactor.ofCard(
                card, identity.patients(), identity.identifiers().all());
        if (identity.patients().isEmpty()) {
            new AuditLogRedactor(session).redactCard(card, erasure, redactor::redact);
        } else {
            new AuditLogRedactor(session).redactAll(erasure, redactor::redact);
        }
    }

    private static Stream<JsonNode> parse(List<EntryTable.EntryVersion> entries) {
        return entries.stream()
                .flatMap(entry -> FhirJsonCodec.tryRead(entry.body().array()).stream());
    }
}

package health.countersign.store;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.audit.AuditLogRedactor;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.GroupTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ImportGapTable;
import health.countersign.store.erased.ErasedDataRegistry;
import health.countersign.store.erased.ErasedPatientQueryRedactor;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.StoredProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes tombstones and redacts the audit log when data is erased. A tombstone is a hash that blocks a later import of
 * the erased data. Both steps read the data that is being erased, so they must run before that data is deleted.
 */
record ErasureTombstoneWriter(SqlSession session) {
    private static final String PATIENT = "Patient";

    /**
     * Writes the tombstones (hashes that block a later import) for an erasure. If the whole card is erased, also
     * redacts the audit log.
     *
     * @param covered the changes whose content is about to be deleted
     */
    void record(Proposal erasure, List<StoredProposal> covered) {
        CardId card = erasure.header().card();
        ErasedDataRegistry tombstones = ErasedDataRegistry.openOrCreate(session);
        List<JsonNode> patients = addTombstones(tombstones, card, covered);
        new ImportGapTable(session).erase(erasure);
        // Redact the audit log only the first time that this card is erased. Rebuilding the read model replays the
        // erasure. The replay must not redact entries that were written after the patient registered again.
        if (erasure.header().erasure().orElseThrow().wholeCard() && !tombstones.isWholeCard(card)) {
            redact(card, erasure.id(), patients);
            tombstones.addWholeCard(card);
        }
    }

    /**
     * Writes the tombstones and redacts the audit log when this organization erases its own copy of a card.
     *
     * @param lastChange the card's last committed change, which identifies the erasure in the redaction notices
     * @param covered the changes whose content is about to be deleted
     */
    void recordOwnCopy(CardId card, ChangeId lastChange, List<StoredProposal> covered) {
        redact(card, lastChange, addTombstones(ErasedDataRegistry.openOrCreate(session), card, covered));
    }

    /** Writes the tombstones of the changes, and returns all versions of the card's Patients. */
    private List<JsonNode> addTombstones(ErasedDataRegistry tombstones, CardId card, List<StoredProposal> covered) {
        EntryTable entries = new EntryTable(session);
        List<JsonNode> patients =
                new ArrayList<>(parse(entries.current(card, PATIENT)).toList());
        // Skip rejected changes: they may be about another patient, and were never part of the card.
        covered.stream()
                .filter(change -> change.state() != ProposalState.REJECTED)
                .flatMap(change -> parse(entries.of(change.change())))
                .forEach(resource -> {
                    if (resource.path("resourceType").asText().equals(PATIENT)) {
                        patients.add(resource);
                    } else {
                        tombstones.addEntry(card, resource);
                    }
                });
        patients.forEach(patient -> tombstones.addPatient(card, patient));
        return patients;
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
                        redact(card, erasure, List.of());
                        tombstones.addWholeCard(card);
                        session.update("UPDATE erasures SET scrubbed = 0 WHERE change_id = ?", erasure.hex());
                    }
                });
    }

    /** Removes a card's patient from the data outside the cards: Groups, import gaps, exports and the audit log. */
    private void redact(CardId card, ChangeId erasure, List<JsonNode> patients) {
        new GroupTable(session).removeCard(card);
        new ImportGapTable(session).removeCard(card);
        new ExportJobTable(session).removeCard(card);
        ErasedPatientQueryRedactor redactor = new ErasedPatientQueryRedactor(card, patients);
        if (patients.isEmpty()) {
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

package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.erased.ErasedDataRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rejects submissions that would restore an erased patient or entry. It is applied to every write request from a
 * client.
 */
public record ErasedDataCheck(SqlSession session) {
    private static final String PATIENT = "Patient";
    private static final String HOW_TO_DECLARE = " declare a new registration: add the query parameter"
            + " registration=new, use 'submit --new-registration', or send an HL7 v2 message with NEWREG in EVN-4.";

    /**
     * Checks that a submission does not add erased data to its card. Updates to the card's existing entries are always
     * accepted.
     *
     * @throws ProblemException 422 {@code patient-erased} or {@code entry-erased}; 410 if the card itself is erased
     */
    public void check(Submission submission, ErasedDataCheckMode registration) {
        if (registration == ErasedDataCheckMode.EXISTING) {
            ErasedDataRegistry.open(session)
                    .ifPresent(tombstones -> checkOnCard(submission.card(), submission.resources(), tombstones));
        }
    }

    /**
     * Checks a patient's resources before any of them is submitted. If the Patient is not stored, it is checked too,
     * and the resources are compared with the erased data of the same person.
     *
     * @throws ProblemException as {@link #check(Submission, ErasedDataCheckMode)} does
     */
    public void checkInAdvance(JsonNode patient, List<JsonNode> resources) {
        ErasedDataRegistry.open(session)
                .ifPresent(tombstones -> new ResourceRepository(session)
                        .find(PATIENT, patient.path("id").asText())
                        .ifPresentOrElse(
                                stored -> checkOnCard(stored.card(), resources, tombstones),
                                () -> checkWithoutCard(patient, resources, tombstones)));
    }

    private void checkWithoutCard(JsonNode patient, List<JsonNode> resources, ErasedDataRegistry tombstones) {
        if (isErasedPatient(patient, Set.of(), tombstones)) {
            throw patientErased();
        }
        Set<CardId> related = tombstones.cardsOfPerson(patient);
        for (JsonNode resource : resources) {
            if (tombstones.containsEntry(related, resource)) {
                throw entryErased(resource.path("resourceType").asText() + "/"
                        + resource.path("id").asText());
            }
        }
    }

    private void checkOnCard(CardId card, List<JsonNode> resources, ErasedDataRegistry tombstones) {
        ProposalEligibilityCheck.requireNotErased(session, card);
        Set<CardId> related = relatedErasures(card, tombstones);
        for (JsonNode resource : resources) {
            String type = resource.path("resourceType").asText();
            String id = resource.path("id").asText();
            boolean erased = type.equals(PATIENT)
                    ? isErasedPatient(resource, related, tombstones)
                    : tombstones.containsEntry(related, resource);
            if (erased && !new EntryTable(session).exists(card, type, id)) {
                throw type.equals(PATIENT) ? patientErased() : entryErased(type + "/" + id);
            }
        }
    }

    /**
     * Returns whether writing a Patient resource would restore data from a completely erased card. That is the case if
     * the erased card held the same resource, or described the same person. A match on the person alone is ignored if
     * the person has registered again and the resource is written to the new card. If this organization has erased only
     * its own copy of a card, that card also counts as erased.
     */
    private boolean isErasedPatient(JsonNode patient, Set<CardId> related, ErasedDataRegistry tombstones) {
        return Stream.concat(
                        tombstones.cardsWithPatient(patient).stream(),
                        tombstones.cardsOfPerson(patient).stream().filter(card -> !related.contains(card)))
                .anyMatch(card -> tombstones.isWholeCard(card) || new ErasedCopyTable(session).isErased(card));
    }

    /** Returns the cards of the same patient from which data has been erased. */
    private Set<CardId> relatedErasures(CardId card, ErasedDataRegistry tombstones) {
        Set<CardId> related = new HashSet<>();
        for (CardId linked : new LinkedCardFinder(session).of(card)) {
            if (!new ErasureTable(session).of(linked).isEmpty()) {
                related.add(linked);
            }
            patients(linked).forEach(patient -> related.addAll(tombstones.cardsOfPerson(patient)));
        }
        return related;
    }

    /**
     * Returns a card's committed Patients or, if there are none, its proposed Patients. The fallback is needed for FHIR
     * Bundles, which write to a new card while the change that creates the card is still pending.
     */
    private Stream<JsonNode> patients(CardId card) {
        EntryTable entries = new EntryTable(session);
        List<EntryTable.EntryVersion> committed = entries.current(card, PATIENT);
        return (committed.isEmpty() ? entries.proposed(card, PATIENT, true) : committed)
                .stream().flatMap(entry -> FhirJsonCodec.tryRead(entry.body().array()).stream());
    }

    private static ProblemException patientErased() {
        return new ProblemException(
                422,
                "patient-erased",
                "Patient was erased",
                "This patient's record was erased. Remove the patient from the sending system."
                        + " If the patient has returned, or this is a different person," + HOW_TO_DECLARE);
    }

    private static ProblemException entryErased(String entry) {
        return new ProblemException(
                422,
                "entry-erased",
                "Entry was erased",
                entry + " was erased from this patient's record. Remove it from the sending system."
                        + " If the data was collected again," + HOW_TO_DECLARE);
    }
}

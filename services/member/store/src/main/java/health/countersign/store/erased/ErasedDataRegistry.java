package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.SqlSession;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores keyed hashes (tombstones) of erased patients and entries, and recognizes that data if it is submitted again.
 * An instance is valid for one transaction.
 */
public final class ErasedDataRegistry {
    /**
     * The resource types that are not specific to a patient, such as practitioners, places and drugs. An erasure does
     * not block them from being imported again, because new entries may need them. It therefore stores no tombstones
     * (blocking hashes) for these types.
     */
    private static final Set<String> SHARED_TYPES = Set.of(
            "Practitioner",
            "PractitionerRole",
            "Organization",
            "Location",
            "HealthcareService",
            "Endpoint",
            "Medication",
            "Substance",
            "Questionnaire");

    private final ErasedDataFingerprintTable table;

    private ErasedDataRegistry(ErasedDataFingerprintTable table) {
        this.table = table;
    }

    /**
     * Opens the stored hashes of erased data for reading. Returns empty if this organization has never erased anything.
     */
    public static Optional<ErasedDataRegistry> open(SqlSession session) {
        return ErasedDataFingerprintTable.open(session).map(ErasedDataRegistry::new);
    }

    /** Opens the stored hashes of erased data for writing. Must be called inside a write transaction of the store. */
    public static ErasedDataRegistry openOrCreate(SqlSession session) {
        return new ErasedDataRegistry(ErasedDataFingerprintTable.openOrCreate(session));
    }

    /**
     * Stores hashes that identify the patient of an erased card. With them, the service can recognize the patient's
     * erased entries even if they are later submitted to a different card of the same patient.
     */
    public void addPatient(CardId card, JsonNode patient) {
        NormalizedPatientDemographics traits = new NormalizedPatientDemographics(patient);
        table.add(card, ErasedResourceFingerprints.ofPatientId(traits).stored());
        table.add(card, ErasedResourceFingerprints.ofPerson(traits).stored());
    }

    /**
     * Stores the hashes of an erased entry, so that it is recognized if it is submitted again. For a Patient, use
     * {@link #addPatient} instead.
     */
    public void addEntry(CardId card, JsonNode resource) {
        String id = resource.path("id").asText();
        if (resource.path("resourceType").asText().equals("ClaimResponse") && FhirReference.isUuid(id)) {
            table.add(card, List.of(SubjectFingerprints.ofResponse(id)));
        }
        if (describesPatient(resource)) {
            table.add(
                    card,
                    ErasedResourceFingerprints.ofEntry(resource).scopedTo(card).stored());
        }
    }

    /**
     * Stores the hashes by which a gateway's messages and the lines of checks are recognized without a record number.
     *
     * @param patients all versions of the card's Patients
     */
    public void addRelatedIdentifiers(CardId card, List<JsonNode> patients, RelatedIdentifierCollector identifiers) {
        table.add(card, SubjectFingerprints.stored(patients, identifiers.billing()));
        table.add(
                card,
                patients.stream()
                        .flatMap(SubjectFingerprints::joinedNames)
                        .distinct()
                        .map(SubjectFingerprints::ofName)
                        .toList());
    }

    /** Makes a card's tombstones apply to a site. The index of the sites' cards does not survive a rebuild. */
    public void addSite(CardId card, SiteId site) {
        table.add(card, List.of(ErasedResourceFingerprints.heldBy(site, card)));
    }

    /** Returns whether a normalized value identified a patient whose whole card has been erased. */
    boolean isErasedIdentifier(String value) {
        return table.cardsWith(List.of(SubjectFingerprints.ofValue(value))).stream()
                .anyMatch(this::isWholeCard);
    }

    /** Records that the whole card has been erased. */
    public void addWholeCard(CardId card) {
        table.add(card, List.of(ErasedResourceFingerprints.wholeCard(card)));
    }

    public boolean isWholeCard(CardId card) {
        return table.contains(ErasedResourceFingerprints.wholeCard(card));
    }

    /** Returns the cards from which this exact Patient resource was erased. */
    public Set<CardId> cardsWithPatient(JsonNode patient) {
        return table.cardsWith(ErasedResourceFingerprints.ofPatientId(new NormalizedPatientDemographics(patient))
                .probes());
    }

    /**
     * Returns this patient's cards that have been erased fully or partly. The patient is recognized by the Patient
     * resource's demographics or id.
     */
    public Set<CardId> cardsOfPerson(JsonNode patient) {
        Set<CardId> byTraits =
                table.cardsWith(ErasedResourceFingerprints.ofPerson(new NormalizedPatientDemographics(patient))
                        .probes());
        return Stream.concat(byTraits.stream(), cardsWithPatient(patient).stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether this entry was erased from one of these cards. */
    public boolean containsEntry(Collection<CardId> cards, JsonNode resource) {
        if (cards.isEmpty() || !describesPatient(resource)) {
            return false;
        }
        ErasedResourceFingerprints fingerprints = ErasedResourceFingerprints.ofEntry(resource);
        return cards.stream()
                .flatMap(card -> fingerprints.scopedTo(card).probes().stream())
                .anyMatch(table::contains);
    }

    static boolean describesPatient(JsonNode resource) {
        String type = resource.path("resourceType").asText("");
        boolean sharedDevice = type.equals("Device") && !resource.has("patient");
        return ResourceSectionTable.r4().supports(type) && !SHARED_TYPES.contains(type) && !sharedDevice;
    }
}

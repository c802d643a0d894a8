package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.IdentityDecision;
import health.countersign.fhir.identity.IdentityGrade;
import health.countersign.fhir.identity.IdentityReason;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhirapi.person.SubjectCardFinder;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.member.merge.ServerAssignedFieldRemover;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.entry.PendingEntryFinder;
import health.countersign.store.entry.PendingEntryFinder.PendingEntry;
import health.countersign.store.entry.ResourceKeyLookup;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the existing card of a Patient in a Bundle, if the match is certain. Cards that are still waiting for approval
 * are searched too, so that a Patient that is sent twice in quick succession gets only one card.
 */
public final class PatientCardFinder {
    private static final String PATIENT = "Patient";
    private static final int MAX_CARDS = 100;

    private final SqlSession session;
    private final ResourceRepository resources;
    private final PatientIndex index;
    private final EntryTable entries;
    private final OrganizationId self;

    public PatientCardFinder(SqlSession session, OrganizationId self) {
        this.session = session;
        this.resources = new ResourceRepository(session);
        this.index = new PatientIndex(session);
        this.entries = new EntryTable(session);
        this.self = self;
    }

    /** A Patient that is already on a card, with its id. */
    private record KnownPatient(String id, JsonNode tree) {}

    /**
     * Returns the existing card of a Patient, or empty for a new patient. The method first searches by the Patient's
     * resource id. If that finds nothing, it searches by business identifier, but only among Patients that are not
     * committed yet.
     *
     * @throws health.countersign.platform.http.ProblemException if the card cannot be determined yet
     */
    public Optional<CardId> card(Entry entry, JsonNode patient) {
        SourceResourceIdentity source = SourceResourceIdentity.of(entry);
        List<PatientIdOrIdentifierKey> ids = Stream.of(source.id(), source.alternativeId(self, 1), source.sent())
                .filter(id -> !id.isEmpty())
                .distinct()
                .map(PatientIdOrIdentifierKey::ofId)
                .toList();
        List<PatientIdOrIdentifierKey> identifiers = identifiers(patient).stream()
                .map(identifier -> PatientIdOrIdentifierKey.ofIdentifier(
                        identifier.substring(0, identifier.indexOf('|')),
                        identifier.substring(identifier.indexOf('|') + 1)))
                .toList();
        Optional<CardId> card = cards(ids, key -> index.cards(key, Optional.empty(), MAX_CARDS))
                .filter(candidate -> patients(candidate).anyMatch(known -> isSamePerson(source, patient, known)))
                .findFirst()
                .or(() -> findJoined(source, patient))
                .or(() -> cards(identifiers, key -> index.cards(key, Optional.empty(), MAX_CARDS))
                        .filter(candidate ->
                                resources.ofCard(candidate, PATIENT).isEmpty())
                        .filter(candidate -> patients(candidate)
                                .anyMatch(known -> PatientIdentityComparator.compare(known.tree(), patient)
                                        .isSameByIdentifier()))
                        .findFirst());
        if (card.isEmpty()) {
            requireDecided(
                    source,
                    patient,
                    Stream.concat(ids.stream(), identifiers.stream()).toList());
        }
        return card;
    }

    /** Finds the card of the Patient that an earlier import has joined under the same URL or UUID. */
    private Optional<CardId> findJoined(SourceResourceIdentity source, JsonNode patient) {
        return Stream.of(source)
                .filter(SourceResourceIdentity::isGlobal)
                .flatMap(global -> new ResourceKeyLookup(session).withAlias(PATIENT, global.address()).stream())
                .filter(stored ->
                        mayJoin(stored.card()) && PatientUpdatePolicy.isNextVersion(resources.tree(stored), patient))
                .map(CurrentResourceVersion::card)
                .findFirst();
    }

    private Stream<CardId> cards(
            List<PatientIdOrIdentifierKey> keys, Function<PatientIdOrIdentifierKey, List<CardId>> search) {
        return keys.stream()
                .flatMap(key -> search.apply(key).stream())
                .distinct()
                .filter(this::mayJoin);
    }

    private boolean mayJoin(CardId card) {
        return !resources.isReadOnly(card) && !new SiteCardTable(session).isHostedBy(self, card);
    }

    private static Set<String> identifiers(JsonNode patient) {
        return SubjectCardFinder.identifiers(patient.path("identifier"))
                .filter(identifier -> !identifier.startsWith("|") && !SubjectCardFinder.isPlaceholder(identifier))
                .collect(Collectors.toSet());
    }

    private Stream<KnownPatient> patients(CardId card) {
        return Stream.concat(
                resources.ofCard(card, PATIENT).stream()
                        .map(stored -> new KnownPatient(stored.id(), resources.tree(stored))),
                patients(entries.proposed(card, PATIENT, true)));
    }

    private static Stream<KnownPatient> patients(List<EntryVersion> entries) {
        return entries.stream()
                .filter(entry -> entry.type().equals(PATIENT))
                .map(entry -> new KnownPatient(entry.id(), FhirJsonCodec.read(entry.body())));
    }

    /**
     * Returns whether a received Patient is the same person as a Patient already on this server. A shared source URL or
     * UUID is sufficient, unless the demographics show a different person. A shared id from an imported file is weaker
     * evidence, so it counts only if the demographics also support the match.
     */
    private boolean isSamePerson(SourceResourceIdentity source, JsonNode patient, KnownPatient known) {
        JsonNode stored = known.tree();
        boolean named = List.of(source.id(), source.alternativeId(self, 1), source.sent())
                .contains(known.id());
        boolean byAddress = named
                && source.isGlobal()
                && (PatientUpdatePolicy.isNextVersion(stored, patient)
                        || isPossiblySame(PatientIdentityComparator.compare(stored, patient)));
        return byAddress
                || (named && PatientUpdatePolicy.isSameExportedPatient(stored, patient))
                || PatientIdentityComparator.compare(stored, patient).isSame()
                || ServerAssignedFieldRemover.of(stored).equals(ServerAssignedFieldRemover.of(patient));
    }

    /** A resemblance does not outweigh different identifiers, because exports of different people reuse addresses. */
    private static boolean isPossiblySame(IdentityDecision decision) {
        return decision.grade() != IdentityGrade.DIFFERENT && !decision.has(IdentityReason.IDENTIFIER_DIFFERS);
    }

    /**
     * Rejects the request if an earlier change that creates this patient's card is waiting to be resubmitted. Accepting
     * the request would give the patient two cards.
     */
    private void requireDecided(SourceResourceIdentity source, JsonNode patient, List<PatientIdOrIdentifierKey> keys) {
        boolean pending = cards(keys, key -> index.all(key, Optional.empty(), MAX_CARDS))
                .flatMap(card -> new PendingEntryFinder(session).ended(card, Section.IDENTITY).stream())
                .map(PendingEntry::change)
                .distinct()
                .filter(change -> new ProposalTable(session)
                        .find(change)
                        .filter(proposal -> ResubmittableProposalDetector.awaitsResubmission(session, proposal))
                        .isPresent())
                .flatMap(change -> patients(entries.of(change)))
                .anyMatch(known -> isSamePerson(source, patient, known)
                        || PatientIdentityComparator.compare(known.tree(), patient)
                                .isSameByIdentifier());
        if (pending) {
            throw new ProblemException(
                            503,
                            "patient-undecided",
                            "Patient not confirmed yet",
                            "An earlier request to create this Patient is still waiting for approval by"
                                    + " other organizations. Try again later.")
                    .asRetryable();
        }
    }
}

package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.value.Identifier;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.erased.ErasureHistoryTable.ErasedSection;
import health.countersign.store.proposal.ProposalTable;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an erasure covers a message that a gateway has stored. The erased patient's identifiers are no longer
 * known, so the message is compared with the tombstones. An instance is valid for one transaction.
 */
public record ErasedMessageMatcher(SqlSession session) {
    private static final String PATIENT = "Patient";
    private static final int MAX_PATIENTS_PER_BIRTH_DATE = 1_000;

    /**
     * A message, or one patient's part of a message.
     *
     * @param received when the gateway received or created the message, in epoch milliseconds
     * @param sections the sections whose content the message carries
     * @param changes the changes that the message has written
     */
    public record Message(long received, Set<Section> sections, List<ChangeId> changes, MessageSubject subject) {}

    /** The effect of this organization's erasures on a message. */
    public enum Verdict {
        /** No erasure concerns the message. */
        KEEP,

        /** An erasure covers the message. */
        ERASE,

        /** The message arrived after its patient's whole card was erased, and the patient has not registered again. */
        UNREGISTERED
    }

    public Verdict check(Message message) {
        Set<CardId> written = new HashSet<>();
        for (ChangeId change : message.changes()) {
            if (session.exists("SELECT 1 FROM proposals WHERE change_id = ? AND content = 'erased'", change.hex())) {
                return Verdict.ERASE;
            }
            new ProposalTable(session)
                    .summary(change)
                    .filter(summary -> !summary.card().isDirectory())
                    .ifPresent(summary -> written.add(summary.card()));
        }
        List<ErasedSection> erasures = erasedCardsOf(message.subject()).stream()
                // A message that was delivered to another card belongs to that card, such as that of a new
                // registration.
                .filter(card -> written.isEmpty() || written.contains(card))
                .flatMap(card -> new ErasureHistoryTable(session).of(card).stream())
                .filter(erased -> erased.isWholeCard() || message.sections().contains(erased.section()))
                .toList();
        if (erasures.stream().anyMatch(erased -> message.received() <= erased.at())) {
            return Verdict.ERASE;
        }
        boolean unregistered = erasures.stream().anyMatch(ErasedSection::isWholeCard)
                && storedCardsOf(message.subject()).isEmpty();
        return unregistered ? Verdict.UNREGISTERED : Verdict.KEEP;
    }

    /** Returns the subject's cards that have tombstones. A doubtful match is ignored if another card fits. */
    private Set<CardId> erasedCardsOf(MessageSubject subject) {
        Optional<ErasedDataFingerprintTable> tombstones = ErasedDataFingerprintTable.open(session);
        if (tombstones.isEmpty()) {
            return Set.of();
        }
        SubjectFingerprints probes = SubjectFingerprints.of(subject);
        Set<CardId> cards = new HashSet<>(tombstones.get().cardsWith(probes.conclusive()));
        Set<CardId> doubtful = new HashSet<>(tombstones.get().cardsWith(probes.byIdentifier()));
        Set<CardId> namesakes = tombstones.get().cardsWith(probes.byDemographics());
        if (!namesakes.isEmpty() && !hasUnknownRecordNumber(subject)) {
            doubtful.addAll(namesakes);
        }
        if (!doubtful.isEmpty() && doubtful.containsAll(storedCardsOf(subject))) {
            cards.addAll(doubtful);
        }
        return cards;
    }

    /** A record number that no Patient has can register a new patient, who may be a namesake of the erased one. */
    private boolean hasUnknownRecordNumber(MessageSubject subject) {
        return subject.identifiers().stream()
                .anyMatch(identifier ->
                        !identifier.system().isEmpty() && holders(identifier).isEmpty());
    }

    /** Returns the cards of the stored Patients that have the subject's name, and an identifier or the birth date. */
    private Set<CardId> storedCardsOf(MessageSubject subject) {
        ResourceRepository resources = new ResourceRepository(session);
        List<String> names = SubjectFingerprints.of(subject).patient().names();
        return Stream.concat(
                        subject.identifiers().stream().flatMap(identifier -> holders(identifier).stream()),
                        bornOn(subject.birthDate()))
                .filter(patient -> names.isEmpty()
                        || !Collections.disjoint(
                                names, new NormalizedPatientDemographics(resources.tree(patient)).names()))
                .map(CurrentResourceVersion::card)
                .collect(Collectors.toSet());
    }

    private List<CurrentResourceVersion> holders(Identifier identifier) {
        String system = identifier.system().isEmpty() ? "" : identifier.system() + "|";
        return new ResourceRepository(session).findByIdentifier(PATIENT, system + identifier.value());
    }

    private Stream<CurrentResourceVersion> bornOn(String date) {
        try {
            return Criterion.of(PATIENT, "birthdate", LocalDate.parse(date).toString()).stream()
                    .flatMap(criterion -> new ResourceRepository(session)
                                    .findInRanges(
                                            GlobalIndexKeyBuilder.of(PATIENT, criterion)
                                                    .orElse(List.of()),
                                            MAX_PATIENTS_PER_BIRTH_DATE)
                                    .stream()
                                    .filter(patient -> patient.matches(criterion)));
        } catch (DateTimeParseException missingOrInvalid) {
            return Stream.empty();
        }
    }
}

package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.search.SearchException;
import health.countersign.fhir.value.Identifier;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the patient of a gateway message with the tombstones. Relatives share member ids and account numbers, twins
 * share a birth date, and a parent and a child can share a name. A match is therefore certain only if the message does
 * not contradict the erased patient's data.
 */
record ErasedPatientFinder(SqlSession session) {
    private static final String PATIENT = "Patient";
    private static final int MAX_PATIENTS_PER_BIRTH_DATE = 1_000;
    private static final int MAX_PATIENTS_PER_NAME = 1_000;

    /** The cards with tombstones that certainly belong to a subject, and those that possibly do. */
    record Match(Set<CardId> certain, Set<CardId> possible) {}

    /** The values that a subject has in common with an erased patient. */
    private enum Evidence {
        IDENTIFIER_AND_NAME,
        IDENTIFIER_AND_BIRTH_DATE,
        NAME_AND_BIRTH_DATE,
        RECORD_NUMBER,
        /** An identifier of a subject that has neither a name nor a birth date. */
        BARE_IDENTIFIER
    }

    Match find(MessageSubject subject) {
        Match match = new Match(new HashSet<>(), new HashSet<>());
        ErasedDataFingerprintTable.open(session).ifPresent(tombstones -> {
            SubjectFingerprints probes = SubjectFingerprints.of(subject);
            Map<CardId, Set<Evidence>> found = collect(tombstones, subject, probes);
            boolean fitsAnotherCard = !found.isEmpty() && !found.keySet().containsAll(storedCardsOf(subject));
            found.forEach((card, evidence) -> {
                boolean ownsRecordNumbers = evidence.contains(Evidence.RECORD_NUMBER)
                        && probes.ofEachRecordNumber().stream()
                                .allMatch(number -> tombstones.cardsWith(number).contains(card));
                if (isProven(probes, evidence, ownsRecordNumbers)) {
                    match.certain().add(card);
                } else if (!fitsAnotherCard) {
                    (isUncontradicted(probes, evidence, ownsRecordNumbers) ? match.certain() : match.possible())
                            .add(card);
                }
            });
        });
        return match;
    }

    private Map<CardId, Set<Evidence>> collect(
            ErasedDataFingerprintTable tombstones, MessageSubject subject, SubjectFingerprints probes) {
        Map<CardId, Set<Evidence>> found = new HashMap<>();
        BiConsumer<Evidence, Set<CardId>> add = (evidence, cards) ->
                cards.forEach(card -> found.computeIfAbsent(card, first -> EnumSet.noneOf(Evidence.class))
                        .add(evidence));
        add.accept(Evidence.IDENTIFIER_AND_NAME, tombstones.cardsWith(probes.byIdentifierAndName()));
        add.accept(Evidence.IDENTIFIER_AND_BIRTH_DATE, tombstones.cardsWith(probes.byIdentifierAndBirthDate()));
        add.accept(Evidence.RECORD_NUMBER, tombstones.cardsWith(probes.byRecordNumber()));
        add.accept(Evidence.BARE_IDENTIFIER, tombstones.cardsWith(probes.byBareIdentifier()));
        Set<CardId> namesakes = tombstones.cardsWith(probes.byNameAndBirthDate());
        if (!namesakes.isEmpty() && !hasUnknownRecordNumber(subject)) {
            add.accept(Evidence.NAME_AND_BIRTH_DATE, namesakes);
        }
        return found;
    }

    /** Returns whether the match holds even if another card fits too, such as that of a new registration. */
    private static boolean isProven(SubjectFingerprints probes, Set<Evidence> evidence, boolean ownsRecordNumbers) {
        return evidence.contains(Evidence.IDENTIFIER_AND_NAME)
                && (ownsRecordNumbers
                        || (evidence.contains(Evidence.IDENTIFIER_AND_BIRTH_DATE) && !probes.hasPlaceholderName()));
    }

    /** Returns whether the name and the birth date both match, as far as the message states them. */
    private static boolean isUncontradicted(
            SubjectFingerprints probes, Set<Evidence> evidence, boolean ownsRecordNumbers) {
        boolean noBirthDate = probes.patient().birthDate().isEmpty();
        if (probes.patient().names().isEmpty()) {
            return evidence.contains(Evidence.BARE_IDENTIFIER)
                    || (ownsRecordNumbers && (noBirthDate || evidence.contains(Evidence.IDENTIFIER_AND_BIRTH_DATE)));
        }
        return !probes.hasPlaceholderName()
                && (evidence.contains(Evidence.NAME_AND_BIRTH_DATE)
                        || (noBirthDate && evidence.contains(Evidence.IDENTIFIER_AND_NAME)));
    }

    /** A record number that no Patient has can register a new patient, who may be a namesake of the erased one. */
    private boolean hasUnknownRecordNumber(MessageSubject subject) {
        return subject.identifiers().stream()
                .anyMatch(identifier -> !identifier.system().isEmpty()
                        && holders(PATIENT, identifier).isEmpty());
    }

    /** Returns the stored cards that have the subject's name, and also an identifier, a claim or the birth date. */
    Set<CardId> storedCardsOf(MessageSubject subject) {
        ResourceRepository resources = new ResourceRepository(session);
        List<String> names = SubjectFingerprints.of(subject).patient().names();
        Stream<CurrentResourceVersion> byIdentifier = subject.identifiers().stream()
                .flatMap(identifier -> Stream.of(PATIENT, "Claim").flatMap(type -> holders(type, identifier).stream()));
        return Stream.concat(byIdentifier, bornOn(subject.birthDate()).stream())
                .map(CurrentResourceVersion::card)
                .distinct()
                .filter(card -> names.isEmpty()
                        || resources.ofCard(card, PATIENT).stream()
                                .map(patient -> new NormalizedPatientDemographics(resources.tree(patient)))
                                .anyMatch(patient -> !Collections.disjoint(names, patient.names())))
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a stored Patient has one of the {@link SubjectFingerprints#joinedNames}.
     *
     * @param words the words of the name
     */
    boolean hasStoredPatientNamed(String joined, List<String> words) {
        ResourceRepository resources = new ResourceRepository(session);
        return words.stream()
                .flatMap(word -> Criterion.of(PATIENT, "name", word).stream())
                .flatMap(criterion -> GlobalIndexKeyBuilder.of(PATIENT, criterion).stream())
                .flatMap(ranges -> resources.findInRanges(ranges, MAX_PATIENTS_PER_NAME).stream())
                .flatMap(patient -> SubjectFingerprints.joinedNames(resources.tree(patient)))
                .anyMatch(joined::equals);
    }

    private List<CurrentResourceVersion> holders(String type, Identifier identifier) {
        String system = identifier.system().isEmpty() ? "" : identifier.system() + "|";
        return new ResourceRepository(session).findByIdentifier(type, system + identifier.value());
    }

    private List<CurrentResourceVersion> bornOn(String date) {
        try {
            Criterion criterion = Criterion.of(
                            PATIENT, "birthdate", LocalDate.parse(date).toString())
                    .orElseThrow();
            return new ResourceRepository(session)
                            .findInRanges(
                                    GlobalIndexKeyBuilder.of(PATIENT, criterion).orElse(List.of()),
                                    MAX_PATIENTS_PER_BIRTH_DATE)
                            .stream()
                            .filter(patient -> patient.matches(criterion))
                            .toList();
        } catch (DateTimeParseException | SearchException missingOrInvalid) {
            return List.of();
        }
    }
}

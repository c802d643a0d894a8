package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasureHistoryTable.ErasedSection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether an erasure covers a line of a payer's check. All times are in epoch milliseconds. An instance is
 * valid for one transaction.
 */
public record ErasedPaymentMatcher(SqlSession session) {
    private static final int MAX_NAME_WORDS = 5;

    /** The kind of erasure that covers a line, from the narrowest to the widest. */
    public enum Coverage {
        NONE,
        /** This organization has erased only its own copy of the patient's card. */
        OWN_COPY,
        /** All holders have agreed to erase the card, or its billing or insurance section. */
        AGREED;

        /** Returns the widest of some values, or {@code NONE} if there are none. */
        public static Coverage widest(Stream<Coverage> all) {
            return all.max(Comparator.naturalOrder()).orElse(NONE);
        }
    }

    /** Splits a text into words in the form that tombstones use: in lowercase, without accents and punctuation. */
    public static List<String> words(String text) {
        return NormalizedPatientDemographics.words(text);
    }

    /** Checks data from the given time that is known to belong to a card. */
    public Coverage ofCard(CardId card, long time) {
        return ofCard(card, time, true);
    }

    /** @param unregistered whether the patient has no other card, to which data from after an erasure would belong */
    private Coverage ofCard(CardId card, long time, boolean unregistered) {
        List<ErasedSection> history = new ErasureHistoryTable(session).of(card);
        Set<Long> ofWholeCard = history.stream()
                .filter(ErasedSection::isWholeCard)
                .map(ErasedSection::at)
                .collect(Collectors.toSet());
        boolean inSection = history.stream()
                .filter(erased -> erased.section() == Section.BILLING || erased.section() == Section.INSURANCE)
                .anyMatch(erased -> time <= erased.at() && !ofWholeCard.contains(erased.at()));
        boolean onCard = unregistered || ofWholeCard.stream().anyMatch(at -> time <= at);
        if (inSection
                || (onCard
                        && ErasedDataRegistry.open(session)
                                .filter(all -> all.isWholeCard(card))
                                .isPresent())) {
            return Coverage.AGREED;
        }
        return onCard && new ErasedCopyTable(session).isErased(card) ? Coverage.OWN_COPY : Coverage.NONE;
    }

    /** Checks a line that repeats the ClaimResponse with the given id. */
    public Coverage ofResponse(String id) {
        return Coverage.widest(ErasedDataFingerprintTable.open(session).stream()
                .flatMap(tombstones -> tombstones.cardsWith(List.of(SubjectFingerprints.ofResponse(id))).stream())
                .map(card -> ofCard(card, 0)));
    }

    /** Checks data from the given time of which only the patient's name and identifiers are known. */
    public Coverage ofSubject(MessageSubject subject, long time) {
        ErasedPatientFinder finder = new ErasedPatientFinder(session);
        Set<CardId> certain = finder.find(subject).certain();
        Set<CardId> cards = certain.isEmpty() ? withAllIdentifiers(subject) : certain;
        if (cards.isEmpty()) {
            return Coverage.NONE;
        }
        Set<CardId> stored = finder.storedCardsOf(subject);
        return certain.isEmpty() && !cards.containsAll(stored)
                ? Coverage.NONE
                : Coverage.widest(cards.stream().map(card -> ofCard(card, time, stored.isEmpty())));
    }

    /**
     * Checks a text from the given time that may contain a family name next to a given name. Text from after an erasure
     * is not covered if a stored patient has the same name.
     */
    public Coverage ofName(String text, long time) {
        List<String> words = words(text);
        List<String> withoutInitials =
                words.stream().filter(word -> word.length() > 1).toList();
        return Coverage.widest(ErasedDataFingerprintTable.open(session).stream()
                .flatMap(tombstones -> Stream.concat(phrases(words), phrases(withoutInitials))
                        .distinct()
                        .flatMap(phrase -> ofPhrase(tombstones, phrase, time))));
    }

    private Stream<Coverage> ofPhrase(ErasedDataFingerprintTable tombstones, List<String> words, long time) {
        String joined = String.join("", words);
        Set<CardId> cards = tombstones.cardsWith(List.of(SubjectFingerprints.ofName(joined)));
        boolean unregistered =
                !cards.isEmpty() && !new ErasedPatientFinder(session).hasStoredPatientNamed(joined, words);
        return cards.stream().map(card -> ofCard(card, time, unregistered));
    }

    /** Returns the runs of adjacent words that can be a full name. */
    private static Stream<List<String>> phrases(List<String> words) {
        return IntStream.range(0, words.size())
                .boxed()
                .flatMap(start -> IntStream.rangeClosed(start + 2, Math.min(words.size(), start + MAX_NAME_WORDS))
                        .mapToObj(end -> words.subList(start, end)));
    }

    /** A payer can spell the name differently, but a claim number together with a member id still names the patient. */
    private Set<CardId> withAllIdentifiers(MessageSubject subject) {
        return ErasedDataFingerprintTable.open(session)
                .filter(tombstones -> subject.identifiers().size() > 1)
                .flatMap(tombstones -> subject.identifiers().stream()
                        .map(identifier -> SubjectFingerprints.ofValue(
                                NormalizedPatientDemographics.normalize(identifier.value())))
                        .map(probe -> tombstones.cardsWith(List.of(probe)))
                        .reduce((one, other) ->
                                one.stream().filter(other::contains).collect(Collectors.toSet())))
                .orElse(Set.of());
    }
}

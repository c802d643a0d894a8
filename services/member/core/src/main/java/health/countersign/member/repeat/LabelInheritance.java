package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.FhirJson;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirDocument;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the labels that proposed entries inherit, because they repeat a fact that is restricted in the same patient's
 * record or in the same request. For a patient without restricted entries, it reads no entry.
 */
public record LabelInheritance(SqlSession session, Caller caller, AttachmentTexts texts) {
    /** The code of the warning that an entry has inherited a label. */
    public static final String CODE = "label-inherited";

    /** The code of the warning that the original of a message or a document is restricted. */
    public static final String ORIGINAL_CODE = "original-restricted";

    /** Returns the text of the warning {@link #CODE}. It does not name the fact. */
    public static String message(Confidentiality level) {
        return "The entry repeats a restricted fact of this patient, so it got the label " + level.code()
                + " and is withheld from the other organizations."
                + " To share it, read it, remove the label and update it.";
    }

    /** Returns a copy of a resource in which only {@code meta} differs, and has the given label. */
    public static Content.Entry label(Content.Entry entry, Confidentiality level) {
        return new Content.Entry(
                entry.type(),
                entry.id(),
                Bytes.of(FhirDocument.restrict(entry.body().array(), level.code())));
    }

    /**
     * Returns the level of each entry that must be restricted more strictly than it is labeled.
     *
     * @param <K> the caller's key of an entry
     * @throws ProblemException with status 503 if an entry has no label, and its patient {@link #awaitsRecovery}
     */
    public <K> Map<K, Confidentiality> find(Map<K, ProposedEntry> entries) {
        Map<K, Confidentiality> raised = new HashMap<>();
        // A guardian could test for a diagnosis by writing it, and checking whether the entry disappears.
        // An unidentified user may be a clinician, whose entry would otherwise disclose the fact to all parties.
        if (caller.isGuardian()) {
            return raised;
        }
        Map<CardId, Set<CardId>> linked = new HashMap<>();
        Map<Set<CardId>, Map<K, ProposedEntry>> patients = new HashMap<>();
        entries.forEach((key, entry) -> {
            if (entry.isMedical()) {
                Set<CardId> cards = linked.computeIfAbsent(entry.card(), new LinkedCardFinder(session)::of);
                patients.computeIfAbsent(cards, unknown -> new HashMap<>()).put(key, entry);
            }
        });
        patients.forEach((cards, own) -> requireComparable(cards, own.values()));
        Map<Set<CardId>, List<ProposedEntry>> restricted = new HashMap<>();
        patients.forEach((cards, own) -> restricted.put(cards, restrictedEntries(cards, own.values())));
        restricted.values().removeIf(List::isEmpty);
        if (restricted.isEmpty()) {
            return raised;
        }
        FactReader reader = new FactReader(new ResourceRepository(session), entries.values());
        restricted.forEach((cards, sources) -> {
            RestrictedFacts facts = new RestrictedFacts(reader, cards);
            sources.forEach(source -> facts.add(source.card(), source.resource()));
            raised.putAll(findForPatient(patients.get(cards), facts, reader));
        });
        return raised;
    }

    /**
     * Returns whether this organization has yet to recover restricted entries that it wrote on a patient's cards, for
     * example after a restore. Until then, it cannot tell which entries repeat them.
     */
    public boolean awaitsRecovery(Set<CardId> cards) {
        return cards.stream()
                .flatMap(card -> new MissingContentTable(session).awaitedRestricted(card).stream())
                .flatMap(change -> new CommittedChangeTable(session).find(change).stream())
                .anyMatch(change -> change.evidence().header().author().equals(caller.organization()));
    }

    private void requireComparable(Set<CardId> cards, Collection<ProposedEntry> proposed) {
        if (awaitsRecovery(cards)
                && proposed.stream()
                        .anyMatch(entry -> SecurityLabels.of(entry.resource()).isEmpty())) {
            throw Problems.unavailable("This service is still recovering entries of this patient. Try again later."
                    + " If this persists, the operator must run 'countersign missing-data'.");
        }
    }

    /** Returns the stored entries that are restricted, and the proposed ones that are labeled. */
    private List<ProposedEntry> restrictedEntries(Set<CardId> cards, Collection<ProposedEntry> proposed) {
        Stream<ProposedEntry> stored = cards.stream()
                .flatMap(card -> new EntryTable(session)
                        .restricted(card).stream()
                                .map(entry -> new ProposedEntry(card, FhirJsonCodec.read(entry.body()), false)));
        return Stream.concat(stored, proposed.stream())
                .filter(entry -> SecurityLabels.of(entry.resource()).isPresent())
                .toList();
    }

    private <K> Map<K, Confidentiality> findForPatient(
            Map<K, ProposedEntry> entries, RestrictedFacts facts, FactReader reader) {
        Map<K, Confidentiality> levels = new HashMap<>();
        Map<String, Confidentiality> ofOriginals = new HashMap<>();
        entries.forEach((key, entry) -> inherited(entry, facts, reader).ifPresent(level -> {
            levels.put(key, level);
            JsonNode link = FhirJson.extension(entry.resource(), OriginalLinks.SOURCE_DOCUMENT);
            ofOriginals.merge(link.at("/valueReference/reference").asText(), level, LabelInheritance::higher);
            ofOriginals.merge(entry.type() + "/" + entry.id(), level, LabelInheritance::higher);
        }));
        entries.forEach((key, entry) -> links(entry)
                .map(ofOriginals::get)
                .filter(Objects::nonNull)
                .forEach(level -> levels.merge(key, level, LabelInheritance::higher)));
        levels.entrySet()
                .removeIf(found -> SecurityLabels.of(entries.get(found.getKey()).resource())
                        .filter(sent -> sent.includes(found.getValue()))
                        .isPresent());
        return levels;
    }

    /** Returns the name of an original, and the names of the entries that it lists. Other resources have none. */
    private static Stream<String> links(ProposedEntry entry) {
        return OriginalLinks.isOriginal(entry.resource())
                ? Stream.concat(
                        Stream.of(entry.type() + "/" + entry.id()),
                        entry.resource().findValuesAsText("reference").stream())
                : Stream.empty();
    }

    private Optional<Confidentiality> inherited(ProposedEntry entry, RestrictedFacts facts, FactReader reader) {
        Optional<CurrentResourceVersion> stored = reader.stored(entry.card(), entry.resource());
        Optional<ResourceRepository.Content> current = stored.map(reader.resources()::content);
        Optional<Confidentiality> before = current.flatMap(version -> SecurityLabels.of(version.tree()));
        boolean lowers = before.filter(level -> SecurityLabels.of(entry.resource())
                        .filter(sent -> sent.includes(level))
                        .isEmpty())
                .isPresent();
        if (lowers && entry.namesVersion()) {
            // The caller has seen the label, so a lower one is a decision to share the entry.
            return Optional.empty();
        }
        Set<String> keys = facts.keysOf(entry.card(), entry.resource(), texts);
        // Nobody can take back what another organization wrote, or what a user has deliberately shared.
        current.filter(version -> before.isEmpty()
                        && (!version.writtenBy().equals(caller.participant())
                                || reader.wasRestricted(stored.orElseThrow())))
                .ifPresent(version -> keys.removeAll(facts.keysOf(entry.card(), version.tree(), texts)));
        return Stream.concat(before.stream(), facts.level(keys).stream()).max(Comparator.naturalOrder());
    }

    private static Confidentiality higher(Confidentiality one, Confidentiality other) {
        return one.includes(other) ? one : other;
    }
}

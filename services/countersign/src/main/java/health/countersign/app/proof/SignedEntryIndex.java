package health.countersign.app.proof;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.fhir.value.FhirReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The signed entries of a pack, indexed by the names and versions under which a FHIR server presents them. */
final class SignedEntryIndex {
    private final Map<String, SignedEntry> byVersionAndName = new HashMap<>();
    private final Map<String, SignedEntry> latest = new LinkedHashMap<>();

    /** Adds the entries of one change. The changes of a card must be added in ledger order. */
    void add(CardId card, DisclosedContent content) {
        for (int first = 0; first < content.leaves().size(); first += Citation.LEAVES_PER_ENTRY) {
            List<DisclosedContent.Leaf> leaves = content.leaves().subList(first, first + Citation.LEAVES_PER_ENTRY);
            SignedEntry entry = new SignedEntry(
                    card,
                    content.change(),
                    text(leaves.get(1)),
                    text(leaves.get(2)),
                    leaves.get(0).value());
            String prefix = content.change().hex() + entry.type() + "/";
            byVersionAndName.put(prefix + entry.id(), entry);
            byVersionAndName.put(prefix + entry.globalId(), entry);
            latest.put(entry.globalId(), entry);
        }
    }

    private static String text(DisclosedContent.Leaf leaf) {
        return new String(leaf.value().array(), StandardCharsets.UTF_8);
    }

    /** Finds an entry by its {@code meta.versionId} and by its {@code Type/id} on any server. */
    Optional<SignedEntry> find(String version, String name) {
        return Optional.ofNullable(byVersionAndName.get(version + name));
    }

    boolean isLatest(SignedEntry entry) {
        return entry.equals(latest.get(entry.globalId()));
    }

    /** Returns the latest version of each Patient. */
    List<SignedEntry> patients() {
        return latest.values().stream()
                .filter(entry -> entry.type().equals(SignedEntry.PATIENT))
                .toList();
    }

    /** Returns the Patients on a card, and on every card that these Patients link to, directly or indirectly. */
    List<SignedEntry> linkedPatients(CardId card) {
        List<SignedEntry> patients = patients();
        Set<CardId> cards = new HashSet<>(Set.of(card));
        Deque<CardId> pending = new ArrayDeque<>(cards);
        while (!pending.isEmpty()) {
            CardId from = pending.remove();
            patients.stream()
                    .filter(patient -> patient.card().equals(from))
                    .flatMap(patient -> BundleEntry.elements(patient.resource().path("link")))
                    .map(link -> link.at("/other/reference").asText())
                    .flatMap(reference -> patients.stream()
                            .filter(other -> other.isTargetOf(
                                    reference, FhirReference.isUuid(other.id()) ? other.card() : from)))
                    .map(SignedEntry::card)
                    .filter(cards::add)
                    .forEach(pending::add);
        }
        return patients.stream()
                .filter(patient -> cards.contains(patient.card()))
                .toList();
    }
}

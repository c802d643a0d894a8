package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.person.NewResourceCardResolver;
import health.countersign.fhirapi.plan.ResourceToEntryConverter.ReceivedResource;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the card to which each entry of a Bundle is written. An entry with a subject goes to that patient's card. An
 * entry without a subject takes the card of a related entry. Two entries are related if either one references the
 * other.
 */
public final class BundleCardResolver {
    private static final String PATIENT = "Patient";
    private static final String CLAIM = "Claim";

    private final ResourceRepository resources;
    private final Optional<CardId> requestedCard;
    private final NewResourceCardResolver cardResolver;
    private final Map<Integer, Item> items;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<Integer, CardId> cards = new LinkedHashMap<>();
    private final Map<Integer, Set<CardId>> copies = new HashMap<>();
    private final Map<Integer, ProblemException> failures = new LinkedHashMap<>();
    private final Map<CardId, Integer> opening = new HashMap<>();
    private final Map<String, List<Integer>> byBirthDate = new HashMap<>();

    /**
     * A Bundle entry whose card is to be determined.
     *
     * @param name the resource's id on this server
     * @param card the card of the stored resource that the entry updates; empty unless that resource has been
     *     identified with certainty
     * @param earlier the stored resource that was sent with the same UUID or URL
     */
    record Item(ReceivedResource sent, String name, Optional<CardId> card, Optional<EarlierImport> earlier) {
        Item(ReceivedResource sent, String name) {
            this(sent, name, Optional.empty());
        }

        Item(ReceivedResource sent, String name, Optional<CardId> card) {
            this(sent, name, card, Optional.empty());
        }

        String path() {
            return sent.type() + "/" + name;
        }
    }

    private BundleCardResolver(
            ResourceRepository resources,
            OrganizationId self,
            Map<Integer, Item> items,
            Function<FhirReference, Optional<CurrentResourceVersion>> known,
            Optional<CardId> requestedCard) {
        this.resources = resources;
        this.items = items;
        this.requestedCard = requestedCard;
        this.cardResolver = new NewResourceCardResolver(
                resources,
                self,
                reference -> Optional.ofNullable(indexes.get(reference.text()))
                        .map(cards::get)
                        .or(() -> known.apply(reference).map(CurrentResourceVersion::card)));
        items.forEach((index, item) -> indexes.put(item.path(), index));
    }

    /**
     * Resolves the cards of all entries.
     *
     * @param items the entries, by their index in the Bundle
     * @param known resolves a reference to an entry stored on this server
     * @param requestedCard the card that the whole Bundle is about, if the sender names one
     */
    static BundleCardResolver of(
            ResourceRepository resources,
            OrganizationId self,
            Map<Integer, Item> items,
            Function<FhirReference, Optional<CurrentResourceVersion>> known,
            Optional<CardId> requestedCard) {
        BundleCardResolver cards = new BundleCardResolver(resources, self, items, known, requestedCard);
        requestedCard.ifPresent(cards::addPatientsOf);
        cards.resolve();
        requestedCard.ifPresent(cards::rejectOtherPeople);
        return cards;
    }

    private void addPatientsOf(CardId card) {
        resources.ofCard(card, PATIENT).stream()
                .map(resources::tree)
                .forEach(patient -> cardResolver.add(patient, card));
    }

    /** Rejects the Bundle entries that are not about the patient of the given card. */
    private void rejectOtherPeople(CardId card) {
        Set<CardId> joined = new LinkedCardFinder(resources).of(card);
        cards.forEach((index, found) -> {
            if (!joined.contains(found)) {
                failures.put(index, NewResourceCardResolver.wrongCard(card));
            }
        });
    }

    private void resolve() {
        items.forEach((index, item) -> item.card().ifPresent(card -> cards.put(index, card)));
        items.forEach((index, item) -> {
            if (item.sent().type().equals(PATIENT) && !cards.containsKey(index)) {
                assignPatient(index, item);
            }
        });
        items.forEach((index, item) -> {
            if (item.sent().type().equals(PATIENT) && cards.containsKey(index)) {
                cardResolver.add(item.sent().tree(), cards.get(index));
            }
        });
        items.forEach((index, item) -> item.earlier()
                .flatMap(earlier -> earlier.card(findSubjectCard(item)))
                .ifPresent(card -> cards.put(index, card)));
        Set<Integer> known = Set.copyOf(cards.keySet());
        tryAssign(cardResolver::ofSubject);
        assignBills(known, CLAIM::equals);
        assignBills(known, type -> !type.equals(CLAIM));
        propagate();
        tryAssign(resource -> Optional.of(cardResolver.of(resource)));
    }

    private Optional<CardId> findSubjectCard(Item item) {
        try {
            return cardResolver.ofSubject(item.sent().tree());
        } catch (ProblemException unknownSubject) {
            // The failure is reported later, unless the earlier import determines the card.
            return Optional.empty();
        }
    }

    /**
     * Assigns the Bundle's billing entries of the given types to cards. Claims must be assigned before claim responses,
     * because a claim response goes on the same card as its claim.
     */
    private void assignBills(Set<Integer> known, Predicate<String> type) {
        items.forEach((index, item) -> {
            if (!known.contains(index)
                    && cards.containsKey(index)
                    && type.test(item.sent().type())) {
                cards.put(index, cardResolver.ofBill(item.sent().tree(), cards.get(index)));
            }
        });
    }

    /** Returns whether an entry has been neither assigned to a card nor rejected. */
    private boolean isUnassigned(int index) {
        return !cards.containsKey(index) && !failures.containsKey(index);
    }

    /**
     * Returns the card of an entry.
     *
     * @throws ProblemException if its card cannot be determined
     */
    public CardId of(int index) {
        if (failures.containsKey(index)) {
            throw failures.get(index);
        }
        return cards.get(index);
    }

    /**
     * Returns all cards to which an entry must be written. There can be several if the entry has no subject, such as a
     * Practitioner, and entries on different cards reference it.
     */
    Set<CardId> all(int index) {
        return copies.getOrDefault(index, Set.of(of(index)));
    }

    /** Returns whether the card of an entry could be determined. */
    boolean isAssigned(int index) {
        return cards.containsKey(index) && !failures.containsKey(index);
    }

    /** Returns the index of the Bundle entry that creates a card, or empty if the card already exists. */
    Optional<Integer> opening(CardId card) {
        return Optional.ofNullable(opening.get(card));
    }

    private void assignPatient(int index, Item item) {
        try {
            JsonNode patient = item.sent().tree();
            requestedCard.ifPresent(card -> cardResolver.requireCompatible(patient));
            Optional<CardId> known =
                    requestedCard.or(() -> cardResolver.ofPatient(patient)).or(() -> findDuplicate(item));
            cards.put(index, known.orElseGet(CardId::random));
            if (known.isEmpty()) {
                opening.put(cards.get(index), index);
                byBirthDate
                        .computeIfAbsent(birthDate(item), date -> new ArrayList<>())
                        .add(index);
            }
        } catch (ProblemException ambiguous) {
            failures.put(index, ambiguous);
        }
    }

    /**
     * Looks for another Patient in the Bundle that is the same person as the given one, and returns that Patient's
     * card.
     */
    private Optional<CardId> findDuplicate(Item item) {
        return byBirthDate.getOrDefault(birthDate(item), List.of()).stream()
                .filter(other -> PatientIdentityComparator.compare(
                                item.sent().tree(), items.get(other).sent().tree())
                        .isSameByIdentifier())
                .map(cards::get)
                .findFirst();
    }

    private static String birthDate(Item patient) {
        return patient.sent().tree().path("birthDate").asText("");
    }

    /** Tries to find a card for each Bundle entry that has none yet, using the given function. */
    private void tryAssign(Function<JsonNode, Optional<CardId>> search) {
        items.forEach((index, item) -> {
            try {
                if (isUnassigned(index)) {
                    search.apply(item.sent().tree()).ifPresent(card -> cards.put(index, card));
                }
            } catch (ProblemException e) {
                failures.put(index, e);
            }
        });
    }

    /**
     * Assigns a card to each Bundle entry that has no subject, by using the card of a related entry. The method first
     * tries the entries that this entry references, and then the entries that reference it.
     */
    private void propagate() {
        BundleReferenceGraph linker = new BundleReferenceGraph(items, indexes);
        linker.walkToSources(List.copyOf(cards.keySet()), this::follow);
        items.forEach((index, item) -> {
            if (isUnassigned(index)) {
                cardResolver.ofCare(item.sent().tree()).ifPresent(card -> cards.put(index, card));
            }
        });
        propagateToTargets(linker, Set.copyOf(cards.keySet()));
        Set<Integer> assigned = Set.copyOf(cards.keySet());
        tryAssign(cardResolver::ofParticipant);
        propagateToTargets(
                linker,
                cards.keySet().stream()
                        .filter(index -> !assigned.contains(index))
                        .toList());
        Set<Integer> rejected = Set.copyOf(failures.keySet());
        BiPredicate<Integer, Integer> reject = (index, neighbor) -> isUnassigned(neighbor)
                && !linker.isInDirectory(neighbor)
                && failures.putIfAbsent(neighbor, failures.get(index)) == null;
        linker.walkToSources(rejected, reject);
        linker.walkToTargets(rejected, reject);
        requestedCard
                .or(this::onlyCard)
                .ifPresent(card -> items.keySet().stream()
                        .filter(this::isUnassigned)
                        .toList()
                        .forEach(index -> cards.put(index, card)));
    }

    private void propagateToTargets(BundleReferenceGraph linker, Collection<Integer> from) {
        Set<Integer> assigned = Set.copyOf(cards.keySet());
        linker.walkToTargets(from, (index, target) -> !assigned.contains(target) && addCopy(index, target));
    }

    private boolean follow(int index, int source) {
        return isUnassigned(source) && cards.putIfAbsent(source, cards.get(index)) == null;
    }

    /**
     * Ensures that a referenced Bundle entry is also written to every card of the entry that references it.
     *
     * @param index the index of the referencing entry
     * @param target the index of the referenced entry
     * @return whether the referenced entry gained any card
     */
    private boolean addCopy(int index, int target) {
        if (failures.containsKey(target)) {
            return false;
        }
        cards.putIfAbsent(target, cards.get(index));
        return copies.computeIfAbsent(target, key -> new LinkedHashSet<>()).addAll(all(index));
    }

    private Optional<CardId> onlyCard() {
        Set<CardId> all = Set.copyOf(cards.values());
        return all.size() == 1 ? all.stream().findFirst() : Optional.empty();
    }
}

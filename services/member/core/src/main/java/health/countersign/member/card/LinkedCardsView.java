package health.countersign.member.card;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ReviewerCardView;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A card together with the claims, responses and payments of its linked cards, which share its accounts.
 *
 * <p>Ids can repeat between cards, so an entry of a linked card appears under its global id, and its references are
 * rewritten to match. Changes to different cards never have conflicting touches. The view includes undecided changes,
 * so a reviewer approves at most one of two concurrent duplicates.
 */
final class LinkedCardsView implements ReviewerCardView {

    /** The types to which an entry of another card can refer. */
    private static final List<String> TARGET_TYPES = List.of("Claim", "ClaimResponse", "ExplanationOfBenefit");

    /** The types whose references describe the parties of a claim. Equal ids on two cards suggest the same party. */
    private static final Set<String> COMPARED_TYPES =
            Set.of("Patient", "Organization", "Practitioner", "PractitionerRole", "Coverage");

    private final CardId card;
    private final StoredCardView own;
    private final Supplier<Map<CardId, StoredCardView>> linkedCards;
    private final Map<String, CardEntry> translated = new HashMap<>();

    /** The views of the linked cards, loaded on first use. */
    private Map<CardId, StoredCardView> linked;

    /** The targets that have been looked up, by their id or global id. */
    private final Map<String, List<Target>> targets = new HashMap<>();

    private record Target(CardId card, String type, String id, String globalId) {}

    LinkedCardsView(CardId card, StoredCardView own, Supplier<Map<CardId, StoredCardView>> linkedCards) {
        this.card = card;
        this.own = own;
        this.linkedCards = linkedCards;
    }

    @Override
    public boolean canRead(Section section) {
        return own.canRead(section);
    }

    @Override
    public Optional<CardEntry> find(FhirReference reference) {
        return own.find(reference).or(() -> resolve(card, reference).flatMap(this::load));
    }

    @Override
    public Optional<CardEntry> findInBase(FhirReference reference) {
        return own.findInBase(reference);
    }

    @Override
    public boolean isRestricted(ChangeId change) {
        return own.isRestricted(change);
    }

    @Override
    public boolean isWithheld(FhirReference reference, String referringType) {
        return own.isWithheld(reference, referringType);
    }

    @Override
    public Stream<CardEntry> entries(String type) {
        return own.entries(type);
    }

    @Override
    public Stream<CardEntry> entries(String type, Set<String> keys) {
        if (!ClaimIndex.TYPES.contains(type) || linked().isEmpty()) {
            return own.entries(type, keys);
        }
        return Stream.concat(
                own.entries(type, keys),
                linked().entrySet().stream()
                        .flatMap(other ->
                                other.getValue().entries(type, keys).map(entry -> translate(other.getKey(), entry))));
    }

    @Override
    public Set<String> withAliases(Set<String> keys) {
        Set<String> all = new HashSet<>(keys);
        keys.stream()
                .flatMap(key -> targets(key).stream())
                .forEach(target -> all.addAll(List.of(target.id(), target.globalId())));
        return all;
    }

    @Override
    public boolean isOnLinkedCard(CardEntry entry) {
        return translated.containsKey(entry.id());
    }

    @Override
    public boolean mayLackBillingEntries() {
        return own.mayLackBillingEntries()
                || linked().values().stream().anyMatch(StoredCardView::mayLackBillingEntries);
    }

    private Map<CardId, StoredCardView> linked() {
        if (linked == null) {
            linked = linkedCards.get();
        }
        return linked;
    }

    /** Returns the targets that have an id or a global id. Those of the reviewed card come first. */
    private List<Target> targets(String name) {
        if (linked().isEmpty() || !FhirReference.isId(name)) {
            return List.of();
        }
        return targets.computeIfAbsent(
                name,
                key -> Stream.concat(Stream.of(Map.entry(card, own)), linked().entrySet().stream())
                        .flatMap(holder -> targetsOn(holder.getKey(), holder.getValue(), name))
                        .toList());
    }

    private static Stream<Target> targetsOn(CardId holder, StoredCardView view, String name) {
        return TARGET_TYPES.stream()
                .flatMap(type -> view.idsOf(type, name)
                        .map(id -> new Target(holder, type, id, FhirIdAndSearchIndex.globalId(holder, type, id))));
    }

    /** Finds the claim or response to which an entry of the given card refers, preferably on that card. */
    private Optional<Target> resolve(CardId from, FhirReference reference) {
        return reference.isLocal()
                        && reference.type().map(TARGET_TYPES::contains).orElse(true)
                ? targets(reference.id()).stream()
                        .filter(target -> reference.refersTo(target.type(), reference.id()))
                        .min(Comparator.comparing(target -> !target.card().equals(from)))
                : Optional.empty();
    }

    private Optional<CardEntry> load(Target target) {
        FhirReference local = FhirReference.of(target.type() + "/" + target.id());
        return target.card().equals(card)
                ? own.find(local)
                : linked().get(target.card()).find(local).map(entry -> translate(target.card(), entry));
    }

    private CardEntry translate(CardId holder, CardEntry entry) {
        return translated.computeIfAbsent(FhirIdAndSearchIndex.globalId(holder, entry.type(), entry.id()), id -> {
            ObjectNode copy = entry.resource().deepCopy();
            entry.references()
                    .forEach(found -> translate(holder, found.reference()).ifPresent(text -> {
                        if (copy.at(found.pointer()) instanceof ObjectNode node) {
                            node.put("reference", text);
                        }
                    }));
            return new CardEntry(entry.type(), id, copy.put("id", id), entry.section(), entry.version());
        });
    }

    /** Returns the new text of a reference. */
    private Optional<String> translate(CardId holder, FhirReference reference) {
        return resolve(holder, reference)
                .map(target -> target.type() + "/" + (target.card().equals(card) ? target.id() : target.globalId()))
                .or(() -> reference
                        .type()
                        .filter(type -> reference.isLocal() && !FhirReference.isGloballyUnique(reference.id()))
                        .filter(type -> !COMPARED_TYPES.contains(type))
                        .map(type -> type + "/" + FhirIdAndSearchIndex.globalId(holder, type, reference.id())));
    }
}

package health.countersign.rules;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.rules.resource.ResourceSectionTable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds a test change that adds one resource to the card of the sample Synthea patient. The card already holds the
 * patient's other resources. Tests then modify the change or the card.
 */
final class ReviewScenario {
    private final ObjectNode resource;
    private final InMemoryCardView card;
    private final List<ObjectNode> otherEntries = new ArrayList<>();
    private final List<DisclosedEntryFields> citations = new ArrayList<>();
    private final Map<String, Optional<ChangeId>> extraTouches = new HashMap<>();
    private final Set<String> untouched = new java.util.HashSet<>();
    private Section section;
    private boolean cites = true;

    private ReviewScenario(ObjectNode resource, Set<Section> reads) {
        this.resource = resource;
        this.section = ResourceSectionTable.r4()
                .sectionOf(resource.path("resourceType").asText());
        this.card = new InMemoryCardView(reads);
        SyntheaPatientFixture.resources().stream()
                .filter(other -> !other.path("id").equals(resource.path("id")))
                .forEach(this::onCard);
    }

    /** Creates a scenario for a reviewer that reads every section. */
    static ReviewScenario of(ObjectNode resource) {
        return new ReviewScenario(resource, EnumSet.allOf(Section.class));
    }

    /** Creates a scenario for a reviewer that cannot read the medical section. */
    static ReviewScenario withoutMedical(ObjectNode resource) {
        return new ReviewScenario(resource, EnumSet.complementOf(EnumSet.of(Section.MEDICAL)));
    }

    ReviewScenario set(String pointer, Object value) {
        JsonNode parent = resource.at(JsonPointer.compile(pointer).head());
        String field = JsonPointer.compile(pointer).last().getMatchingProperty();
        JsonNode node =
                value instanceof BigDecimal number ? resource.numberNode(number) : resource.textNode(value.toString());
        if (parent instanceof ArrayNode array) {
            array.set(Integer.parseInt(field), node);
        } else {
            ((ObjectNode) parent).set(field, node);
        }
        return this;
    }

    ReviewScenario without(String... fields) {
        resource.remove(List.of(fields));
        return this;
    }

    ReviewScenario edit(java.util.function.Consumer<ObjectNode> edit) {
        edit.accept(resource);
        return this;
    }

    ReviewScenario inSection(Section other) {
        section = other;
        return this;
    }

    /** Adds another entry to the same change. */
    ReviewScenario withEntry(ObjectNode other) {
        otherEntries.add(other);
        return this;
    }

    /** Puts an entry on the card, replacing any entry with the same type and id. */
    ReviewScenario onCard(ObjectNode other) {
        CardEntry entry = InMemoryCardView.entry(other);
        card.put(InMemoryCardView.withVersion(entry, SyntheaPatientFixture.changeId(entry.name())));
        return this;
    }

    /** Puts a resource on the card with a newer version id, as if a later change had corrected it. */
    ReviewScenario correctedOnCard(ObjectNode other) {
        CardEntry entry = InMemoryCardView.entry(other);
        card.put(InMemoryCardView.withVersion(
                entry, SyntheaPatientFixture.changeId("a later version of " + entry.name())));
        return this;
    }

    ReviewScenario uncited() {
        cites = false;
        return this;
    }

    ReviewScenario citing(DisclosedEntryFields cited) {
        citations.add(cited);
        return this;
    }

    ReviewScenario touching(String name, Optional<ChangeId> base) {
        extraTouches.put(name, base);
        return this;
    }

    ReviewScenario notTouching(String name) {
        untouched.add(name);
        return this;
    }

    String name() {
        return InMemoryCardView.entry(resource).name();
    }

    List<ReviewFinding> review(ReviewRule rule) {
        return rule.check(change(), card).toList();
    }

    ReviewVerdict review(RuleSet rules) {
        return rules.review(change(), card);
    }

    private ProposedChange change() {
        List<CardEntry> entries = Stream.concat(Stream.of(resource), otherEntries.stream())
                .map(this::proposed)
                .toList();
        List<DisclosedEntryFields> cited = new ArrayList<>(citations);
        if (cites) {
            cited.addAll(everyCitation());
        }
        ProposedChange bare = change(entries, Map.of(), cited);
        Map<String, Optional<ChangeId>> touches = new HashMap<>();
        for (CardEntry entry : entries) {
            touches.put(entry.name(), Optional.empty());
            UniquenessKeyBuilder.of(entry, bare).forEach(fact -> touches.put(fact, Optional.empty()));
        }
        touches.putAll(extraTouches);
        touches.keySet().removeIf(name -> untouched.stream().anyMatch(name::startsWith));
        return change(entries, touches, cited);
    }

    private ProposedChange change(
            List<CardEntry> entries, Map<String, Optional<ChangeId>> touches, List<DisclosedEntryFields> cited) {
        return new ProposedChange(
                InMemoryCardView.CARD,
                section,
                new OrganizationId("author"),
                "test",
                entries,
                touches,
                cited,
                Optional.of(new FixedAuthorizationContext()));
    }

    /**
     * Returns a citation (proven excerpt) for each clinical resource that the claim references, built from the sample
     * patient's resources.
     */
    private List<DisclosedEntryFields> everyCitation() {
        return RequiredCitationFinder.requiredBy(resource)
                .flatMap(found -> SyntheaPatientFixture.resources().stream()
                        .filter(other -> found.reference()
                                .refersTo(
                                        other.path("resourceType").asText(),
                                        other.path("id").asText())))
                .map(CitableEntryFields::of)
                .map(summary -> summary.cite(SyntheaPatientFixture.changeId(summary.type() + "/" + summary.id())))
                .toList();
    }

    private CardEntry proposed(ObjectNode node) {
        return CardEntry.proposed(node, section);
    }
}

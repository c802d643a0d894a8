package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** The current entries of one card, in memory. Not thread-safe. */
public final class InMemoryCardView implements ReviewerCardView {
    public static final ChangeId EARLIER = new ChangeId("ab".repeat(32));
    static final CardId CARD = new CardId("5a4d1a2c-3f0e-4c9f-9d9e-1f6f2f7f0a11");

    private final Set<Section> readable;
    private final Map<String, Map<String, CardEntry>> byType = new LinkedHashMap<>();
    private final Map<String, Map<String, CardEntry>> byId = new LinkedHashMap<>();

    /** Creates an empty card on which only the given sections are readable. */
    public InMemoryCardView(Collection<Section> readable) {
        this.readable = EnumSet.copyOf(readable);
    }

    /** Stores the entries of a change, replacing earlier versions. Entries of unreadable sections are ignored. */
    public void apply(ChangeId change, Collection<CardEntry> entries) {
        entries.stream().map(entry -> withVersion(entry, change)).forEach(this::put);
    }

    /** Stores one version of an entry, replacing an earlier one. */
    public void put(CardEntry entry) {
        if (canRead(entry.section())) {
            byType.computeIfAbsent(entry.type(), type -> new LinkedHashMap<>()).put(entry.id(), entry);
            byId.computeIfAbsent(entry.id(), id -> new LinkedHashMap<>()).put(entry.type(), entry);
        }
    }

    /** Adds to the card each resource of the Bundle that matches the predicate. */
    public InMemoryCardView with(JsonNode bundle, Predicate<JsonNode> filter) {
        Stream<JsonNode> resources = bundle.path("entry").valueStream().map(entry -> entry.path("resource"));
        apply(EARLIER, resources.filter(filter).map(InMemoryCardView::entry).toList());
        return this;
    }

    /** Creates an entry for a resource, in the section of the resource's type. */
    public static CardEntry entry(JsonNode resource) {
        return CardEntry.proposed(
                resource,
                ResourceSectionTable.r4()
                        .sectionOf(resource.path("resourceType").asText()));
    }

    /** Creates a change that contains only the given entry. */
    public static ProposedChange change(
            CardEntry entry, Map<String, Optional<ChangeId>> touches, List<DisclosedEntryFields> citations) {
        return new ProposedChange(
                CARD,
                entry.section(),
                new OrganizationId("author"),
                "test",
                List.of(entry),
                touches,
                citations,
                Optional.empty());
    }

    /** Loads a Bundle from a resource file in the package of a test class. */
    public static JsonNode bundle(Class<?> test, String file) {
        return FhirJsonCodec.read(Uncheck.get(() -> IOUtils.toByteArray(test.getResource(file))));
    }

    @Override
    public boolean canRead(Section section) {
        return readable.contains(section);
    }

    @Override
    public Optional<CardEntry> find(FhirReference reference) {
        if (!reference.isLocal()) {
            return Optional.empty();
        }
        Map<String, CardEntry> found = byId.getOrDefault(reference.id(), Map.of());
        return reference.type().isPresent()
                ? Optional.ofNullable(found.get(reference.type().get()))
                : found.values().stream().findFirst();
    }

    @Override
    public Optional<CardEntry> findInBase(FhirReference reference) {
        return find(reference);
    }

    @Override
    public Stream<CardEntry> entries(String type) {
        return byType.getOrDefault(type, Map.of()).values().stream();
    }

    /** Returns a copy of the entry that is marked as written by the given change. */
    static CardEntry withVersion(CardEntry entry, ChangeId change) {
        return new CardEntry(entry.type(), entry.id(), entry.resource(), entry.section(), Optional.of(change));
    }

    @Override
    public boolean isRestricted(ChangeId change) {
        return false;
    }
}

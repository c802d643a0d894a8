package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.CitableEntryFields;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One FHIR resource of a card, as input to the review rules. Many rules need the resource's references and main fields,
 * so an entry extracts them only once. The resource must not be modified afterward.
 */
public final class CardEntry {
    private final String type;
    private final String id;
    private final JsonNode resource;
    private final Section section;
    private final Optional<ChangeId> version;
    private final String name;
    private List<FoundReference> references;
    private CitableEntryFields fields;
    private Set<String> lookupKeys;

    /**
     * Creates an entry.
     *
     * @param version the change that created this version; empty for a proposed entry
     */
    public CardEntry(String type, String id, JsonNode resource, Section section, Optional<ChangeId> version) {
        this.type = type;
        this.id = id;
        this.resource = resource;
        this.section = section;
        this.version = version;
        this.name = type + "/" + id;
    }

    /** Creates a proposed entry, taking its type and id from the resource. */
    public static CardEntry proposed(JsonNode resource, Section section) {
        return new CardEntry(text(resource, "resourceType"), text(resource, "id"), resource, section, Optional.empty());
    }

    /**
     * Returns the entry's name, which consists of its type and id, such as {@code Observation/123}. References within
     * the card use this name. A change also uses the name in its touches (the list of items that the change modifies).
     */
    public String name() {
        return name;
    }

    public String type() {
        return type;
    }

    public String id() {
        return id;
    }

    public JsonNode resource() {
        return resource;
    }

    public Section section() {
        return section;
    }

    /** Returns the change that created this version, or empty for a proposed entry. */
    public Optional<ChangeId> version() {
        return version;
    }

    /** Returns every reference in the resource, in document order. */
    public Stream<FoundReference> references() {
        if (references == null) {
            references = FoundReference.in(resource).toList();
        }
        return references.stream();
    }

    /** Returns the resource's patient, encounter, code and time; see {@link CitableEntryFields#of}. */
    public CitableEntryFields fields() {
        if (fields == null) {
            fields = CitableEntryFields.of(resource);
        }
        return fields;
    }

    /** Returns the keys under which rules can find this entry; see {@link LookupKeys#of}. */
    public Set<String> lookupKeys() {
        if (lookupKeys == null) {
            lookupKeys = LookupKeys.of(resource);
        }
        return lookupKeys;
    }

    /** Returns whether this entry has at least one of the given lookup keys. */
    public boolean hasAnyKey(Set<String> keys) {
        return keys.stream().anyMatch(lookupKeys()::contains);
    }

    /**
     * Returns whether this resource has the status {@code entered-in-error} or {@code cancelled}. Such a resource
     * remains in the history but no longer applies.
     */
    public boolean isWithdrawn() {
        String status = text(resource, "status");
        return "entered-in-error".equals(status) || "cancelled".equals(status);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CardEntry entry
                && type.equals(entry.type)
                && id.equals(entry.id)
                && section == entry.section
                && version.equals(entry.version)
                && resource.equals(entry.resource);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    private static String text(JsonNode resource, String field) {
        return resource.path(field).asText("");
    }
}

package health.countersign.domain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The optional header fields that were added in versions 2 to 5 of the format. Each is allowed only if its {@link
 * ProtocolFeature} is enabled.
 *
 * @param handover the new parties of the card, if the change replaces them (version 5 with a substitute)
 * @param readers additional readers that are not parties of the card, in ascending order. The patient has allowed them
 *     to read this change and all earlier ones.
 * @param group the content hashes (commitments) of all changes that must be committed together, including this one, in
 *     order; empty if there is no such group
 * @param erasure the data to delete, if the change is an erasure; an erasure has no other extension
 * @param audience the only organizations that may read the change, if its entries are restricted (version 3)
 * @param restrictions the restrictions that the Consents of the change impose, sorted by touch key (version 3)
 * @param relationship the provider and the payer, if the change holds a claim or entries that belong to one (version 4)
 */
public record HeaderExtensions(
        Optional<Handover> handover,
        List<OrganizationId> readers,
        List<Digest> group,
        Optional<ErasureScope> erasure,
        Optional<RestrictedAudience> audience,
        List<SharingRestriction> restrictions,
        Optional<Relationship> relationship) {

    /** The extensions of a header that has no optional fields, as in version 1 of the header format. */
    public static final HeaderExtensions NONE =
            new HeaderExtensions(Optional.empty(), List.of(), List.of(), Optional.empty());

    /** The maximum number of changes that can be grouped for an all-or-nothing commit. */
    public static final int MAX_GROUP = 8;

    private static final String HANDOVER = "handover";
    private static final String READERS = "readers";
    private static final String GROUP = "group";
    private static final String ERASURE = "erasure";
    private static final String AUDIENCE = "audience";
    private static final String RESTRICTIONS = "restrictions";
    private static final String RELATIONSHIP = "relationship";

    public HeaderExtensions {
        readers = JsonTrees.ascending(readers, READERS);
        group = List.copyOf(group);
        restrictions = List.copyOf(restrictions);
        JsonTrees.ascending(restrictions.stream().map(SharingRestriction::touch).toList(), RESTRICTIONS);
        if (group.size() == 1 || group.size() > MAX_GROUP || Set.copyOf(group).size() < group.size()) {
            throw new InvalidChangeException(
                    "a group of changes that are committed together must have 2 to " + MAX_GROUP + " distinct changes");
        }
        boolean restricts = audience.isPresent() || !restrictions.isEmpty();
        if (erasure.isPresent() && (handover.isPresent() || !readers.isEmpty() || !group.isEmpty() || restricts)) {
            throw new IllegalArgumentException(
                    "a change that erases data must do nothing else: it cannot also change the card's parties, add"
                            + " readers, restrict access or be part of an atomic group");
        }
        if (relationship.isPresent() && (audience.isEmpty() || handover.isPresent() || !readers.isEmpty())) {
            throw new IllegalArgumentException(
                    "a change with a relationship needs an audience, and cannot change the card's parties or add"
                            + " readers");
        }
    }

    /** Creates the extensions of a header that has no fields of version 3 or later. */
    public HeaderExtensions(
            Optional<Handover> handover,
            List<OrganizationId> readers,
            List<Digest> group,
            Optional<ErasureScope> erasure) {
        this(handover, readers, group, erasure, Optional.empty(), List.of(), Optional.empty());
    }

    public static HeaderExtensions of(ErasureScope erasure) {
        return new HeaderExtensions(Optional.empty(), List.of(), List.of(), Optional.of(erasure));
    }

    /** Returns the lowest version of the header format that has all of these fields. */
    public long version() {
        if (handover.flatMap(Handover::substitute).isPresent()) {
            return 5;
        }
        if (relationship.isPresent()) {
            return 4;
        }
        if (audience.isPresent() || !restrictions.isEmpty()) {
            return 3;
        }
        return equals(NONE) ? 1 : 2;
    }

    void addTo(Map<String, Object> header) {
        handover.ifPresent(next -> header.put(HANDOVER, next.tree()));
        if (!readers.isEmpty()) {
            header.put(READERS, JsonTrees.list(readers, OrganizationId::value));
        }
        if (!group.isEmpty()) {
            header.put(GROUP, JsonTrees.list(group, Digest::hex));
        }
        erasure.ifPresent(scope -> header.put(ERASURE, scope.tree()));
        audience.ifPresent(restricted -> header.put(AUDIENCE, restricted.tree()));
        if (!restrictions.isEmpty()) {
            header.put(RESTRICTIONS, JsonTrees.list(restrictions, SharingRestriction::tree));
        }
        relationship.ifPresent(sides -> header.put(RELATIONSHIP, sides.tree()));
    }

    static HeaderExtensions readFrom(StrictObjectReader header) {
        return new HeaderExtensions(
                header.optionalObject(HANDOVER, Handover::of),
                nonEmptyList(header, READERS, item -> new OrganizationId((String) item)),
                nonEmptyList(header, GROUP, item -> new Digest((String) item)),
                header.optionalObject(ERASURE, ErasureScope::of),
                header.optionalObject(AUDIENCE, RestrictedAudience::of),
                nonEmptyList(header, RESTRICTIONS, SharingRestriction::of),
                header.optionalObject(RELATIONSHIP, Relationship::of));
    }

    /**
     * Reads an optional list, and rejects a list that is present but empty. An empty list must be omitted, so that each
     * header has only one encoding.
     */
    private static <T> List<T> nonEmptyList(StrictObjectReader header, String name, Function<Object, T> reader) {
        List<T> items = header.has(name) ? header.list(name, reader) : List.of();
        if (header.has(name) && items.isEmpty()) {
            throw header.malformed(name, "'" + name + "' must not be an empty list");
        }
        return items;
    }
}

package health.countersign.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The signed, unencrypted metadata of a change. The change's content is encrypted and stored separately. The hashes in
 * {@code commitment} and {@code content} bind the content to the header.
 *
 * @param parties the parties of the card before the change, or its initial parties if the change creates the card
 * @param touches one touch (an opaque marker) for each item that the change modifies, sorted by touch key; at least one
 *     and at most {@value #MAX_TOUCHES}
 * @param requires changes of the same card that must be committed before or with this one, in ascending order
 * @param commitment a hash of the unencrypted content, computed from a Merkle tree of its salted fields
 * @param content the digest of the ciphertext and the id of the section key that encrypts it
 * @param policy the text of the section's current endorsement policy, which defines who must approve
 * @param deadline the end of the review period, with millisecond precision. An approval or refusal is accepted only if
 *     Kafka appends it no later than this time
 * @param nonce 128 random bits, so that proposing the same content twice creates two changes
 * @param extensions the optional fields that were added in later versions of the header format
 */
public record Header(
        ConsortiumVersion consortium,
        CardId card,
        Section section,
        OrganizationId author,
        Parties parties,
        List<Touch> touches,
        List<ChangeId> requires,
        Digest commitment,
        ContentReference content,
        String policy,
        Instant deadline,
        Nonce nonce,
        HeaderExtensions extensions) {

    /**
     * The maximum number of touches in a change, that is, the number of items that the change can modify. A larger
     * change, with its approvals and refusals, would not fit in a batch for the ledger.
     */
    public static final int MAX_TOUCHES = 256;

    /**
     * How far in the future a change's review deadline is allowed to be. When checking a deadline that another
     * organization set, add a tolerance for clock skew.
     */
    public static final Duration MAX_DEADLINE = Duration.ofDays(30);

    public Header {
        requires = JsonTrees.ascending(requires, "requires");
        touches = List.copyOf(touches);
        if (touches.isEmpty() || touches.size() > MAX_TOUCHES) {
            // Two touches remain for the claim itself and for the section's keys.
            throw new InvalidChangeException(("a change must modify 1 to %d items, but this change modifies %d. An item"
                            + " is a resource, or a one-time event such as billing a procedure or paying a claim. Send"
                            + " fewer resources in one change, and split a claim that bills more than %d encounters,"
                            + " procedures and other services")
                    .formatted(MAX_TOUCHES, touches.size(), MAX_TOUCHES - 2));
        }
        if (requires.size() > MAX_TOUCHES) {
            throw new InvalidChangeException("a change can depend on at most %d other changes".formatted(MAX_TOUCHES));
        }
        JsonTrees.ascending(touches.stream().map(Touch::key).toList(), "touches");
        if (!extensions.group().isEmpty() && !extensions.group().contains(commitment)) {
            throw new IllegalArgumentException(
                    "a change that is part of an atomic group must appear in the group's list of changes");
        }
        requireValidRestrictions(section, author, touches, extensions);
        deadline = Instant.ofEpochMilli(deadline.toEpochMilli());
    }

    private static void requireValidRestrictions(
            Section section, OrganizationId author, List<Touch> touches, HeaderExtensions extensions) {
        if (extensions
                .audience()
                .filter(audience -> !audience.level().appliesTo(section)
                        || !audience.members().contains(author))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "a restricted change must have a level that fits its section, and its audience must"
                            + " include its author");
        }
        if (extensions.relationship().isPresent() && !section.holdsClaims()) {
            throw new IllegalArgumentException("only a billing or insurance change can have a relationship");
        }
        if (!extensions.restrictions().stream()
                .allMatch(restriction -> section == Section.CONSENT
                        && touches.stream().map(Touch::key).anyMatch(restriction.touch()::equals))) {
            throw new IllegalArgumentException(
                    "a restriction must belong to an entry that the change writes to the consent section");
        }
    }

    /** Returns a copy of this header that refers to different encrypted content. */
    public Header withContent(ContentReference other) {
        return new Header(
                consortium,
                card,
                section,
                author,
                parties,
                touches,
                requires,
                commitment,
                other,
                policy,
                deadline,
                nonce,
                extensions);
    }

    public Optional<Handover> handover() {
        return extensions.handover();
    }

    /** Returns the member that this change adds to the card in a rescue. */
    public Optional<OrganizationId> substitute() {
        return handover().flatMap(Handover::substitute);
    }

    public List<OrganizationId> readers() {
        return extensions.readers();
    }

    public List<Digest> group() {
        return extensions.group();
    }

    public Optional<ErasureScope> erasure() {
        return extensions.erasure();
    }

    public Optional<RestrictedAudience> audience() {
        return extensions.audience();
    }

    public List<SharingRestriction> restrictions() {
        return extensions.restrictions();
    }

    public Optional<Relationship> relationship() {
        return extensions.relationship();
    }

    /** Returns whether this change has a relationship, and the organization is its provider, its payer or a reader. */
    public boolean isInRelationship(OrganizationId organization) {
        return relationship()
                .filter(relationship -> relationship.sides().contains(organization) || !isWithheldFrom(organization))
                .isPresent();
    }

    /** Returns the touch whose base is the previous change of this change's relationship. */
    public Optional<Touch> relationshipTouch() {
        return relationship().flatMap(relationship -> touch(relationship.touchKey(card)));
    }

    /** Returns whether this is a restricted change whose audience does not include the given organization. */
    public boolean isWithheldFrom(OrganizationId organization) {
        return audience()
                .filter(audience -> !audience.members().contains(organization))
                .isPresent();
    }

    /** Returns whether this change holds an ordinary claim, or entries that belong to one, and has an audience. */
    public boolean isPayerRestricted() {
        return audience()
                .filter(audience -> audience.level() == Confidentiality.NORMAL)
                .isPresent();
    }

    /**
     * Returns whether this change holds a claim, or an entry that belongs to one, for confidential care. Only the
     * treating organization, its billing office and the payer read such a change.
     */
    public boolean isConfidentialClaim() {
        return section != Section.MEDICAL && audience().isPresent() && !isPayerRestricted();
    }

    /** Returns the touches of entries and facts, without those of the section's keys and the relationship. */
    public List<Touch> contentTouches() {
        TouchKey keys = TouchKey.structural(card, TouchKey.keys(section));
        return touches.stream()
                .filter(touch -> !touch.key().equals(keys) && !touch.key().isReserved())
                .toList();
    }

    /**
     * Returns whether both changes belong to the same group, a set of changes that are committed together or not at
     * all.
     */
    public boolean inSameGroup(Header other) {
        return !group().isEmpty()
                && group().equals(other.group())
                && card.equals(other.card)
                && author.equals(other.author);
    }

    /**
     * Returns the zero-based index of this change in its group (changes that are committed together), or -1 if it has
     * no group.
     */
    public int indexInGroup() {
        return group().indexOf(commitment);
    }

    /** Returns the sections that this change erases. */
    public Set<Section> erases() {
        return erasure()
                .map(erasure -> erasure.wholeCard() ? EnumSet.allOf(Section.class) : EnumSet.of(section))
                .orElseGet(() -> EnumSet.noneOf(Section.class));
    }

    /**
     * Returns the changes that this change depends on. These are the changes listed in the header's {@code requires}
     * field, plus the changes whose data this change overwrites.
     */
    public Set<ChangeId> dependencies() {
        Set<ChangeId> dependencies = new HashSet<>(requires);
        touches.forEach(touch -> touch.base().ifPresent(dependencies::add));
        return dependencies;
    }

    /** Returns whether this change creates its card. */
    public boolean opensCard() {
        return touchesNew(TouchKey.structural(card, TouchKey.CARD));
    }

    /**
     * Returns whether this change creates the first encryption keys for its section, as opposed to rotating existing
     * keys.
     */
    public boolean startsSection() {
        return touchesNew(TouchKey.structural(card, TouchKey.keys(section)));
    }

    /** Returns whether this change creates or rotates the keys of its section. */
    public boolean createsKeys() {
        return structuralTouch(TouchKey.keys(section)).isPresent();
    }

    /**
     * Returns this change's touch for a structural item of the card, or empty if the change does not modify that item.
     * Structural items include the parties ({@link TouchKey#CARD}) and a section's keys ({@link TouchKey#keys}). This
     * method cannot find the touch of a FHIR resource, because resource names are hashed with a secret key.
     */
    public Optional<Touch> structuralTouch(String name) {
        return touch(TouchKey.structural(card, name));
    }

    private Optional<Touch> touch(TouchKey key) {
        return touches.stream().filter(touch -> touch.key().equals(key)).findFirst();
    }

    /** Returns the card's new parties if this change creates the card or replaces its parties. */
    public Optional<Parties> newParties() {
        return opensCard() ? Optional.of(parties) : handover().map(next -> Parties.of(next.parties()));
    }

    private boolean touchesNew(TouchKey key) {
        return touches.contains(new Touch(key, Optional.empty()));
    }

    /** Returns the JSON tree that is signed and hashed. */
    public Map<String, Object> tree() {
        Map<String, Object> tree = boundTree();
        tree.put("commitment", commitment.hex());
        tree.put("content", content.tree());
        return tree;
    }

    /**
     * Returns the header fields that serve as authenticated data when the content is encrypted, as a JSON tree. These
     * are all fields except {@code commitment} and {@code content}.
     */
    public Map<String, Object> boundTree() {
        Map<String, Object> tree = JsonTrees.object(
                "v",
                extensions.version(),
                "consortium",
                consortium.tree(),
                "card",
                card.value(),
                "section",
                section.wire(),
                "author",
                author.value(),
                "parties",
                parties.tree(),
                "touches",
                JsonTrees.list(touches, Touch::tree),
                "requires",
                JsonTrees.list(requires, ChangeId::hex),
                "policy",
                policy,
                "deadline",
                deadline.toEpochMilli(),
                "nonce",
                nonce.hex());
        extensions.addTo(tree);
        return tree;
    }

    /** Parses a header strictly. */
    public static Header of(Object tree) {
        return StrictObjectReader.readRoot(tree, fields -> {
            HeaderExtensions extensions = HeaderExtensions.readFrom(fields);
            fields.constant("v", extensions.version());
            return new Header(
                    fields.object("consortium", ConsortiumVersion::of),
                    fields.value("card", CardId::new),
                    fields.value("section", Section::of),
                    fields.value("author", OrganizationId::new),
                    new Parties(fields.optionalList("parties", item -> new OrganizationId((String) item))),
                    fields.list("touches", Touch::of),
                    fields.values("requires", ChangeId::new),
                    fields.value("commitment", Digest::new),
                    fields.object("content", ContentReference::of),
                    fields.string("policy"),
                    Instant.ofEpochMilli(fields.integer("deadline")),
                    fields.value("nonce", Nonce::new),
                    extensions);
        });
    }
}

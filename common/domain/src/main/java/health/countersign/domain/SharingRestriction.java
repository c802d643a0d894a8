package health.countersign.domain;

import java.time.Instant;
import java.util.List;

/**
 * A patient's restriction on sharing a card, as the header of a change publishes it. The restriction repeats what one
 * Consent in that change says, so that members that cannot read the Consent can obey it too. It applies until a later
 * change modifies the same Consent.
 *
 * @param touch the touch key of the Consent
 * @param excluded the excluded organizations, in ascending order; empty if the patient opts out of sharing altogether
 * @param from the start of the restriction, with millisecond precision
 * @param until the end of the restriction, exclusive; {@link #NO_END} if the patient set none
 */
public record SharingRestriction(TouchKey touch, List<OrganizationId> excluded, Instant from, Instant until) {

    /** The start of a restriction that has no start date. No restriction starts earlier. */
    public static final Instant NO_START = Instant.EPOCH;

    /** The end of a restriction that has no end date. No restriction ends later. */
    public static final Instant NO_END = Instant.parse("+10000-01-01T00:00:00Z");

    public SharingRestriction {
        excluded = JsonTrees.ascending(excluded, "excluded");
        from = Instant.ofEpochMilli(from.toEpochMilli());
        until = Instant.ofEpochMilli(until.toEpochMilli());
        if (from.isBefore(NO_START) || until.isAfter(NO_END) || !from.isBefore(until)) {
            throw new IllegalArgumentException("a restriction must start before it ends, between 1970 and 9999");
        }
    }

    public boolean isOptOut() {
        return excluded.isEmpty();
    }

    /** Returns whether the restriction denies the card to an organization. An opt-out denies it to all of them. */
    public boolean appliesTo(OrganizationId organization) {
        return isOptOut() || excluded.contains(organization);
    }

    public boolean isInEffect(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }

    Object tree() {
        return JsonTrees.object(
                "touch", touch.hex(),
                "excluded", JsonTrees.list(excluded, OrganizationId::value),
                "from", from.toEpochMilli(),
                "until", until.toEpochMilli());
    }

    static SharingRestriction of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new SharingRestriction(
                        fields.value("touch", TouchKey::new),
                        fields.values("excluded", OrganizationId::new),
                        Instant.ofEpochMilli(fields.integer("from")),
                        Instant.ofEpochMilli(fields.integer("until"))));
    }
}

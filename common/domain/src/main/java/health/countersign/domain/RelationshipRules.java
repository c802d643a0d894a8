package health.countersign.domain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules of {@link ProtocolFeature#RELATIONSHIPS} that need only headers. For a change with a {@link Relationship},
 * they replace the writers and the endorsement policy of its section.
 */
public record RelationshipRules(Epoch epoch) {
    /** Returns whether a change has a relationship where it needs one, and touches no item of another relationship. */
    boolean hasValidForm(Header header) {
        if (!epoch.allows(ProtocolFeature.RELATIONSHIPS)) {
            return header.relationship().isEmpty();
        }
        List<TouchKey> reserved = header.touches().stream()
                .map(Touch::key)
                .filter(TouchKey::isReserved)
                .toList();
        return header.relationship()
                .map(relationship -> reserved.equals(List.of(relationship.touchKey(header.card())))
                        && !touchesStructure(header)
                        && relationship.sides().stream()
                                .allMatch(side ->
                                        epoch.currentOrFormerMember(side).isPresent()))
                .orElseGet(() -> reserved.isEmpty() && !needsRelationship(header));
    }

    /** Only Coverages, which all parties read, and erasures have no relationship. */
    private static boolean needsRelationship(Header header) {
        return header.erasure().isEmpty()
                && (header.section() == Section.BILLING
                        || (header.section() == Section.INSURANCE
                                && header.audience().isPresent()));
    }

    private static boolean touchesStructure(Header header) {
        return Stream.concat(
                        Stream.of(TouchKey.CARD),
                        Stream.of(Section.values())
                                .flatMap(section -> Stream.of(TouchKey.keys(section), TouchKey.erasure(section))))
                .anyMatch(name -> header.structuralTouch(name).isPresent());
    }

    /**
     * Returns whether a change replaces only items that belong to its relationship, or to none if it has none.
     *
     * @param origins looks up the base of a touch. A base that it does not know passes.
     */
    public boolean ownsBases(Header header, Function<ChangeId, Optional<ChangeOrigin>> origins) {
        if (!epoch.allows(ProtocolFeature.RELATIONSHIPS)) {
            return true;
        }
        return header.touches().stream()
                        .filter(touch -> !touch.key().isReserved())
                        .flatMap(touch -> touch.base().stream())
                        .distinct()
                        .flatMap(base -> origins.apply(base).stream())
                        .allMatch(base -> mayReplace(header, base))
                && header.relationship().stream()
                        .allMatch(relationship -> epoch.isParty(header.parties(), relationship.provider())
                                || continuesRelationship(header, origins));
    }

    /** A change from before the feature could have any touch key, so it does not start a relationship. */
    private static boolean continuesRelationship(Header header, Function<ChangeId, Optional<ChangeOrigin>> origins) {
        return header.relationshipTouch()
                .flatMap(Touch::base)
                .filter(base -> origins.apply(base).stream()
                        .allMatch(origin -> origin.relationship().isPresent()))
                .isPresent();
    }

    /** An older entry joins a relationship only with the signature of its author. */
    private static boolean mayReplace(Header header, ChangeOrigin base) {
        if (header.relationship().isEmpty() || base.relationship().isPresent()) {
            return base.relationship().equals(header.relationship());
        }
        return base.section() == header.section()
                && (base.author().equals(header.author())
                        || header.relationship().get().sides().contains(base.author()));
    }

    /** Returns whether a member other than the author may approve or refuse a change with a relationship. */
    boolean mayRespond(Header header, OrganizationId member) {
        return header.isInRelationship(member) || (isAuthorAlone(header) && epoch.isParty(header.parties(), member));
    }

    /** Returns whether a change has a relationship in which its author is the only current member. */
    public boolean isAuthorAlone(Header header) {
        return header.relationship().isPresent()
                && otherSides(header).isEmpty()
                && otherReaders(header).isEmpty();
    }

    /**
     * Returns the policy of a change with a relationship. The provider and the payer sign, and so does a second reader
     * if there is one. If the author is alone, any other party approves the header.
     *
     * @throws UnsatisfiablePolicyException if the author is alone, and the card has no other party
     */
    ResolvedPolicy resolve(Header header) {
        List<OrganizationId> sides = otherSides(header);
        List<OrganizationId> alternatives =
                isAuthorAlone(header) ? others(header, epoch.members(header.parties())) : otherReaders(header);
        List<ResolvedPolicy> required = new ArrayList<>(singles(sides));
        if (!alternatives.isEmpty() && Collections.disjoint(alternatives, sides)) {
            required.add(new ResolvedPolicy.Threshold(1, singles(alternatives)));
        }
        if (required.isEmpty()) {
            throw new UnsatisfiablePolicyException(header.section(), header.author());
        }
        return new ResolvedPolicy.Threshold(required.size(), required);
    }

    private List<OrganizationId> otherSides(Header header) {
        return others(header, header.relationship().orElseThrow().sides());
    }

    private List<OrganizationId> otherReaders(Header header) {
        return others(header, header.audience().orElseThrow().members()).stream()
                .filter(member -> epoch.document().reads(member, header.section()))
                .toList();
    }

    private List<OrganizationId> others(Header header, List<OrganizationId> organizations) {
        return organizations.stream()
                .filter(each -> !each.equals(header.author())
                        && epoch.document().organization(each).isPresent())
                .toList();
    }

    private static List<ResolvedPolicy> singles(List<OrganizationId> members) {
        return members.stream().<ResolvedPolicy>map(ResolvedPolicy.Single::new).toList();
    }
}

package health.countersign.fhirapi.search;

import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Describes which data this organization can see and how current that data is.
 *
 * @param reads tests whether the organization is allowed to read a section
 * @param behind whether the organization's local database may lag behind the ledger
 * @param left whether the organization has left the consortium
 * @param names maps an organization id to its display name
 * @param epoch the current state of the consortium; empty if responses need no notice that sharing is paused
 */
public record OrganizationDataVisibility(
        Predicate<Section> reads, boolean behind, boolean left, UnaryOperator<String> names, Optional<Epoch> epoch) {
    /** An instance that allows reading every section. It is used to read back data that the caller has just written. */
    public static final OrganizationDataVisibility ALL =
            new OrganizationDataVisibility(section -> true, false, false, id -> id, Optional.empty());

    private static final String PROVENANCE = "Provenance";

    public static OrganizationDataVisibility of(LocalMember self, boolean behind) {
        return new OrganizationDataVisibility(
                self::reads,
                behind,
                self.hasLeft(),
                id -> self.epoch()
                        .currentOrFormerMember(new OrganizationId(id))
                        .map(Organization::name)
                        .orElse(id),
                Optional.of(self.epoch()));
    }

    /** Returns a copy that causes no warnings about the organization as a whole. */
    OrganizationDataVisibility withoutGlobalGaps() {
        return new OrganizationDataVisibility(reads, false, false, names, epoch);
    }

    /**
     * Throws a 403 error if this organization is not allowed to read the section that holds a resource type. Returning
     * an empty search result instead would wrongly suggest that no such resources exist.
     */
    public void require(String type) {
        if (!reads(type)) {
            throw Problems.forbidden(
                    "This organization does not have read access to the %s section, which contains %s resources."
                            .formatted(ResourceSectionTable.r4().sectionOf(type), type));
        }
    }

    /** Returns whether this organization is allowed to read the section that holds a resource type. */
    public boolean reads(String type) {
        return type.equals(PROVENANCE)
                || !ResourceSectionTable.r4().supports(type)
                || reads.test(ResourceSectionTable.r4().sectionOf(type));
    }
}

package health.countersign.member.profile;

import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;

/** Finds the billing offices of providers. An instance serves one request. */
public final class OfficeFinder {
    private final Epoch epoch;
    private final ProfileRepository profiles;

    public OfficeFinder(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.profiles = new ProfileRepository(epoch, session);
    }

    /**
     * Returns a provider's billing offices among the parties of a card. If its profile lists none, its office is the
     * only one among its partners, or else the consortium's only one. A card's only office can be a competitor's.
     */
    public List<OrganizationId> officesOf(OrganizationId provider, List<OrganizationId> parties) {
        List<OrganizationId> listed = profiles.acceptedBy(provider)
                .getOrDefault(provider, MemberProfile.EMPTY)
                .offices();
        if (!listed.isEmpty()) {
            return listed.stream().filter(parties::contains).toList();
        }
        return onlyOfficeAmong(epoch.document().partners().getOrDefault(provider, List.of()))
                .or(() -> onlyOfficeAmong(epoch.members()))
                .filter(parties::contains)
                .stream()
                .toList();
    }

    /** Returns whether a member is one of a provider's billing offices, on any card. */
    public boolean isOffice(OrganizationId member, OrganizationId provider) {
        return !officesOf(provider, List.of(member)).isEmpty();
    }

    /** Returns the only one of some members that does nothing but billing. */
    public Optional<OrganizationId> onlyOfficeAmong(List<OrganizationId> members) {
        List<OrganizationId> offices = members.stream()
                .flatMap(member -> epoch.document().organization(member).stream())
                .filter(member -> member.roles().contains(Role.BILLING)
                        && !member.isInsurer()
                        && !member.roles().contains(Role.MEDICAL))
                .map(Organization::id)
                .distinct()
                .toList();
        return offices.size() == 1 ? Optional.of(offices.getFirst()) : Optional.empty();
    }
}

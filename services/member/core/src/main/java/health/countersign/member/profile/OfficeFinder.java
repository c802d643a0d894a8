package health.countersign.member.profile;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import java.util.List;
import java.util.Optional;

/** Finds the billing offices of providers. An instance serves one request. */
public final class OfficeFinder {
    private final Epoch epoch;
    private final ProfileRepository profiles;
    private final SiteCardTable sites;

    public OfficeFinder(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.profiles = new ProfileRepository(epoch, session);
        this.sites = new SiteCardTable(session);
    }

    /**
     * Returns a provider's billing offices among the parties of a card. If its profile lists none, its office is the
     * only one among its partners, or else the consortium's only one. A card's only office can be a competitor's.
     */
    public List<OrganizationId> officesOf(OrganizationId provider, List<OrganizationId> parties) {
        return officesOf(Participant.of(provider), parties);
    }

    /** Works like {@link #officesOf(OrganizationId, List)}. A site has only the offices that its own profile lists. */
    public List<OrganizationId> officesOf(Participant provider, List<OrganizationId> parties) {
        List<OrganizationId> listed = profiles.of(provider).offices();
        if (!listed.isEmpty() || provider.site().isPresent()) {
            return listed.stream().filter(parties::contains).toList();
        }
        return onlyOfficeAmong(epoch.document().partners().getOrDefault(provider.member(), List.of()))
                .or(() -> onlyOfficeAmong(epoch.members()))
                .filter(parties::contains)
                .stream()
                .toList();
    }

    /** Returns whether a member is one of a provider's billing offices, on any card. */
    public boolean isOffice(OrganizationId member, OrganizationId provider) {
        return !officesOf(provider, List.of(member)).isEmpty();
    }

    /** Returns whether a member is a billing office of a provider, or of one of that provider's sites on a card. */
    public boolean isOfficeOn(CardId card, OrganizationId member, OrganizationId provider) {
        return sites.withSites(provider, card).stream()
                .anyMatch(each -> !officesOf(each, List.of(member)).isEmpty());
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

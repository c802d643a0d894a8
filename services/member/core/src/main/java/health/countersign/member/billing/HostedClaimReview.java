package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Header;
import health.countersign.domain.Relationship;
import health.countersign.domain.SiteId;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets a host review the change of a relationship as its site would as a member. The ledger's rules take all sites
 * of a host for one provider, so only the host can keep them apart.
 *
 * @param firstEntry the first of the change's entries, which all name the same site
 */
public record HostedClaimReview(LocalMember self, SqlSession session, Header header, JsonNode firstEntry) {
    /** Returns whether the change's site has the card, and owns every version that the change replaces. */
    public boolean isWithinSite() {
        SiteCardTable sites = new SiteCardTable(session);
        Optional<SiteId> site = site();
        return !isProvider()
                || (site.stream().allMatch(own -> sites.find(own, header.card()).isPresent())
                        && header.contentTouches().stream()
                                .flatMap(touch -> touch.base().stream())
                                .distinct()
                                .allMatch(base -> sites.ownerOf(base).equals(site)));
    }

    /** Runs a review without the claims of other sites, which must neither block the change nor appear in a finding. */
    public <T> T run(Supplier<T> review) {
        return session.asSite(site(), _ -> review.get());
    }

    private Optional<SiteId> site() {
        return SiteTag.providerOf(self.id(), firstEntry).site().filter(_ -> isProvider());
    }

    private boolean isProvider() {
        return header.relationship().map(Relationship::provider).equals(Optional.of(self.id()));
    }
}

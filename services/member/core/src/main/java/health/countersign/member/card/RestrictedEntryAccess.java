package health.countersign.member.card;

import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeOrigin;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.RelationshipRules;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which organizations may read and write the restricted entries of a card. */
public record RestrictedEntryAccess(LocalMember self, SqlSession session) {

    /**
     * Returns whether a change's confidentiality level allows an organization to read the change. A committed
     * restricted change may be read by its audience, and by the organizations that the patient currently names. Unless
     * a restriction applies to them, a claim may also be read by its provider's new offices or, without a relationship,
     * by all except the other insurers. A confidential claim may be read only by its audience.
     */
    public boolean mayRead(Proposal change, OrganizationId organization, Instant now) {
        Header header = change.header();
        return !header.isWithheldFrom(organization)
                || (self.document().reads(organization, header.section())
                        && mayJoinAudience(header, organization, now)
                        && new PeerHistoryAccessPolicy(self, session, header.card())
                                .grantsAccess(change, organization));
    }

    /**
     * Returns whether a change modifies only items that its author may modify without a review of the content. A
     * restricted change may replace only its author's own medical entries, and only its author may replace a restricted
     * version.
     */
    public static boolean touchesOnlyOwnEntries(SqlSession session, Header header) {
        if (header.section() != Section.MEDICAL || header.erasure().isPresent()) {
            return true;
        }
        boolean restricted = header.audience().isPresent();
        return !(restricted && touchesOtherSections(header))
                && header.contentTouches().stream()
                        .flatMap(touch -> touch.base().stream())
                        .distinct()
                        .flatMap(base -> findHeader(session, base).stream())
                        .filter(base -> restricted || base.audience().isPresent())
                        .allMatch(base -> base.author().equals(header.author()) && base.section() == Section.MEDICAL);
    }

    /** Returns whether a change builds on no change of another relationship, according to the stored headers. */
    public static boolean ownsBases(Epoch epoch, SqlSession session, Header header) {
        return new RelationshipRules(epoch)
                .ownsBases(header, base -> findHeader(session, base).map(ChangeOrigin::of));
    }

    private boolean mayJoinAudience(Header header, OrganizationId organization, Instant now) {
        if (header.isConfidentialClaim()) {
            return false;
        }
        if (header.relationship().isPresent()) {
            return isNewOffice(header, organization, now);
        }
        return header.isPayerRestricted()
                ? !new PayerAudience(self.epoch()).readsOnlyOwnClaims(organization)
                        && !CardRestrictions.forAuthor(session, header.card(), now, Set.of())
                                .applyTo(organization)
                : new ConsentAccessEvaluator(self, session, header.card())
                        .named(header.audience().orElseThrow().level(), now)
                        .containsKey(organization);
    }

    private boolean isNewOffice(Header header, OrganizationId organization, Instant now) {
        OrganizationId provider = header.relationship().orElseThrow().provider();
        SiteCardTable sites = new SiteCardTable(session);
        // Only the content names a claim's site. A site's new office could not tell which claims to ask for.
        boolean isOfMember = self.id().equals(provider)
                ? sites.ownerOf(ChangeId.of(header)).isEmpty()
                : sites.withSites(provider, header.card()).size() == 1;
        // A third member's copy of the provider's profile can be out of date.
        return (self.id().equals(provider) || self.id().equals(organization))
                && isOfMember
                && new OfficeFinder(self.epoch(), session).isOffice(organization, provider)
                && !CardRestrictions.forAuthor(session, header.card(), now, Set.of())
                        .applyTo(organization);
    }

    private static boolean touchesOtherSections(Header header) {
        return Stream.of(Section.values())
                .anyMatch(section ->
                        header.structuralTouch(TouchKey.erasure(section)).isPresent()
                                || (section != header.section()
                                        && header.structuralTouch(TouchKey.keys(section))
                                                .isPresent()));
    }

    /** Returns the header of a committed or proposed change. */
    public static Optional<Header> findHeader(SqlSession session, ChangeId change) {
        return new CommittedChangeTable(session)
                .find(change)
                .map(committed -> committed.evidence().header())
                .or(() -> new ProposalTable(session).proposal(change).map(Proposal::header));
    }
}

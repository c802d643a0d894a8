package health.countersign.member.reviewer;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Relationship;
import health.countersign.domain.Section;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The checks of a change with a {@link Relationship} that need the card's history or a profile, but no content. */
record RelationshipHeaderCheck(LocalMember self, SqlSession session) {
    /** Returns the reason to refuse a change, with or without a relationship, if there is one. */
    Optional<MandatoryRefusalReason> findViolation(Epoch epoch, Header header) {
        if (!RestrictedEntryAccess.ownsBases(epoch, session, header)) {
            return Optional.of(MandatoryRefusalReason.CLAIM_FOREIGN);
        }
        return header.relationship()
                .filter(relationship -> !hasFitAudience(epoch, header, relationship))
                .map(_ -> MandatoryRefusalReason.AUDIENCE_UNFIT);
    }

    /**
     * If the provider has no known office, a reader leaves the check to the content, which shows who has billed. Only
     * the content shows which of a host's sites is the provider.
     */
    private boolean hasFitAudience(Epoch epoch, Header header, Relationship relationship) {
        List<OrganizationId> audience = header.audience().orElseThrow().members();
        PeerHistoryAccessPolicy history = new PeerHistoryAccessPolicy(self, session, header.card());
        OfficeFinder offices = new OfficeFinder(epoch, session);
        boolean checksOffices = judgesAudience(header)
                && (!self.reads(header)
                        || new SiteCardTable(session)
                                .withSites(relationship.provider(), header.card()).stream()
                                        .noneMatch(provider -> offices.officesOf(provider, epoch.members())
                                                .isEmpty()));
        Predicate<OrganizationId> mayRead = member -> epoch.document().reads(member, header.section())
                && (epoch.isParty(header.parties(), member) || history.isOrWasParty(member));
        return audience.stream().allMatch(mayRead)
                && relationship.sides().stream().filter(mayRead).allMatch(audience::contains)
                && (!checksOffices
                        || audience.stream()
                                .allMatch(member -> relationship.sides().contains(member)
                                        || offices.isOfficeOn(header.card(), member, relationship.provider())));
    }

    /**
     * Returns whether this organization checks the offices in a change's audience. Copies of a profile can be out of
     * date, so that is left to the provider, which must sign for as long as it is a member.
     */
    boolean judgesAudience(Header header) {
        OrganizationId provider = header.relationship().orElseThrow().provider();
        return provider.equals(self.id())
                || self.document().organization(provider).isEmpty();
    }

    /**
     * Returns whether this organization reviews a change against its own changes that have not reached Kafka. Other
     * relationships and linked cards share no touch, so the provider must not sign two conflicting changes. Within one
     * relationship, the change that reaches Kafka first wins, and refusing it would let both fail.
     */
    boolean countsOwnUnsentChanges(Header header) {
        return header.relationship()
                        .filter(sides -> sides.provider().equals(self.id()))
                        .isPresent()
                && Stream.of(Section.BILLING, Section.INSURANCE)
                        .flatMap(section -> new TouchVersionTable(session).pending(header.card(), section).stream())
                        .filter(change ->
                                new ProposalTable(session).state(change).equals(Optional.of(ProposalState.SUBMITTED)))
                        .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                        .noneMatch(unsent -> unsent.relationship().equals(header.relationship()));
    }
}

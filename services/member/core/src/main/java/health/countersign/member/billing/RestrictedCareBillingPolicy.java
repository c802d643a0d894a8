package health.countersign.member.billing;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Decides which billing offices may bill the restricted care of a provider. */
public record RestrictedCareBillingPolicy(LocalMember self, SqlSession session, Instant now) {

    /**
     * Returns the offices of a provider and of its sites among the parties of a card, with the further parties of
     * {@link #officesOf(Participant, CardId, Confidentiality)}.
     */
    public List<OrganizationId> officesOf(OrganizationId provider, CardId card, Confidentiality level) {
        return new SiteCardTable(session)
                .withSites(provider, card).stream()
                        .flatMap(each -> officesOf(each, card, level).stream())
                        .distinct()
                        .toList();
    }

    /**
     * Returns the provider's offices among the parties of a card. Unless its office is the card's only one, the result
     * also has the parties with the billing role that a Consent names as readers of the given level.
     */
    private List<OrganizationId> officesOf(Participant provider, CardId card, Confidentiality level) {
        List<OrganizationId> parties = new CardTable(session)
                .expectedParties(card)
                .map(self.epoch()::members)
                .orElse(List.of());
        RelationshipResolver resolver = new RelationshipResolver(self.epoch(), session);
        List<OrganizationId> offices = resolver.offices().officesOf(provider, parties);
        if (resolver.offices()
                .onlyOfficeAmong(parties)
                .filter(offices::contains)
                .isPresent()) {
            return offices;
        }
        Map<OrganizationId, ChangeId> named = new ConsentAccessEvaluator(self, session, card).named(level, now);
        return parties.stream()
                .flatMap(party -> self.document().organization(party).stream())
                .filter(party -> party.roles().contains(Role.BILLING))
                .map(Organization::id)
                .filter(party -> offices.contains(party) || named.containsKey(party))
                .toList();
    }

    /** Returns whether an organization may bill the entries of a restricted medical change for its author. */
    public boolean billsFor(OrganizationId office, Header restricted) {
        return billsFor(office, restricted, restricted.card());
    }

    /** Works like {@link #billsFor(OrganizationId, Header)} for a claim on the change's card or on a linked card. */
    public boolean billsFor(OrganizationId office, Header restricted, CardId card) {
        Participant author =
                new Participant(restricted.author(), new SiteCardTable(session).siteOf(ChangeId.of(restricted)));
        return restricted
                .audience()
                .filter(audience -> officesOf(author, card, audience.level()).contains(office))
                .isPresent();
    }
}

package health.countersign.member.billing;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Finds the billing office that handles the confidential claims of a card. */
public record BillingOfficeResolver(LocalMember self, SqlSession session, Instant now) {

    /**
     * Returns the card's only party that does nothing but billing. If there is no such party or there are several,
     * returns the parties with the billing role that a Consent names as readers of the given level.
     */
    public List<OrganizationId> of(CardId card, Confidentiality level) {
        List<Organization> billers = new CardTable(session)
                .expectedParties(card).stream()
                        .flatMap(parties -> self.epoch().members(parties).stream())
                        .flatMap(party -> self.document().organization(party).stream())
                        .filter(party -> party.roles().contains(Role.BILLING))
                        .toList();
        List<OrganizationId> offices = billers.stream()
                .filter(party -> !party.isInsurer() && !party.roles().contains(Role.MEDICAL))
                .map(Organization::id)
                .toList();
        if (offices.size() == 1) {
            return offices;
        }
        Map<OrganizationId, ChangeId> named = new ConsentAccessEvaluator(self, session, card).named(level, now);
        return billers.stream().map(Organization::id).filter(named::containsKey).toList();
    }

    /** Returns whether an organization may bill the entries of a restricted medical change for its author. */
    public boolean billsFor(OrganizationId office, Header restricted) {
        return restricted
                .audience()
                .filter(audience -> of(restricted.card(), audience.level()).contains(office))
                .isPresent();
    }
}

package health.countersign.member.card;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.RelationshipRules;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import java.util.List;

/**
 * Decides which parties store an escrow copy of a change. They cannot decrypt the copy, but they return it to an author
 * that has lost its data. See ADR 50.
 */
public record EscrowPolicy(LocalMember self) {

    /**
     * Returns the medical parties from which a restricted medical change is withheld, or a change whose author is
     * alone in its relationship. Any other change commits only with the approval of a second organization.
     */
    public List<OrganizationId> holders(Header header) {
        if (header.audience().isEmpty()) {
            return List.of();
        }
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        if (header.section() != Section.MEDICAL && !new RelationshipRules(epoch).isAuthorAlone(header)) {
            return List.of();
        }
        return epoch.readers(Section.MEDICAL, header.parties()).stream()
                .filter(header::isWithheldFrom)
                .toList();
    }
}

package health.countersign.member.card;

import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import java.util.List;

/**
 * Decides which parties store an escrow copy of a change. They cannot decrypt the copy, but they return it to an author
 * that has lost its data. See ADR 50.
 */
public record EscrowPolicy(LocalMember self) {

    /**
     * Returns the medical parties from which a restricted medical change is withheld. No other change needs copies,
     * because it commits only with the approval of a second organization that has read it.
     */
    public List<OrganizationId> holders(Header header) {
        if (header.audience().isEmpty() || header.section() != Section.MEDICAL) {
            return List.of();
        }
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        return epoch.readers(header.section(), header.parties()).stream()
                .filter(header::isWithheldFrom)
                .toList();
    }
}

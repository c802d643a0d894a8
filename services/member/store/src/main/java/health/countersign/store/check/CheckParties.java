package health.countersign.store.check;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import java.util.stream.Stream;

/**
 * The members that read a check.
 *
 * @param office the payee's billing office, or the payee if it bills for itself
 */
public record CheckParties(OrganizationId payer, OrganizationId payee, OrganizationId office) {
    /** Returns the distinct members. */
    public Parties all() {
        return Parties.of(Stream.of(payer, payee, office).distinct().toList());
    }

    /** Returns whether a member is the payee or its billing office. */
    public boolean isPayeeSide(OrganizationId member) {
        return member.equals(payee) || member.equals(office);
    }
}

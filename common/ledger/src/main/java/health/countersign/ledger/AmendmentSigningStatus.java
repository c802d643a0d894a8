package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.OrganizationId;
import java.util.List;

/**
 * The signing status of an amendment.
 *
 * @param amendment the amendment with only its valid signatures
 * @param signed the organizations that have given all signatures required of them, in ascending order
 * @param missing the organizations that may sign but have not, in ascending order
 * @param required the missing organizations without which the amendment cannot take effect, in ascending order
 * @param isComplete whether the amendment has enough signatures for its epoch to be sealed
 */
public record AmendmentSigningStatus(
        Amendment amendment,
        List<OrganizationId> signed,
        List<OrganizationId> missing,
        List<OrganizationId> required,
        boolean isComplete) {
    public AmendmentSigningStatus {
        signed = List.copyOf(signed);
        missing = List.copyOf(missing);
        required = List.copyOf(required);
    }
}

package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.OrganizationId;
import java.util.List;

/**
 * The signing status of an amendment (a new version of the consortium document).
 *
 * @param amendment the amendment with only its valid signatures
 * @param signed the organizations that have given all signatures required of them, in ascending order
 * @param missing the organizations that are entitled to sign but have not signed, in ascending order
 * @param required those organizations in {@code missing} whose signature is mandatory, in ascending order
 * @param isComplete whether the amendment has enough signatures to be written to the ledger as a new epoch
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

package health.countersign.claims.check;

import health.countersign.domain.OrganizationId;
import health.countersign.store.check.CheckFields;
import health.countersign.store.check.CheckFile;
import health.countersign.store.check.CheckHeading;
import java.util.Optional;
import java.util.UUID;

/**
 * A check as its payer submits it.
 *
 * @param payee the member that the payer names as the payee
 * @param office the member that the payer names as the payee's billing office
 */
record CheckRequest(
        UUID id,
        CheckHeading heading,
        CheckFile file,
        Optional<OrganizationId> payee,
        Optional<OrganizationId> office) {
    /** Parses a request body. Throws a {@link MalformedException} if it is invalid or does not balance. */
    public static CheckRequest parse(UUID id, byte[] body) {
        CheckFields fields = CheckFields.parse(body);
        CheckFields payee = fields.object("payee");
        return new CheckRequest(
                id,
                CheckHeading.of(fields),
                CheckFile.ofRequest(fields),
                payee.member("member"),
                payee.member("office"));
    }
}

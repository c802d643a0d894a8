package health.countersign.domain;

import java.util.Map;

/**
 * An organization's signed statement that it has deleted its copy of all data covered by an erasure.
 *
 * @param signature made with the approval key that the organization had when it signed
 */
public record ErasureReceipt(ChangeId change, OrganizationId organization, Signature signature) {

    /** Returns the bytes that an organization signs to confirm that it has deleted the erased data. */
    public static byte[] signedBytes(ChangeId change, OrganizationId organization) {
        return SigningDomain.ERASURE.bytes(
                JsonTrees.object("v", 1L, "change", change.hex(), "organization", organization.value()));
    }

    /**
     * Returns whether this receipt has a valid signature. The organization may have rotated its key since signing, so
     * this method tries the keys from every consortium version up to {@code epoch}.
     */
    public boolean verifies(Epoch epoch, SignatureVerifier verifier) {
        byte[] bytes = signedBytes(change, organization);
        return epoch.all().stream()
                .flatMap(version -> version.approvalKey(organization).stream())
                .distinct()
                .anyMatch(key -> verifier.verifies(key, bytes, signature));
    }

    Map<String, Object> fields() {
        return JsonTrees.object(
                "change", change.hex(), "organization", organization.value(), "signature", signature.base64());
    }

    static ErasureReceipt of(StrictObjectReader fields) {
        return new ErasureReceipt(
                fields.value("change", ChangeId::new),
                fields.value("organization", OrganizationId::new),
                fields.value("signature", Signature::new));
    }
}

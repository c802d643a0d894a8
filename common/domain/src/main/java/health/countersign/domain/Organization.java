package health.countersign.domain;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A member of the consortium, as listed in the consortium document. */
public record Organization(OrganizationId id, String name, Set<Role> roles, Keys keys) {
    public Organization {
        roles = Set.copyOf(roles);
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("an organization must have at least one role");
        }
        if (name.isBlank()) {
            throw new IllegalArgumentException("an organization's name must not be blank");
        }
    }

    /**
     * The four public keys of an organization, each with a single purpose. The wrapping key is an X25519 key for
     * encryption. The other three are Ed25519 keys for signatures.
     */
    public record Keys(PublicKey approval, PublicKey seal, PublicKey recovery, PublicKey wrapping) {
        public Keys {
            if (new HashSet<>(List.of(approval, seal, recovery, wrapping)).size() != 4) {
                throw new IllegalArgumentException(
                        "an organization's approval, seal, recovery and wrapping keys must all be different");
            }
        }

        /** Returns the keys as they appear in the consortium document. */
        public Map<String, Object> tree() {
            return JsonTrees.object(
                    "approval", approval.base64(),
                    "seal", seal.base64(),
                    "recovery", recovery.base64(),
                    "wrapping", wrapping.base64());
        }

        static Keys of(Object tree) {
            return StrictObjectReader.read(
                    tree,
                    fields -> new Keys(
                            fields.value("approval", PublicKey::new),
                            fields.value("seal", PublicKey::new),
                            fields.value("recovery", PublicKey::new),
                            fields.value("wrapping", PublicKey::new)));
        }
    }

    /** Returns the organization as it appears in the consortium document. */
    public Map<String, Object> tree() {
        return JsonTrees.object(
                "id", id.value(),
                "name", name,
                "roles", JsonTrees.list(new TreeSet<>(roles), Role::value),
                "keys", keys.tree());
    }

    /** Returns whether the organization provides care or bills for it. */
    public boolean isProvider() {
        return roles.contains(Role.MEDICAL) || roles.contains(Role.BILLING);
    }

    public boolean isInsurer() {
        return roles.contains(Role.INSURANCE);
    }

    /** Parses an organization strictly. */
    public static Organization of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new Organization(
                        fields.value("id", OrganizationId::new),
                        fields.string("name"),
                        Set.copyOf(fields.values("roles", Role::new)),
                        fields.object("keys", Keys::of)));
    }
}

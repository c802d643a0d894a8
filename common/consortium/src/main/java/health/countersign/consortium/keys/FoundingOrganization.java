package health.countersign.consortium.keys;

import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import java.util.Set;

/** An organization that is about to found a consortium, before it has keys. */
public record FoundingOrganization(OrganizationId id, String name, Set<Role> roles) {
    public FoundingOrganization {
        roles = Set.copyOf(roles);
    }

    /** Copies a member's id, name and roles, leaving out its keys. */
    public static FoundingOrganization of(Organization member) {
        return new FoundingOrganization(member.id(), member.name(), member.roles());
    }

    /** Creates a founder with one role. */
    public static FoundingOrganization of(String id, String name, String role) {
        return new FoundingOrganization(new OrganizationId(id), name, Set.of(new Role(role)));
    }
}

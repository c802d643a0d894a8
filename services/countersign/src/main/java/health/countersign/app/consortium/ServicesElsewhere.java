package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.net.URI;

/**
 * Ports of programs whose services have addresses with the name of their organization.
 *
 * @param address of each service, with {@value #ORGANIZATION} in place of the organization's id
 */
record ServiceAddressTemplate(ProgramPorts ports, String address) implements ProgramPorts {
    private static final String ORGANIZATION = "{organization}";

    ServiceAddressTemplate {
        if (!address.matches("https?://\\S+") || !address.contains(ORGANIZATION)) {
            throw new IllegalArgumentException(
                    "the address of services must begin with http:// or https:// and hold %s: %s"
                            .formatted(ORGANIZATION, address));
        }
        URI.create(address.replace(ORGANIZATION, "a"));
    }

    @Override
    public int api(ProgramKind kind, int organization) {
        return ports.api(kind, organization);
    }

    @Override
    public int management(ProgramKind kind, int organization) {
        return ports.management(kind, organization);
    }

    @Override
    public int sharedManagement(int part) {
        return ports.sharedManagement(part);
    }

    @Override
    public URI service(OrganizationId id, int organization) {
        return URI.create(address.replace(ORGANIZATION, id.value()));
    }
}

package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.net.URI;
import java.util.function.Function;

/** Ports of programs whose services reach each other at addresses of their own. */
record ServicesElsewhere(ProgramPorts ports, Function<OrganizationId, URI> address) implements ProgramPorts {
    private static final String ORGANIZATION = "{organization}";

    /** @param template has {@value #ORGANIZATION} in place of the organization's id */
    static ServicesElsewhere of(ProgramPorts ports, String template) {
        if (!template.matches("https?://\\S+") || !template.contains(ORGANIZATION)) {
            throw new IllegalArgumentException(
                    "the address of services must begin with http:// or https:// and hold %s: %s"
                            .formatted(ORGANIZATION, template));
        }
        URI.create(template.replace(ORGANIZATION, "a"));
        return new ServicesElsewhere(ports, id -> URI.create(template.replace(ORGANIZATION, id.value())));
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
        return address.apply(id);
    }
}

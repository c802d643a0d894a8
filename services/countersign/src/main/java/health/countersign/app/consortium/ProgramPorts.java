package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.net.URI;
import java.util.Map;

/** The ports of the programs of a consortium on one machine. */
public interface ProgramPorts {
    /** The port of the first organization's service, if nobody says otherwise. */
    int USUAL = 8081;

    /**
     * Where a program serves people; validators serve nobody.
     *
     * @param organization place in the consortium document, from 0
     */
    int api(ProgramKind kind, int organization);

    /** Where a program serves its operator. */
    int management(ProgramKind kind, int organization);

    /** Where the broker (0) and the ledger node (1) of one machine serve their operator. */
    int sharedManagement(int part);

    /** Where the services of other organizations find that of an organization: on this machine. */
    default URI service(OrganizationId id, int organization) {
        return URI.create("http://127.0.0.1:" + api(ProgramKind.SERVICE, organization));
    }

    /**
     * The same ports, of services that find each other elsewhere.
     *
     * @param address an http or https address in which {@code {organization}} stands for the organization's id
     * @throws IllegalArgumentException if it is none
     */
    default ProgramPorts servicesAt(String address) {
        return ServicesElsewhere.of(this, address);
    }

    /** The same with the address of each. */
    default ProgramPorts servicesAt(Map<OrganizationId, URI> addresses) {
        return new ServicesElsewhere(this, addresses::get);
    }

    /**
     * Each kind of program has a hundred ports of its own, and the n-th organization the n-th of them.
     *
     * @param base of the first organization's service
     * @throws IllegalArgumentException if there are not enough ports above it
     */
    static ProgramPorts from(int base) {
        return blocks(base, 100, 1_000);
    }

    /** The same if a hundred ports are enough for so many organizations, or else {@link #wide}. */
    static ProgramPorts from(int base, int organizations) {
        return organizations > 100 ? wide(base, organizations) : from(base);
    }

    /** With 500 ports or more for each kind; from the usual base on they leave out those of Kafka and the ledger. */
    static ProgramPorts wide(int base, int organizations) {
        int kind = Math.max(500, organizations);
        return blocks(base, kind, 4 * kind);
    }

    private static ProgramPorts blocks(int base, int kind, int management) {
        int last = base + management + (ProgramKind.values().length + 1) * kind;
        if (base < 1 || last > 65_535) {
            throw new IllegalArgumentException("the first port must be between 1 and " + (65_535 - last + base));
        }
        return new ProgramPorts() {
            @Override
            public int api(ProgramKind program, int organization) {
                return base + program.block() * kind + organization;
            }

            @Override
            public int management(ProgramKind program, int organization) {
                return api(program, organization) + management;
            }

            @Override
            public int sharedManagement(int part) {
                return base + management + ProgramKind.values().length * kind + part;
            }
        };
    }
}

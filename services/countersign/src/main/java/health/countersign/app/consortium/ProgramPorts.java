package health.countersign.app.consortium;

import health.countersign.domain.OrganizationId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntBiFunction;

/**
 * The ports of the programs of a consortium on one machine.
 *
 * @param api where a program serves people, by its organization's place in the document; validators serve nobody
 * @param management where it serves its operator
 * @param sharedManagement where the broker (0) and the ledger node (1) of one machine do
 * @param elsewhere where the others find an organization's service, if not on this machine
 */
public record ProgramPorts(
        ToIntBiFunction<ProgramKind, Integer> api,
        ToIntBiFunction<ProgramKind, Integer> management,
        IntUnaryOperator sharedManagement,
        Function<OrganizationId, Optional<URI>> elsewhere) {
    /** The port of the first organization's service, if nobody says otherwise. */
    public static final int USUAL = 8081;

    public ProgramPorts(
            ToIntBiFunction<ProgramKind, Integer> api,
            ToIntBiFunction<ProgramKind, Integer> management,
            IntUnaryOperator sharedManagement) {
        this(api, management, sharedManagement, id -> Optional.empty());
    }

    public int api(ProgramKind kind, int organization) {
        return api.applyAsInt(kind, organization);
    }

    public int management(ProgramKind kind, int organization) {
        return management.applyAsInt(kind, organization);
    }

    URI service(OrganizationId id, int organization) {
        return elsewhere
                .apply(id)
                .orElseGet(() -> URI.create("http://127.0.0.1:" + api(ProgramKind.SERVICE, organization)));
    }

    /**
     * The same ports, of services that find each other elsewhere.
     *
     * @param address an http or https address in which {@code {organization}} stands for the organization's id
     * @throws IllegalArgumentException if it is none
     */
    public ProgramPorts servicesAt(String address) {
        if (!address.matches("https?://\\S+") || !address.contains("{organization}")) {
            throw new IllegalArgumentException(
                    "the address of services must begin with http:// or https:// and hold {organization}: " + address);
        }
        URI.create(address.replace("{organization}", "a"));
        return new ProgramPorts(
                api,
                management,
                sharedManagement,
                id -> Optional.of(URI.create(address.replace("{organization}", id.value()))));
    }

    /** The same with the address of each. */
    public ProgramPorts servicesAt(Map<OrganizationId, URI> addresses) {
        return new ProgramPorts(api, management, sharedManagement, id -> Optional.of(addresses.get(id)));
    }

    /**
     * Each kind of program has a hundred ports of its own, and the n-th organization the n-th of them.
     *
     * @param base of the first organization's service
     * @throws IllegalArgumentException if there are not enough ports above it
     */
    public static ProgramPorts from(int base) {
        return blocks(base, 100, 1_000);
    }

    /** The same if a hundred ports are enough for so many organizations, or else {@link #wide}. */
    public static ProgramPorts from(int base, int organizations) {
        return organizations > 100 ? wide(base, organizations) : from(base);
    }

    /** With 500 ports or more for each kind; from the usual base on they leave out those of Kafka and the ledger. */
    public static ProgramPorts wide(int base, int organizations) {
        int kind = Math.max(500, organizations);
        return blocks(base, kind, 4 * kind);
    }

    private static ProgramPorts blocks(int base, int kind, int management) {
        List<ProgramKind> kinds = List.of(ProgramKind.values());
        int last = base + management + (kinds.size() + 1) * kind;
        if (base < 1 || last > 65_535) {
            throw new IllegalArgumentException("the first port must be between 1 and " + (65_535 - last + base));
        }
        return new ProgramPorts(
                (program, n) -> base + kinds.indexOf(program) * kind + n,
                (program, n) -> base + management + kinds.indexOf(program) * kind + n,
                part -> base + management + kinds.size() * kind + part);
    }
}

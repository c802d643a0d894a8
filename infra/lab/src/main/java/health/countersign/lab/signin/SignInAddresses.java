package health.countersign.lab.signin;

import health.countersign.domain.OrganizationId;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The addresses of the identity provider and of the consortium's servers, which are known only after they start. */
final class SignInAddresses {
    private final Supplier<URI> provider;
    private volatile Map<OrganizationId, URI> services = Map.of();
    private volatile URI dashboard = URI.create("");

    SignInAddresses(Supplier<URI> provider) {
        this.provider = provider;
    }

    void register(Map<OrganizationId, URI> serviceAddresses, URI dashboardAddress) {
        services = Map.copyOf(serviceAddresses);
        dashboard = dashboardAddress;
    }

    /** Returns the provider's own address, which is also its OpenID Connect issuer identifier. */
    URI provider() {
        return provider.get();
    }

    URI dashboard() {
        return dashboard;
    }

    URI service(OrganizationId organization) {
        return services.get(organization);
    }

    String fhirBase(OrganizationId organization) {
        return service(organization) + "/fhir";
    }

    Set<OrganizationId> organizations() {
        return services.keySet();
    }

    Optional<OrganizationId> organizationNamed(String name) {
        return organizations().stream()
                .filter(each -> each.value().equals(name))
                .findFirst();
    }

    /** Returns the organization whose service has exactly this address for the path. */
    Optional<OrganizationId> organizationAt(String address, String path) {
        return organizations().stream()
                .filter(each -> matches(address, service(each), path))
                .findFirst();
    }

    boolean isDashboard(String address) {
        return matches(address, dashboard, "/");
    }

    /** Returns whether the address is that of the dashboard or of a record page. */
    boolean isPage(String address) {
        return isDashboard(address) || organizationAt(address, "/record/").isPresent();
    }

    boolean isPageOrigin(String origin) {
        return matches(origin, dashboard, "") || organizationAt(origin, "").isPresent();
    }

    private static boolean matches(String address, URI server, String path) {
        return address.equals("http://127.0.0.1:%d%s".formatted(server.getPort(), path))
                || address.equals("http://localhost:%d%s".formatted(server.getPort(), path));
    }
}

package health.countersign.app.consortium;

import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.LocalIssuer;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Settings with which organizations' services call each other: for citations, and for patients who want to know who
 * read their records. Each issues its own tokens, with a key in its folder, and the others accept them for this
 * organization only.
 */
final class ServiceTokenSettings {
    private static final String KEY = "tokens.key";

    private final ConsortiumFiles files;
    private final ConsortiumDocument document;

    ServiceTokenSettings(ConsortiumFiles files, ConsortiumDocument document) {
        this.files = files;
        this.document = document;
    }

    /** The settings {@code auth.outbound}. */
    Map<String, Object> outbound(OrganizationId organization, ProgramPorts ports, Audiences audiences) {
        Map<String, Object> services = new LinkedHashMap<>();
        List<Organization> organizations = document.organizations();
        for (int n = 0; n < organizations.size(); n++) {
            OrganizationId other = organizations.get(n).id();
            if (!other.equals(organization)) {
                services.put(other.value(), ports.service(other, n).toString());
            }
        }
        Map<String, Object> outbound = new LinkedHashMap<>();
        outbound.put("services", services);
        if (!audiences.separate()) {
            outbound.put("audience", Audiences.COMMON);
        }
        outbound.put("local", Map.of("issuer", issuer(organization), "key", KEY));
        return outbound;
    }

    /** Whose tokens an organization's service takes besides those of people, by name; their keys go into its folder. */
    Map<String, Object> issuers(OrganizationId organization) throws IOException {
        Map<String, Object> issuers = new LinkedHashMap<>();
        for (Organization each : document.organizations()) {
            OrganizationId other = each.id();
            if (!other.equals(organization)) {
                String name = issuer(other);
                Path keys = keySet(files, organization, other);
                if (Files.exists(files.keys(other))) {
                    local(files, other).publish(keys);
                }
                issuers.put(
                        name,
                        Map.of(
                                "issuer",
                                name,
                                "jwks",
                                keys.getFileName().toString(),
                                "organizations",
                                List.of(other.value())));
            }
        }
        return issuers;
    }

    /** Puts into an organization's folder the public keys of those whose folders are on other machines. */
    static void accept(ConsortiumFiles files, OrganizationId organization, Collection<Contact> members)
            throws IOException {
        for (Contact member : members) {
            OrganizationId other = member.organization();
            if (!other.equals(organization)) {
                Files.writeString(keySet(files, organization, other), member.tokenKeys());
            }
        }
    }

    static LocalIssuer local(ConsortiumFiles files, OrganizationId organization) throws IOException {
        return LocalIssuer.at(files.organization(organization).resolve(KEY), issuer(organization), WallClock.system());
    }

    /** One more key beside the first, with which the service calls once an amendment names it. */
    static LocalIssuer renewed(ConsortiumFiles files, OrganizationId organization) throws IOException {
        Path file = files.organization(organization)
                .resolve(KEY + "." + UUID.randomUUID().toString().substring(0, 8));
        return LocalIssuer.at(file, issuer(organization), WallClock.system());
    }

    static Path keySet(ConsortiumFiles files, OrganizationId at, OrganizationId of) {
        return files.organization(at).resolve("jwks-" + issuer(of) + ".json");
    }

    private static String issuer(OrganizationId organization) {
        return organization + "-service";
    }
}

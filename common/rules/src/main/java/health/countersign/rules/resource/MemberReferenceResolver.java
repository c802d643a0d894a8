package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import java.util.Optional;

/**
 * Resolves FHIR references to the consortium's member organizations. These references use {@code Reference.identifier},
 * because an Organization's resource id differs between servers.
 */
public final class MemberReferenceResolver {

    /** The identifier system whose values are member ids. */
    public static final String SYSTEM = "https://countersign.health/organizations";

    private MemberReferenceResolver() {}

    /** Returns the member that a Reference identifies, if any. */
    public static Optional<Organization> of(JsonNode reference, ConsortiumDocument document) {
        JsonNode identifier = reference.path("identifier");
        return identifier.path("system").asText().equals(SYSTEM)
                ? document.organizations().stream()
                        .filter(member -> member.id()
                                .value()
                                .equals(identifier.path("value").asText()))
                        .findFirst()
                : Optional.empty();
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.ProtocolFeature;
import java.util.List;
import java.util.Optional;

/**
 * Resolves FHIR references to the consortium's member organizations. These references use {@code Reference.identifier},
 * because an Organization's resource id differs between servers.
 */
public final class MemberReferenceResolver {

    /** The identifier system whose values are member ids. */
    public static final String SYSTEM = "https://countersign.health/organizations";

    /** The spelling of {@link #SYSTEM} that Provenance resources use. */
    public static final String ALIAS = "https://countersign.health/organization";

    private MemberReferenceResolver() {}

    /** Returns whether an identifier system is either spelling of the system for members. */
    public static boolean isMemberSystem(String system) {
        return system.equals(SYSTEM) || system.equals(ALIAS);
    }

    /**
     * Returns the member that a Reference identifies, if any.
     *
     * @param features the enabled protocol features. {@link #ALIAS} needs one, because all members must agree on whom a
     *     Consent names.
     */
    public static Optional<Organization> of(JsonNode reference, ConsortiumDocument document, List<String> features) {
        JsonNode identifier = reference.path("identifier");
        String system = identifier.path("system").asText();
        return system.equals(SYSTEM) || (system.equals(ALIAS) && features.contains(ProtocolFeature.DIRECTORY.wire()))
                ? document.organizations().stream()
                        .filter(member -> member.id()
                                .value()
                                .equals(identifier.path("value").asText()))
                        .findFirst()
                : Optional.empty();
    }
}

package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.OrganizationId;
import java.util.HashSet;
import java.util.Set;

/**
 * The finding that a claim, a charge or a related entry concerns confidential care.
 *
 * @param readers the organizations that must be able to read the entry, in addition to its author, the billing office
 *     and the payer
 * @param certain whether the entry is known to state a restricted fact. Otherwise that merely cannot be ruled out.
 */
public record ConfidentialCare(Confidentiality level, Set<OrganizationId> readers, boolean certain) {

    public ConfidentialCare {
        readers = Set.copyOf(readers);
    }

    /** Returns whether a billing or insurance entry can be confidential. All insurers need to read a Coverage. */
    public static boolean canCover(JsonNode resource) {
        return !resource.path("resourceType").asText().equals("Coverage");
    }

    /** Returns the finding with the higher level, and with the readers of both. */
    public ConfidentialCare merge(ConfidentialCare other) {
        Set<OrganizationId> all = new HashSet<>(readers);
        all.addAll(other.readers);
        return new ConfidentialCare(level.includes(other.level) ? level : other.level, all, certain || other.certain);
    }

    /** Returns a copy with other readers. */
    public ConfidentialCare withReaders(Set<OrganizationId> others) {
        return new ConfidentialCare(level, others, certain);
    }
}

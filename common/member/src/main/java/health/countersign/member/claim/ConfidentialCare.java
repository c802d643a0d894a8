package health.countersign.member.claim;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.platform.http.ProblemException;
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
    /** The error code of {@link #featureMissing}. */
    public static final String FEATURE_MISSING = "amendment-missing";

    public ConfidentialCare {
        readers = Set.copyOf(readers);
    }

    /** Returns whether a billing or insurance entry can be confidential. All insurers need to read a Coverage. */
    public static boolean canCover(JsonNode resource) {
        return !resource.path("resourceType").asText().equals("Coverage");
    }

    /** Returns the 422 error for restricted care in a consortium that has not enabled confidential claims. */
    public static ProblemException featureMissing() {
        return new ProblemException(
                422,
                FEATURE_MISSING,
                "Restricted care cannot be billed yet",
                ("The billed care or a stated diagnosis is restricted, and every provider could read an ordinary"
                                + " claim. To bill it confidentially, the consortium's members must enable the"
                                + " protocol feature '%s' with an amendment.")
                        .formatted(ProtocolFeature.CONFIDENTIAL_CLAIMS.wire()));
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

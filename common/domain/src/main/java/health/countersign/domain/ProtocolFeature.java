package health.countersign.domain;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A feature that the original protocol does not have. A new consortium enables all features in
 * its founding document. An existing consortium enables further features with an {@link Amendment}.
 */
public enum ProtocolFeature {
    /** Allows a {@link SharingTerm}, and handovers that a {@linkplain Handover#substitute substitute} approves. */
    ADMISSION,

    /** Allows a card's resources to refer to files that are stored outside Kafka. */
    ATTACHMENTS,
    /** Allows requests for prior authorization and the payer's decisions, and enables their review rules. */
    AUTHORIZATION,
    /**
     * Allows a payer to store a whole check for its payee, and to decide a claim in several parts. Also allows the
     * responses and payments for earlier claims on a paused card.
     */
    CHECKS,
    /**
     * Allows authors to compress a large change before they encrypt it. Members also store the entries of such a change
     * in a compressed form.
     */
    COMPRESSION,
    /**
     * Allows claims, claim responses, charges and payments that only the treating organization, its billing office and
     * the payer can read. See {@link Header#isConfidentialClaim}. Has no effect without {@link #RESTRICTIONS}.
     */
    CONFIDENTIAL_CLAIMS,
    /**
     * Allows a change to list additional readers of the card. These organizations are not parties, but have the
     * patient's consent. See {@link HeaderExtensions#readers}.
     */
    CONSENT,
    /**
     * Gives each member a provider directory; see {@link CardId#directoryOf}. Also allows Endpoint resources, and a
     * second spelling of the identifier system for members.
     */
    DIRECTORY,
    /** Allows changes that erase a section or a whole card. See {@link ErasureScope}. */
    ERASURE,
    /** Allows groups of changes that are committed together or not at all. See {@link HeaderExtensions#group}. */
    GROUPS,
    /** Allows changes that replace the parties of a card. See {@link Handover}. */
    HANDOVER,
    /**
     * Raises the size to which a compressed change may expand, so that a claim for a long stay fits into one change
     * with all of its {@link Citation}s, and so does any other very large resource. Has no effect without
     * {@link #COMPRESSION}.
     */
    LARGE_CLAIMS,
    /**
     * Numbers the changes of each card consecutively on the ledger; see {@link CardSequenceNumber}. Once this feature
     * is enabled, every change must have a number.
     */
    NUMBERS,
    /**
     * Gives each claim, and the entries that belong to it, to its provider, that provider's billing offices and its
     * payer. See {@link RelationshipRules}.
     */
    RELATIONSHIPS,
    /** Allows later amendments to name another Kafka cluster, or the Tendermint chain of a rebuilt ledger. */
    RELOCATION,
    /**
     * Allows a patient's restrictions on sharing a card, and entries that only some organizations can read. See {@link
     * SharingRestriction} and {@link RestrictedAudience}.
     */
    RESTRICTIONS,
    /**
     * Lets hospitals bill, providers record a presented insurance card, and insurers record their payments. See {@link
     * Epoch#isLimitedWriter}.
     */
    ROLES;

    private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the names of all features that this program supports, in ascending order. */
    public static List<String> supportedNames() {
        return Stream.of(values()).map(ProtocolFeature::wire).sorted().toList();
    }

    public String wire() {
        return wire;
    }
}

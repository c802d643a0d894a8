package health.countersign.domain;

import health.countersign.domain.BatchSealRefusal.Violation;
import health.countersign.domain.ReviewResponse.Refusal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that a batch is the valid next transaction of its lane, and that each of its changes follows the consortium's
 * rules. The same pure logic runs before a batch is sealed and when a committed batch is read from the ledger.
 */
public final class BatchValidator {
    private final Epoch epoch;
    private final ConsortiumDocument document;
    private final EndorsementPolicyResolver policies;
    private final RelationshipRules relationships;
    private final SignatureVerifier verifier;

    public BatchValidator(Epoch epoch, SignatureVerifier verifier) {
        this.epoch = epoch;
        this.document = epoch.document();
        this.policies = new EndorsementPolicyResolver(epoch);
        this.relationships = new RelationshipRules(epoch);
        this.verifier = verifier;
    }

    /** Returns the resolver that determines which organizations must approve a change. */
    public EndorsementPolicyResolver policies() {
        return policies;
    }

    /** The result of validating one change of a batch. The change is valid if there is no violation. */
    public record ChangeVerdict(EndorsedChange change, Optional<BatchValidityCondition> violation) {
        public boolean isValid() {
            return violation.isEmpty();
        }
    }

    /**
     * Returns the reasons why the batch must not be sealed as the next transaction of a lane in the given state. An
     * empty list means that the batch can be sealed.
     */
    public List<Violation> violations(Batch batch, LaneState state) {
        List<Violation> violations = new ArrayList<>();
        placementViolations(batch, state)
                .forEach(condition -> violations.add(new Violation(Optional.empty(), condition)));
        if (violations.isEmpty()) {
            validateAndApply(batch, new MutableLaneState(state))
                    .forEach(verdict -> verdict.violation()
                            .ifPresent(violation -> violations.add(
                                    new Violation(Optional.of(verdict.change().id()), violation))));
        }
        return violations.subList(0, Math.min(violations.size(), BatchSealRefusal.MAX_VIOLATIONS));
    }

    /**
     * Validates a batch's changes in order and applies the valid ones to {@code state}. An invalid change is not
     * applied. Changes that depend on it, or that must be committed atomically with it, are invalid too.
     */
    public List<ChangeVerdict> validateAndApply(Batch batch, MutableLaneState state) {
        List<ChangeVerdict> verdicts = new ArrayList<>(batch.changes().size());
        while (verdicts.size() < batch.changes().size()) {
            int first = verdicts.size();
            int count = Math.max(1, batch.changes().get(first).header().group().size());
            if (count == 1 || isGroup(batch.changes(), first, count)) {
                verdicts.addAll(validateGroup(batch, first, count, state));
            } else {
                verdicts.add(new ChangeVerdict(batch.changes().get(first), Optional.of(BatchValidityCondition.GROUP)));
            }
        }
        return verdicts;
    }

    private static boolean isGroup(List<EndorsedChange> changes, int first, int count) {
        return first + count <= changes.size()
                && IntStream.range(0, count).allMatch(index -> {
                    Header header = changes.get(first + index).header();
                    return header.inSameGroup(changes.get(first).header()) && header.indexInGroup() == index;
                });
    }

    private List<ChangeVerdict> validateGroup(Batch batch, int first, int count, MutableLaneState state) {
        List<EndorsedChange> changes = batch.changes().subList(first, first + count);
        MutableLaneState tentative = count == 1 ? state : new MutableLaneState(state);
        for (int index = 0; index < count; index++) {
            Optional<BatchValidityCondition> violation = violation(batch, first + index, tentative);
            if (violation.isPresent()) {
                EndorsedChange failed = changes.get(index);
                return changes.stream()
                        .map(each -> new ChangeVerdict(
                                each, each.equals(failed) ? violation : Optional.of(BatchValidityCondition.GROUP)))
                        .toList();
            }
            tentative.apply(changes.get(index).proposal());
        }
        if (count > 1) {
            changes.forEach(change -> state.apply(change.proposal()));
        }
        return changes.stream()
                .map(change -> new ChangeVerdict(change, Optional.empty()))
                .toList();
    }

    /**
     * Checks the batch as a whole, for example its position in the lane, and returns the violated rules. Does not
     * validate the individual changes.
     */
    public List<BatchValidityCondition> placementViolations(Batch batch, LaneState state) {
        List<BatchValidityCondition> violated = new ArrayList<>();
        check(violated, batch.consortium().equals(document.version()), BatchValidityCondition.CONSORTIUM);
        check(violated, batch.lane() == state.lane(), BatchValidityCondition.LANE);
        check(violated, batch.seq() == state.seq() + 1, BatchValidityCondition.SEQUENCE);
        check(violated, batch.parent().equals(state.head()), BatchValidityCondition.PARENT);
        check(violated, withinLimits(batch), BatchValidityCondition.LIMITS);
        check(violated, batch.late().stream().allMatch(this::hasValidSignature), BatchValidityCondition.ANSWERS);
        boolean numbered =
                epoch.allows(ProtocolFeature.NUMBERS) && !batch.changes().isEmpty();
        check(violated, batch.numbers().isEmpty() != numbered, BatchValidityCondition.NUMBERS);
        return violated;
    }

    private static void check(List<BatchValidityCondition> violated, boolean holds, BatchValidityCondition condition) {
        if (!holds) {
            violated.add(condition);
        }
    }

    private static boolean withinLimits(Batch batch) {
        int changes = batch.changes().size();
        boolean fits =
                batch.amendment().isPresent() ? changes == 0 && batch.late().isEmpty() : changes > 0;
        return fits && changes <= Batch.MAX_CHANGES && CanonicalJson.bytes(batch.tree()).length <= Batch.MAX_BYTES;
    }

    private Optional<BatchValidityCondition> violation(Batch batch, int index, LaneState state) {
        EndorsedChange change = batch.changes().get(index);
        return membershipViolation(change.header(), state)
                .or(() -> continuityViolation(change, state))
                .or(() -> relationshipViolation(change.header(), state::origin))
                .or(() -> signatureViolation(change))
                .or(() -> batch.numbers().isEmpty()
                                || batch.numbers()
                                        .get(index)
                                        .equals(state.next(change.header().card()))
                        ? Optional.empty()
                        : Optional.of(BatchValidityCondition.NUMBERS));
    }

    /**
     * Checks that the consortium's rules allow a change in this lane, using only the change's header. Returns the first
     * violated condition, or empty if there is none.
     */
    public Optional<BatchValidityCondition> membershipViolation(Header header, LaneState state) {
        if (epoch.at(header.consortium()).isEmpty()) {
            return Optional.of(BatchValidityCondition.CONSORTIUM);
        }
        if (header.card().lane(document.lanes()) != state.lane()) {
            return Optional.of(BatchValidityCondition.LANE);
        }
        if (!policies.matchesPolicy(header)) {
            return Optional.of(BatchValidityCondition.POLICY);
        }
        if (!epoch.mayWrite(header)) {
            return Optional.of(BatchValidityCondition.AUTHOR);
        }
        if (header.handover().isPresent() && !mayHandOver(header)) {
            return Optional.of(BatchValidityCondition.PARTIES);
        }
        return usesEnabledFeatures(header) ? Optional.empty() : Optional.of(BatchValidityCondition.FORM);
    }

    /**
     * Returns whether the change uses only protocol features that the consortium has enabled. Five features are
     * checked: read access through a patient's consent, groups of changes, restrictions, relationships and erasure.
     */
    public boolean usesEnabledFeatures(Header header) {
        return (header.readers().isEmpty() || epoch.allows(ProtocolFeature.CONSENT))
                && (header.group().isEmpty() || epoch.allows(ProtocolFeature.GROUPS))
                && (!header.isConfidentialClaim() || epoch.allowsConfidentialClaims())
                && (header.extensions().version() < 3 || epoch.allows(ProtocolFeature.RESTRICTIONS))
                && relationships.hasValidForm(header)
                && header.erasure().stream()
                        .allMatch(erasure -> epoch.allows(ProtocolFeature.ERASURE)
                                && erasure.wholeCard() == (header.section() == Section.IDENTITY));
    }

    /**
     * Returns whether a change is a valid handover, that is, a valid replacement of a card's list of parties. A
     * handover must reference the change that set the current list. This rule exposes concurrent handovers as a
     * conflict, because both reference the same change.
     */
    public boolean mayHandOver(Header header) {
        return epoch.allows(ProtocolFeature.HANDOVER)
                && header.section() == Section.IDENTITY
                && header.structuralTouch(TouchKey.CARD).flatMap(Touch::base).isPresent()
                && header.substitute().stream().allMatch(substitute -> isRescue(header, substitute));
    }

    /** A rescue adds one writer of the identity section to a patient's card, and removes no current member. */
    private boolean isRescue(Header header, OrganizationId substitute) {
        List<OrganizationId> next = header.handover().orElseThrow().parties();
        return epoch.allows(ProtocolFeature.ADMISSION)
                && !header.card().isDirectory()
                && !header.card().isCheck()
                && document.writes(substitute, Section.IDENTITY)
                && next.containsAll(epoch.members(header.parties()))
                && next.stream()
                        .filter(party -> !epoch.isParty(header.parties(), party))
                        .toList()
                        .equals(List.of(substitute));
    }

    /**
     * Checks that a change is consistent with the lane's committed changes. For example, the change must not be a
     * duplicate, and its dependencies must be committed. Signatures, approvals and refusals are not checked.
     *
     * @return the violated rule, or empty if there is none
     */
    public Optional<BatchValidityCondition> continuityViolation(EndorsedChange change, LaneState state) {
        Header header = change.header();
        CardId card = header.card();
        if (state.committed(change.id())) {
            return Optional.of(BatchValidityCondition.REPEATED);
        }
        state.prefetch(card, header.touches());
        if (!header.touches().stream()
                .allMatch(touch -> state.current(card, touch.key()).equals(touch.base()))) {
            return Optional.of(BatchValidityCondition.BASES);
        }
        if (!header.requires().stream().allMatch(state::committed)) {
            return Optional.of(BatchValidityCondition.REQUIREMENTS);
        }
        Optional<Parties> parties = header.opensCard() ? Optional.of(header.parties()) : state.parties(card);
        if (parties.isEmpty() || (header.opensCard() && header.section() != Section.IDENTITY)) {
            return Optional.of(BatchValidityCondition.CARD);
        }
        if (!parties.get().equals(header.parties())) {
            return Optional.of(BatchValidityCondition.PARTIES);
        }
        TouchKey keys = TouchKey.structural(card, TouchKey.keys(header.section()));
        return !epoch.needsSectionKeys(header)
                        || header.startsSection()
                        || state.current(card, keys).isPresent()
                ? Optional.empty()
                : Optional.of(BatchValidityCondition.SECTION_KEYS);
    }

    /** Checks the {@linkplain RelationshipRules#ownsBases owners of a change's bases}, as far as they are known. */
    public Optional<BatchValidityCondition> relationshipViolation(
            Header header, Function<ChangeId, Optional<ChangeOrigin>> origins) {
        return relationships.ownsBases(header, origins)
                ? Optional.empty()
                : Optional.of(BatchValidityCondition.RELATIONSHIP);
    }

    /** Checks the author's signature, the approvals and refusals, and the quorum. Returns the first violation. */
    public Optional<BatchValidityCondition> signatureViolation(EndorsedChange change) {
        Header header = change.header();
        if (!hasAuthorSignature(change.proposal())) {
            return Optional.of(BatchValidityCondition.AUTHOR_SIGNATURE);
        }
        Set<OrganizationId> responders = new HashSet<>();
        if (!Stream.<ReviewResponse>concat(change.approvals().stream(), change.refusals().stream())
                .allMatch(response -> responders.add(response.organization()) && isValidResponse(response, header))) {
            return Optional.of(BatchValidityCondition.ANSWERS);
        }
        Set<OrganizationId> approving =
                change.approvals().stream().map(ReviewResponse::organization).collect(Collectors.toSet());
        return isEndorsed(header, approving) ? Optional.empty() : Optional.of(BatchValidityCondition.QUORUM);
    }

    /** Returns whether the author's signature is valid. */
    public boolean hasAuthorSignature(Proposal proposal) {
        return document.organization(proposal.header().author())
                .map(author -> verifier.verifies(
                        author.keys().approval(), Proposal.signedBytes(proposal.header()), proposal.signature()))
                .orElse(false);
    }

    /**
     * Returns whether an approval or refusal of the change is valid. Its organization must be allowed to review the
     * change, and its signature must verify. An approval must also state the correct review scope: {@code content} if
     * the organization can read the change, and {@code header} otherwise.
     */
    public boolean isValidResponse(ReviewResponse response, Header header) {
        OrganizationId organization = response.organization();
        boolean reader = document.reads(organization, header.section())
                && !header.isWithheldFrom(organization)
                && !header.substitute().equals(Optional.of(organization));
        boolean basisFits = response.fold(
                approval -> approval.basis() == (reader ? ReviewScope.CONTENT : ReviewScope.HEADER), refusal -> true);
        return basisFits && epoch.mayRespond(header, organization) && hasValidSignature(response, header.consortium());
    }

    /** Returns whether the response is a withdrawal, that is, a refusal signed by the change's author. */
    public boolean withdraws(ReviewResponse response, Header header) {
        return response instanceof Refusal
                && response.organization().equals(header.author())
                && hasValidSignature(response, header.consortium());
    }

    private boolean isEndorsed(Header header, Set<OrganizationId> approving) {
        try {
            return policies.resolve(header).satisfiedBy(approving);
        } catch (UnsatisfiablePolicyException unsatisfiable) {
            return false;
        }
    }

    /**
     * Verifies the signature of an approval or refusal with the reviewer's current key. The signed bytes include the
     * version number of the consortium document. The signature is accepted if it was made for the current version or
     * for any earlier version.
     */
    public boolean hasValidSignature(ReviewResponse response) {
        List<Epoch> all = epoch.all();
        for (int i = all.size() - 1; i >= 0; i--) {
            if (hasValidSignature(response, all.get(i).document().version())) {
                return true;
            }
        }
        return false;
    }

    private boolean hasValidSignature(ReviewResponse response, ConsortiumVersion version) {
        return epoch.approvalKey(response.organization())
                .filter(key -> verifier.verifies(key, response.signedBytes(version), response.signature()))
                .isPresent();
    }
}

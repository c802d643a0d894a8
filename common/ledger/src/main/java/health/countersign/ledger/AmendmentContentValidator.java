package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.PublicKey;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Validates the content of an amendment, independently of its signatures. */
public final class AmendmentContentValidator {
    /**
     * The maximum size of an amendment without its signatures, in bytes. The limit ensures that the amendment still
     * fits in a batch once the signatures are added.
     */
    private static final int MAX_BYTES = 160 * 1024;

    private final Epoch before;
    private final Amendment amendment;
    private final ConsortiumDocument old;
    private final ConsortiumDocument next;

    private AmendmentContentValidator(Epoch before, Amendment amendment) {
        this.before = before;
        this.amendment = amendment;
        this.old = before.document();
        this.next = amendment.document();
    }

    /**
     * Checks whether an amendment is a valid update of the consortium version {@code before}. Signatures are not
     * checked. Returns a human-readable error, or empty if the amendment is valid.
     */
    public static Optional<String> findViolation(Epoch before, Amendment amendment) {
        AmendmentContentValidator validator = new AmendmentContentValidator(before, amendment);
        return validator
                .checkSuccession()
                .or(validator::checkImmutableFields)
                .or(validator::checkWithheldEntries)
                .or(validator::checkRelocation)
                .or(validator::checkSharing)
                .or(validator::checkFirstAmendment)
                .or(validator::checkMembers)
                .or(validator::checkLimits);
    }

    private Optional<String> checkSuccession() {
        boolean follows =
                next.version().equals(new ConsortiumVersion(old.version().id(), before.version() + 1))
                        && before.version() == before.all().size()
                        && next.previous().equals(Optional.of(old.hash()));
        return unless(
                follows,
                "the amendment is not based on version " + before.version() + " of this consortium's document");
    }

    private Optional<String> checkImmutableFields() {
        boolean same = next.lanes() == old.lanes()
                && next.ledger().equals(old.ledger())
                && amendment.chain().isPresent() == before.chain().isPresent();
        return unless(same, "the number of lanes, the ledger's name and whether it has a chain id cannot be changed")
                .or(() -> unless(
                        amendment.features().containsAll(before.features()),
                        "an enabled protocol feature cannot be disabled"));
    }

    /**
     * A release without the feature would treat an amendment that hides withheld entries as a fault in the ledger. The
     * feature must therefore be enabled already, so that such a release has stopped.
     */
    private Optional<String> checkWithheldEntries() {
        return unless(
                !amendment.hidesWithheld() || before.allows(ProtocolFeature.RESTRICTIONS),
                "withheld entries can be hidden only after an earlier amendment has enabled the protocol feature"
                        + " 'restrictions'");
    }

    /**
     * A release without the feature would treat a new chain id or a Kafka cluster as a fault in the ledger. The feature
     * must therefore be enabled already, so that such a release has stopped.
     */
    private Optional<String> checkRelocation() {
        return unless(
                !(amendment.changesChain(before) || amendment.kafka().isPresent())
                        || before.allows(ProtocolFeature.RELOCATION),
                "the chain id and the Kafka cluster cannot be changed until an earlier amendment has enabled the"
                        + " protocol feature 'relocation'");
    }

    /** A release without the feature cannot parse the term, so it must have stopped at an earlier amendment. */
    private Optional<String> checkSharing() {
        return unless(
                next.sharing().isEmpty() || before.allows(ProtocolFeature.ADMISSION),
                "the term 'sharing' can be set only after an earlier amendment has enabled the protocol feature"
                        + " 'admission'. Run 'consortium amend' without options first");
    }

    /**
     * Checks the extra rules for the first amendment of a consortium that was founded without protocol features. The
     * members sign that amendment to show that they have all upgraded. The rules are:
     *
     * <ul>
     *   <li>The amendment must not add or modify members.
     *   <li>It may remove members, so that a member cannot block the amendment by never upgrading.
     *   <li>It may change policies only if it also removes a member.
     * </ul>
     */
    private Optional<String> checkFirstAmendment() {
        boolean removes = next.organizations().size() < old.organizations().size();
        boolean sameTerms = next.sections().equals(old.sections())
                && next.sealPolicy().equals(old.sealPolicy())
                && next.partners().equals(old.partners());
        boolean nothingElse = old.organizations().containsAll(next.organizations())
                && amendment.chain().equals(before.chain())
                && amendment.contacts().isEmpty()
                && (removes || sameTerms);
        return unless(
                !before.usesOriginalProtocol() || nothingElse,
                "the consortium's first amendment can only enable protocol features and remove members;"
                        + " make other changes in a second amendment");
    }

    private Optional<String> checkMembers() {
        Set<PublicKey> used = new HashSet<>();
        before.all().forEach(epoch -> epoch.document().organizations().forEach(each -> used.addAll(keys(each))));
        return next.organizations().stream()
                .flatMap(member -> checkMember(member, used).stream())
                .findFirst()
                .or(() -> unless(
                        amendment.contacts().stream()
                                .allMatch(contact -> next.organization(contact.organization())
                                        .filter(this::hasNewKeys)
                                        .isPresent()),
                        "an amendment can set a service address only for an organization that is joining or"
                                + " rotating its keys"));
    }

    private Optional<String> checkMember(Organization member, Set<PublicKey> used) {
        Optional<Organization> earlier = old.organization(member.id());
        if (earlier.isEmpty() && before.currentOrFormerMember(member.id()).isPresent()) {
            return Optional.of("%s is a former member and must use a new id to rejoin".formatted(member.id()));
        }
        List<PublicKey> oldKeys = earlier.map(AmendmentContentValidator::keys).orElse(List.of());
        List<PublicKey> newKeys = keys(member);
        boolean fresh = IntStream.range(0, newKeys.size())
                .allMatch(use -> oldKeys.indexOf(newKeys.get(use)) == use || !used.contains(newKeys.get(use)));
        return unless(
                        fresh,
                        "a new key of %s has already been used in this consortium; generate new keys"
                                .formatted(member.id()))
                .or(() -> unless(
                        !hasNewKeys(member) || PublicKeyValidator.areValid(member.keys()),
                        "a public key of %s is invalid".formatted(member.id())));
    }

    private boolean hasNewKeys(Organization member) {
        return !old.organization(member.id()).map(Organization::keys).equals(Optional.of(member.keys()));
    }

    private Optional<String> checkLimits() {
        try {
            LaneSpendingCondition.of(next);
        } catch (IllegalArgumentException tooLarge) {
            return Optional.of(tooLarge.getMessage());
        }
        boolean validators = amendment.chain().stream()
                .flatMap(chain -> chain.validators().stream())
                .allMatch(validator -> PublicKeyValidator.isValid(validator.key()));
        return unless(validators, "the public key of a ledger node (Tendermint validator) is invalid")
                .or(() -> unless(
                        amendment.signedBytes().length <= MAX_BYTES, "the amendment exceeds the limit of 160 KiB"));
    }

    private static List<PublicKey> keys(Organization member) {
        Organization.Keys keys = member.keys();
        return List.of(keys.approval(), keys.seal(), keys.recovery(), keys.wrapping());
    }

    private static Optional<String> unless(boolean holds, String violation) {
        return holds ? Optional.empty() : Optional.of(violation);
    }
}

package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SignatureVerifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Determines whether enough members have signed an amendment to the consortium document. A majority is enough, so a
 * member cannot block its own removal. Members must sign with their offline recovery keys, so a key that is stolen from
 * a running service cannot be used to amend the document.
 */
public final class AmendmentSignatureCounter {
    private final ConsortiumDocument old;
    private final ConsortiumDocument next;
    private final boolean first;
    private final List<MemberSignature> valid = new ArrayList<>();

    /** The members that signed the amendment with the recovery key listed in the current consortium document. */
    private final Set<OrganizationId> agreeing = new TreeSet<>();

    /**
     * The members that signed the amendment with their recovery key, as that key is listed in the amended consortium
     * document.
     */
    private final Set<OrganizationId> accepting = new TreeSet<>();

    private AmendmentSignatureCounter(Epoch before, Amendment amendment, SignatureVerifier verifier) {
        this.old = before.document();
        this.next = amendment.document();
        this.first = before.usesOriginalProtocol();
        byte[] bytes = amendment.signedBytes();
        for (MemberSignature each : amendment.signatures()) {
            boolean agrees = verifies(old, each, bytes, verifier) && agreeing.add(each.organization());
            boolean accepts = verifies(next, each, bytes, verifier) && accepting.add(each.organization());
            if (agrees || accepts) {
                valid.add(each);
            }
        }
    }

    private static boolean verifies(
            ConsortiumDocument document, MemberSignature given, byte[] bytes, SignatureVerifier verifier) {
        return document.organization(given.organization())
                .filter(member -> verifier.verifies(member.keys().recovery(), bytes, given.signature()))
                .isPresent();
    }

    /**
     * Returns the members that signed an amendment to the consortium document with their offline recovery key.
     *
     * @param before the version that is being amended; only the recovery keys listed in this version count
     */
    static Set<OrganizationId> agreeing(Epoch before, Amendment amendment, SignatureVerifier verifier) {
        return new AmendmentSignatureCounter(before, amendment, verifier).agreeing;
    }

    /**
     * Returns which members have signed an amendment (a new version of the consortium document), and whether their
     * signatures are sufficient. The amendment must already have passed {@link AmendmentContentValidator}.
     */
    public static AmendmentSigningStatus of(Epoch before, Amendment amendment, SignatureVerifier verifier) {
        AmendmentSignatureCounter counter = new AmendmentSignatureCounter(before, amendment, verifier);
        Set<OrganizationId> all = new TreeSet<>(before.members());
        amendment.document().organizations().forEach(member -> all.add(member.id()));
        List<OrganizationId> required = amendment.document().organizations().stream()
                .filter(member -> !counter.hasRequiredSignatures(member))
                .map(Organization::id)
                .toList();
        Predicate<OrganizationId> done =
                id -> (counter.agreeing.contains(id) || counter.accepting.contains(id)) && !required.contains(id);
        return new AmendmentSigningStatus(
                amendment.withSignatures(counter.valid),
                all.stream().filter(done).toList(),
                all.stream().filter(done.negate()).toList(),
                required,
                required.isEmpty() && counter.isMajority());
    }

    /**
     * Returns whether an amendment is a valid update of the consortium version {@code before}. The amendment must be
     * well-formed and have enough signatures.
     */
    public static boolean isValid(Epoch before, Amendment amendment, SignatureVerifier verifier) {
        return AmendmentContentValidator.findViolation(before, amendment).isEmpty()
                && of(before, amendment, verifier).isComplete();
    }

    private boolean isMajority() {
        return old.resolvedSealPolicy().satisfiedBy(agreeing)
                && 2 * agreeing.size() > old.organizations().size();
    }

    /**
     * Returns whether the given member has signed the amendment wherever its signature is mandatory. The rules are:
     *
     * <ul>
     *   <li>Every member must sign the first amendment of a consortium that was founded without protocol features.
     *   <li>A joining member must sign with its new recovery key.
     *   <li>A member that changes its keys must sign with both its old and its new recovery key. If the old key is
     *       lost, the signatures of all other members can make up for it.
     * </ul>
     */
    private boolean hasRequiredSignatures(Organization member) {
        OrganizationId id = member.id();
        Optional<Organization.Keys> oldKeys = old.organization(id).map(Organization::keys);
        if (oldKeys.equals(Optional.of(member.keys()))) {
            return !first || agreeing.contains(id);
        }
        boolean allOthers = agreeing.size() == old.organizations().size() - 1;
        return accepting.contains(id) && (oldKeys.isEmpty() || agreeing.contains(id) || allOthers);
    }
}

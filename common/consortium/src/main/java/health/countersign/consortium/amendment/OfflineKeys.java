package health.countersign.consortium.amendment;

import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.SigningKey;
import health.countersign.ledger.UnsignedTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All generations of an organization's recovery keys, loaded from the offline directory while it is available. */
public final class OfflineKeys {
    private final OrganizationId self;
    private final Path directory;
    private final Ed25519 ed25519;
    private final List<SigningKey> keys;

    public OfflineKeys(OrganizationId self, Path directory, Ed25519 ed25519) throws IOException {
        this.self = self;
        this.directory = directory;
        this.ed25519 = ed25519;
        this.keys = new KeyDirectory(directory, ed25519).recoveryKeys();
    }

    /** Returns the recovery key that the document lists for this organization, if it is available. */
    public Optional<SigningKey> keyFor(ConsortiumDocument document) {
        return document.organization(self)
                .flatMap(member -> keys.stream()
                        .filter(key -> key.publicKey().equals(member.keys().recovery()))
                        .findFirst());
    }

    /**
     * Signs an amendment with the organization's recovery keys from before and after the amendment. If the old key is
     * lost, signs with the new key alone. No key is needed for a signature that is already present.
     */
    public AmendmentFile sign(AmendmentFile file) {
        ConsortiumDocument old = file.before().document();
        ConsortiumDocument next = file.amendment().document();
        if (old.organization(self).isEmpty() && next.organization(self).isEmpty()) {
            throw new FoundingException(
                    self + " is not a member of the consortium, and this amendment does not add it");
        }
        byte[] bytes = file.amendment().signedBytes();
        AmendmentFile signed = file.withSignatures(Stream.of(old, next)
                .flatMap(document -> keyFor(document).stream())
                .map(key -> new MemberSignature(self, key.sign(bytes)))
                .toList());
        boolean stays = next.organization(self).isPresent();
        if (!hasSigned(signed.amendment(), stays ? next : old)) {
            throw stays && old.organization(self).isPresent() && !sameKey(old, next)
                    ? unknownKeyError()
                    : missingKeyError();
        }
        return signed;
    }

    private boolean sameKey(ConsortiumDocument old, ConsortiumDocument next) {
        return recoveryKey(old).equals(recoveryKey(next));
    }

    private Optional<PublicKey> recoveryKey(ConsortiumDocument document) {
        return document.organization(self).map(member -> member.keys().recovery());
    }

    /**
     * Returns whether the amendment carries the organization's signature by the recovery key that the document lists.
     */
    public boolean hasSigned(Amendment amendment, ConsortiumDocument document) {
        byte[] bytes = amendment.signedBytes();
        return recoveryKey(document).stream()
                .anyMatch(key -> amendment.signatures().stream()
                        .anyMatch(each ->
                                each.organization().equals(self) && ed25519.verifies(key, bytes, each.signature())));
    }

    /** Seals the draft of an epoch with the recovery key that currently locks the lane. */
    public Signature seal(Epoch before, UnsignedTransaction draft) {
        return keyFor(before.document()).orElseThrow(this::missingKeyError).sign(draft.message());
    }

    private FoundingException missingKeyError() {
        return new FoundingException("the recovery key of %s was not found in %s; specify its directory with --offline"
                .formatted(self, directory));
    }

    /**
     * Creates the error for an unknown new recovery key. An attacker who holds the working keys might try to introduce
     * a recovery key of their own.
     */
    private FoundingException unknownKeyError() {
        return new FoundingException(("the amendment gives %s a new recovery key that is not in %s;"
                        + " do not sign it unless you created that key")
                .formatted(self, directory));
    }
}

package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.KeyId;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Wrap;
import health.countersign.ledger.SigningKey;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Creates wraps on behalf of one organization. A wrap is one of a section's keys, encrypted for one reader of the
 * section and signed by the organization.
 */
public record KeyWrapper(ConsortiumVersion consortium, OrganizationId id, SigningKey approval) {
    private static final Bytes EMPTY = Bytes.of(new byte[0]);
    private static final Signature UNSIGNED = Signature.of(new byte[64]);

    /** Encrypts one of a section's keys so that only the given reader can decrypt it. */
    public Wrap wrap(CardId card, Section section, SectionKeySet keys, Wrap.Purpose purpose, Organization reader) {
        return wrap(card, section, keys.key(purpose), purpose, reader);
    }

    /** Encrypts a single key so that only the given reader can decrypt it. */
    public Wrap wrap(CardId card, Section section, Bytes secret, Wrap.Purpose purpose, Organization reader) {
        return sign(List.of(encrypt(card, section, secret, purpose, reader))).get(0);
    }

    /** Signs the results of {@link #encrypt}. If the approval key is in a key service, this takes only one request. */
    public List<Wrap> sign(List<Wrap> unsigned) {
        List<Signature> signatures =
                approval.signAll(unsigned.stream().map(Wrap::signedBytes).toList());
        return IntStream.range(0, unsigned.size())
                .mapToObj(i ->
                        PrivateWrappingKey.with(unsigned.get(i), unsigned.get(i).sealed(), signatures.get(i)))
                .toList();
    }

    /** Creates a wrap that is not signed yet. */
    public Wrap encrypt(CardId card, Section section, Bytes secret, Wrap.Purpose purpose, Organization reader) {
        byte[] key = secret.array();
        Wrap template = new Wrap(consortium, card, section, purpose, KeyId.of(key), reader.id(), EMPTY, id, UNSIGNED);
        return PrivateWrappingKey.encrypt(template, key, reader.keys().wrapping());
    }
}

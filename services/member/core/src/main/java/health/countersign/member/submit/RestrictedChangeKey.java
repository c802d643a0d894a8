package health.countersign.member.submit;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.KeyId;
import health.countersign.domain.Organization;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.Section;
import health.countersign.domain.Wrap;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;

/**
 * The newly generated key of a restricted change, with its audience.
 *
 * @param wraps the key, encrypted for each member of the audience, and not signed yet
 */
record RestrictedChangeKey(Bytes secret, RestrictedAudience audience, List<Wrap> wraps) {

    /** Generates a key for the given audience. */
    static RestrictedChangeKey generate(
            Confidentiality level,
            List<Organization> members,
            CardId card,
            Section section,
            SectionKeySet keys,
            KeyWrapper wrapper) {
        Bytes secret = Bytes.random(SectionKeyContentCipher.KEY_BYTES);
        return new RestrictedChangeKey(
                secret,
                new RestrictedAudience(
                        level,
                        members.stream().map(Organization::id).toList(),
                        KeyId.of(secret.array()),
                        keys.indexKeyId()),
                members.stream()
                        .map(member -> wrapper.encrypt(card, section, secret, Wrap.Purpose.RESTRICTED, member))
                        .toList());
    }

    /** Stores the key for the change that it has encrypted. */
    void store(SqlSession session, ChangeId change) {
        new RestrictedChangeTable(session).addKey(change, secret);
    }

    @Override
    public String toString() {
        return "restricted key " + audience.key();
    }
}

package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.KeyId;
import health.countersign.domain.Sha256;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import java.util.Optional;

/**
 * The secret keys that an organization needs to read one section of one card.
 *
 * @param index the key for hashing names such as {@code Observation/123}, so that a change's header does not reveal
 *     which resources the change modifies
 * @param section the key from which the content encryption keys are derived
 */
public record SectionKeySet(Bytes index, Bytes section) {
    /**
     * Hashes a name with the secret index key, so that a touch in a change's header does not reveal the name. The name
     * identifies a FHIR resource, or a one-time business event such as paying a claim.
     */
    public TouchKey touch(String name) {
        return TouchKey.of(index.array(), name);
    }

    /**
     * Returns the key from which the encryption key of a change is derived.
     *
     * @param restrictedKey the change's own key, if the change is restricted
     */
    public byte[] contentKey(Optional<Bytes> restrictedKey) {
        return restrictedKey
                .map(key -> Sha256.hmac(section.array(), key.array()))
                .orElseGet(section::array);
    }

    public KeyId indexKeyId() {
        return KeyId.of(index.array());
    }

    public KeyId sectionKeyId() {
        return KeyId.of(section.array());
    }

    Bytes key(Wrap.Purpose purpose) {
        return purpose == Wrap.Purpose.INDEX ? index : section;
    }

    @Override
    public String toString() {
        return "keys of section key " + sectionKeyId();
    }
}

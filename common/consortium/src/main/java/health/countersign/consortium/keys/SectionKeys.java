package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.KeyId;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;

/**
 * The keys that a reader holds for one section of one card.
 *
 * @param index the key with which names are converted to touch keys
 * @param section the key from which content keys are derived
 */
public record SectionKeys(Bytes index, Bytes section) {
    /**
     * Returns the opaque touch key for the name of an entry or of a fact (a one-time business event, such as paying a
     * claim).
     */
    public TouchKey touch(String name) {
        return TouchKey.of(index.array(), name);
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

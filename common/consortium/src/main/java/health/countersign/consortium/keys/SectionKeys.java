package health.countersign.consortium.keys;

import health.countersign.domain.Bytes;
import health.countersign.domain.KeyId;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;

/**
 * The secret keys that an organization needs to read one section of one card.
 *
 * @param index the key that derives opaque touch keys from names such as {@code Observation/123}
 * @param section the key from which the content encryption keys are derived
 */
public record SectionKeys(Bytes index, Bytes section) {
    /**
     * Derives the opaque identifier (touch key) under which a change header lists a modified item. The {@code name} of
     * the item denotes a FHIR resource, or a one-time business event such as paying a claim.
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

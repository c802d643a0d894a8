package health.countersign.member.keyrecovery;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;

/**
 * The Kafka record key of a request for a section's missing encryption keys or encrypted content. The record key
 * consists of the card, the section and the requesting organization. Log compaction retains only the latest request for
 * each such combination.
 */
record KeyRequestRecordKey(CardId card, Section section, OrganizationId reader) {
    static KeyRequestRecordKey of(KeyRequest request) {
        return new KeyRequestRecordKey(request.card(), request.section(), request.reader());
    }

    static KeyRequestRecordKey of(KeysGiven given) {
        return new KeyRequestRecordKey(
                given.section().card(),
                given.section().section(),
                given.section().reader());
    }

    /** Returns the Kafka record key. */
    String key() {
        return card + "/" + section + "/" + reader;
    }

    /**
     * Returns the Kafka record key for the response to a request for a section's encryption keys. Each version of the
     * encryption keys gets its own record key.
     *
     * @param age the version of the encryption keys: 0 for the current one, 1 for the previous one, and so on
     */
    String key(int age) {
        return age == 0 ? key() : key() + "/" + age;
    }

    /**
     * Returns the Kafka record key for a response that delivers content to an organization that was missing it. All
     * such responses for the same requester, card and section have the same record key, so log compaction can remove a
     * response before it is read. This is harmless, because the requester asks again for any content that is still
     * missing.
     */
    String contentsKey() {
        return key() + "/contents";
    }

    /** Returns the Kafka record key for a response that carries the key and the content of one restricted change. */
    String restrictedKey(ChangeId change) {
        return key() + "/" + change.hex();
    }
}

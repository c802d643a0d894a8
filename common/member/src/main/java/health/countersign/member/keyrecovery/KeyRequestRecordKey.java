package health.countersign.member.keyrecovery;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;

/**
 * The Kafka record key of a request for missing keys or contents: the card, the section and the requesting
 * organization. Log compaction retains the last record for each key.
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
     * Returns the Kafka record key for one generation of section keys.
     *
     * @param age 0 for the current keys, 1 for the previous ones, and so on
     */
    String key(int age) {
        return age == 0 ? key() : key() + "/" + age;
    }

    /**
     * Returns the Kafka record key for a response that carries missing change contents. All such responses for one card
     * section and reader share this key, so log compaction retains only the latest. That is enough, because the reader
     * repeats its request for anything that it missed.
     */
    String contentsKey() {
        return key() + "/contents";
    }
}

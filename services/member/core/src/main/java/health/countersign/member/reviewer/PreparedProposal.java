package health.countersign.member.reviewer;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Wrap;
import health.countersign.member.card.ContentDecryptionResult.Opened;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A proposal with the results of the work that {@link ProposalPreparer} has done in advance. The review itself computes
 * any missing result, so the results affect only its speed.
 *
 * @param appended when the proposal was appended to Kafka
 * @param keys the decrypted keys in the wraps for this organization
 */
record PreparedProposal(
        ProposalSubmitted submitted, Instant appended, Map<Wrap, Bytes> keys, Optional<Opened> content) {
    ChangeId id() {
        return submitted.proposal().id();
    }

    Header header() {
        return submitted.proposal().header();
    }

    PreparedProposal withContent(Optional<Opened> opened) {
        return new PreparedProposal(submitted, appended, keys, opened);
    }

    /** Returns the new keys of the change's section, if the proposal carries them. */
    Optional<SectionKeySet> sectionKeys() {
        return key(Wrap.Purpose.INDEX)
                .flatMap(index -> key(Wrap.Purpose.SECTION).map(section -> new SectionKeySet(index, section)));
    }

    private Optional<Bytes> key(Wrap.Purpose purpose) {
        return keys.entrySet().stream()
                .filter(key -> key.getKey().purpose() == purpose)
                .map(Map.Entry::getValue)
                .findFirst();
    }
}

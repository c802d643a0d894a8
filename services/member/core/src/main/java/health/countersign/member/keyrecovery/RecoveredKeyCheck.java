package health.countersign.member.keyrecovery;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Proposal;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.content.Content;
import health.countersign.store.content.RedactedContent;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a recovered index key is genuine. A section key is verified by its id in a header, but only the header of
 * a restricted change has the id of the index key. Otherwise, the key must reproduce the touches in the header from the
 * names in the decrypted content.
 *
 * @param keyChange the change that introduced the keys
 */
record RecoveredKeyCheck(SqlSession session, Proposal keyChange) {
    /**
     * Returns whether the keys belong to the change.
     *
     * @param events the events that arrived together with the keys
     */
    boolean matches(SectionKeySet keys, List<Event> events) {
        Header header = keyChange.header();
        if (header.audience().isPresent()) {
            return header.audience().get().index().equals(keys.indexKeyId());
        }
        Optional<Bytes> signed = new ProposalTable(session).find(keyChange.id()).flatMap(StoredProposal::ciphertext);
        if (signed.isPresent()) {
            return reproducesTouches(
                    keys, signed.get(), plain -> Content.of(plain).names());
        }
        // The sender has only redacted content, which may have no entry left.
        return isKnown(keys)
                || events.stream()
                        .anyMatch(event -> event instanceof ContentGiven given
                                && given.change().equals(keyChange.id())
                                && reproducesTouches(keys, given.ciphertext(), RecoveredKeyCheck::disclosedNames));
    }

    private static Stream<String> disclosedNames(byte[] plain) {
        return RedactedContent.isRedacted(plain)
                ? RedactedContent.of(plain).entries().values().stream().map(Content.Entry::name)
                : Stream.empty();
    }

    private boolean reproducesTouches(SectionKeySet keys, Bytes ciphertext, Function<byte[], Stream<String>> names) {
        Header header = keyChange.header();
        Set<TouchKey> touched = header.touches().stream().map(Touch::key).collect(Collectors.toSet());
        try {
            List<TouchKey> derived =
                    SectionKeyContentCipher.decrypt(keys.section().array(), header, ciphertext).stream()
                            .flatMap(names)
                            .map(keys::touch)
                            .toList();
            return !derived.isEmpty() && touched.containsAll(derived);
        } catch (MalformedException malformed) {
            return false;
        }
    }

    /** Returns whether the index key is already stored, or is named by a restricted change of the same entries. */
    private boolean isKnown(SectionKeySet keys) {
        Header header = keyChange.header();
        return new SectionKeyTable(session)
                        .index(header.card(), header.section())
                        .equals(Optional.of(keys.index()))
                || new RestrictedChangeTable(session)
                        .writersOf(header.card(), header.contentTouches()).values().stream()
                                .flatMap(Set::stream)
                                .distinct()
                                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                                .flatMap(restricted -> restricted.audience().stream())
                                .anyMatch(audience -> audience.index().equals(keys.indexKeyId()));
    }
}

package health.countersign.member.reviewer;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.KeyId;
import health.countersign.domain.Wrap;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.ContentDecryptionResult.Opened;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.identity.SearchIndexCache;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.PoisonException;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Does the part of a review that does not depend on the state of the card: it verifies signatures, decrypts keys, and
 * decrypts and parses large changes. This work runs in parallel on worker threads, and not on the store's single writer
 * thread.
 */
record ProposalPreparer(LocalMember self, StoreExecutor store) {
    /** The maximum number of changes that one call decrypts. Their parsed content is in memory at the same time. */
    static final int MAX_DECRYPTED = 4;

    /** The number of Kafka records that one task authenticates. Smaller tasks would cost more than they save. */
    private static final int RECORDS_PER_TASK = 10;

    /**
     * Prepares the proposals in Kafka records, and returns them in the same order. The future fails with a {@link
     * PoisonException} for the first record that is not authentic.
     */
    Future<List<PreparedProposal>> prepare(int lane, List<DecodedKafkaRecord> records) {
        List<Future<List<PreparedProposal>>> tasks = new ArrayList<>();
        for (int from = 0; from < records.size(); from += RECORDS_PER_TASK) {
            List<DecodedKafkaRecord> slice = records.subList(from, Math.min(from + RECORDS_PER_TASK, records.size()));
            tasks.add(store.compute(() -> authenticate(lane, slice)));
        }
        return concatenate(tasks)
                .compose(proposals -> findNew(proposals)
                        .compose(wanted ->
                                findKeys(proposals, wanted).compose(keys -> decrypt(proposals, wanted, keys))));
    }

    /** Returns the changes to decrypt. Kafka can deliver a proposal again, and the review then needs no content. */
    private Future<Set<ChangeId>> findNew(List<PreparedProposal> proposals) {
        List<ChangeId> large = proposals.stream()
                .filter(proposal -> decryptsInAdvance(proposal.header()))
                .map(PreparedProposal::id)
                .toList();
        return large.isEmpty()
                ? Future.succeededFuture(Set.of())
                : store.read(session -> large.stream()
                        .filter(change ->
                                new ProposalTable(session).state(change).isEmpty())
                        .collect(Collectors.toSet()));
    }

    /** Returns whether a change is large enough that this organization decrypts it in advance. */
    boolean decryptsInAdvance(Header header) {
        return header.touches().size() >= SearchIndexCache.MIN_ENTRIES
                && header.audience().isEmpty()
                && needsKeys(header)
                && self.isAmong(header.parties());
    }

    /** An author has stored the keys and the content of its change when it signed the change. */
    private boolean needsKeys(Header header) {
        return self.receivesSectionKeys(header) && !header.author().equals(self.id());
    }

    private static Future<List<PreparedProposal>> concatenate(List<Future<List<PreparedProposal>>> parts) {
        Future<List<PreparedProposal>> all = Future.succeededFuture(new ArrayList<>());
        for (Future<List<PreparedProposal>> part : parts) {
            all = all.compose(earlier -> part.onSuccess(earlier::addAll).map(earlier));
        }
        return all;
    }

    private List<PreparedProposal> authenticate(int lane, List<DecodedKafkaRecord> records) {
        List<PreparedProposal> proposals = new ArrayList<>();
        for (DecodedKafkaRecord record : records) {
            for (Event event : record.events()) {
                proposals.add(unwrapKeys(requireIntact(event, record, lane), record.appendTime()));
            }
        }
        return proposals;
    }

    private ProposalSubmitted requireIntact(Event event, DecodedKafkaRecord record, int lane) {
        if (!(event instanceof ProposalSubmitted submitted)) {
            throw new PoisonException(record.position(), "event-misplaced");
        }
        new ProposalAuthenticityCheck(self).violation(submitted, lane).ifPresent(violation -> {
            throw new PoisonException(record.position(), violation);
        });
        return submitted;
    }

    private PreparedProposal unwrapKeys(ProposalSubmitted submitted, Instant appended) {
        Header header = submitted.proposal().header();
        Map<Wrap, Bytes> keys = new HashMap<>();
        for (Wrap wrap : submitted.wraps()) {
            if (wrap.reader().equals(self.id()) && wrap.section() == header.section() && needsKeys(header)) {
                self.unwrap(wrap).ifPresent(key -> keys.put(wrap, Bytes.of(key)));
            }
        }
        return new PreparedProposal(submitted, appended, keys, Optional.empty());
    }

    /** Returns the section keys that the proposals carry, and the stored keys that large changes need in addition. */
    private Future<Map<KeyId, SectionKeySet>> findKeys(List<PreparedProposal> proposals, Set<ChangeId> wanted) {
        Map<KeyId, SectionKeySet> keys = new HashMap<>();
        proposals.forEach(proposal -> proposal.sectionKeys().ifPresent(set -> keys.put(set.sectionKeyId(), set)));
        List<Header> others = proposals.stream()
                .filter(proposal -> wanted.contains(proposal.id()))
                .map(PreparedProposal::header)
                .filter(header -> !keys.containsKey(header.content().key()))
                .toList();
        return others.isEmpty()
                ? Future.succeededFuture(keys)
                : store.check(session -> others.forEach(header -> addStoredKeys(session, header, keys)))
                        .map(keys);
    }

    private static void addStoredKeys(SqlSession session, Header header, Map<KeyId, SectionKeySet> keys) {
        new SectionKeyTable(session)
                .find(header.card(), header.section(), header.content().key())
                .ifPresent(row -> keys.put(header.content().key(), row.keys()));
    }

    private Future<List<PreparedProposal>> decrypt(
            List<PreparedProposal> proposals, Set<ChangeId> wanted, Map<KeyId, SectionKeySet> known) {
        List<Future<List<PreparedProposal>>> tasks = new ArrayList<>();
        int decrypted = 0;
        for (PreparedProposal proposal : proposals) {
            SectionKeySet keys = known.get(proposal.header().content().key());
            if (keys != null && decrypted < MAX_DECRYPTED && wanted.contains(proposal.id())) {
                decrypted++;
                tasks.add(store.compute(() -> List.of(decrypt(proposal, keys))));
            } else {
                tasks.add(Future.succeededFuture(List.of(proposal)));
            }
        }
        return concatenate(tasks);
    }

    private PreparedProposal decrypt(PreparedProposal proposal, SectionKeySet keys) {
        Bytes ciphertext = proposal.submitted().ciphertext();
        return proposal.withContent(
                ChangeContentDecryptor.decrypt(self, proposal.header(), ciphertext, keys, Optional.empty())
                        .opened()
                        .map(Opened::withEncodedBodies));
    }
}

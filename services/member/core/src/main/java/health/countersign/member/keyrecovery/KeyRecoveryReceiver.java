package health.countersign.member.keyrecovery;

import health.countersign.consortium.keys.PrivateWrappingKey;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.Event.RestrictedKeyGiven;
import health.countersign.domain.Header;
import health.countersign.domain.KeyId;
import health.countersign.domain.Proposal;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.Wrap;
import health.countersign.member.card.ChangeRedactor;
import health.countersign.member.card.CommittedContentApplier;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the missing section keys and change contents that another organization sent at this organization's request.
 * The received data is checked against the hashes on the ledger, so a sender cannot forge it.
 */
record KeyRecoveryReceiver(LocalMember self, SqlSession session, Instant now) {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRecoveryReceiver.class);
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * The result of importing section keys or encrypted content from one Kafka record.
     *
     * @param sections the card sections that received data
     * @param responses this organization's approvals and refusals of proposals that it can now decrypt and review
     */
    record ImportResult(Set<KeyRequestRecordKey> sections, List<ReviewResponse> responses) {}

    /** Returns whether the events contain keys or contents that this organization is missing. */
    boolean hasMissingData(List<Event> events) {
        return events.stream()
                .anyMatch(event -> event instanceof ContentGiven received
                        ? findAwaitingChange(received).isPresent()
                        : (event instanceof KeysGiven keys
                                        && findKeyChange(keys).isPresent())
                                || (event instanceof RestrictedKeyGiven key
                                        && findRestrictedChange(key).isPresent()));
    }

    /**
     * Finds the first committed change that was encrypted with the section keys in {@code received}. Returns empty if
     * the keys are addressed to another organization, or if this organization already has them.
     */
    private Optional<Proposal> findKeyChange(KeysGiven received) {
        KeyRequestRecordKey requestKey = KeyRequestRecordKey.of(received);
        if (!requestKey.reader().equals(self.id())) {
            return Optional.empty();
        }
        return new PeerHistoryAccessPolicy(self, session, requestKey.card())
                .keyChanges(requestKey.section()).stream()
                        .filter(keyChange -> keyChange
                                .header()
                                .content()
                                .key()
                                .equals(received.section().key()))
                        .filter(keyChange -> new SectionKeyTable(session)
                                .of(requestKey.card(), requestKey.section(), keyChange.id())
                                .isEmpty())
                        .findFirst();
    }

    /**
     * Imports section keys and encrypted content from a Kafka record. The content is imported first, because each
     * received key is verified by using it to decrypt that content.
     */
    ImportResult importData(DecodedKafkaRecord record, Reviewer reviewer) {
        ImportResult importResult = new ImportResult(new HashSet<>(), new ArrayList<>());
        for (Event event : record.events()) {
            if (event instanceof RestrictedKeyGiven received) {
                findRestrictedChange(received).ifPresent(change -> importRestrictedKey(received.key(), change));
            } else if (event instanceof ContentGiven received) {
                findAwaitingChange(received)
                        .filter(change -> isSigned(received, change))
                        .ifPresent(change -> store(change, received, importResult));
            }
        }
        for (Event event : record.events()) {
            if (event instanceof KeysGiven received) {
                findKeyChange(received)
                        .ifPresent(keyChange -> importData(received, keyChange, record, reviewer, importResult));
            } else if (event instanceof ContentGiven received) {
                // Redacted content has no signed digest, so only the keys that precede it can verify it.
                findAwaitingChange(received)
                        .filter(change ->
                                new ChangeRedactor(self, session, now).accepts(change.header(), received.ciphertext()))
                        .ifPresent(change -> store(change, received, importResult));
            }
        }
        return importResult;
    }

    private static boolean isSigned(ContentGiven received, Proposal change) {
        return received.ciphertext().digest().equals(change.header().content().ciphertext());
    }

    /** Returns the restricted change that a received key belongs to, if this organization is waiting for that key. */
    private Optional<Proposal> findRestrictedChange(RestrictedKeyGiven received) {
        return new CommittedChangeTable(session)
                .find(received.change())
                .map(change -> change.evidence().proposal())
                .filter(change -> received.key().reader().equals(self.id())
                        && change.header()
                                .audience()
                                .map(RestrictedAudience::key)
                                .equals(Optional.of(received.key().key()))
                        && new MissingContentTable(session).contains(change.id())
                        && new RestrictedChangeTable(session).key(change.id()).isEmpty());
    }

    private void importRestrictedKey(Wrap wrap, Proposal change) {
        unwrap(wrap, Wrap.Purpose.RESTRICTED, change.header())
                .filter(key -> KeyId.of(key).equals(wrap.key()))
                .ifPresent(key -> {
                    new RestrictedChangeTable(session).addKey(change.id(), Bytes.of(key));
                    new CommittedContentApplier(self, session, now).materialize(change);
                });
    }

    /**
     * Returns the committed change that the received ciphertext belongs to. Returns empty if this organization already
     * has the ciphertext or is not allowed to read the change.
     */
    private Optional<Proposal> findAwaitingChange(ContentGiven received) {
        return new CommittedChangeTable(session)
                .find(received.change())
                .map(change -> change.evidence().proposal())
                .filter(proposal -> (self.reads(session, proposal.header())
                                || new MissingContentTable(session).contains(proposal.id()))
                        && new ProposalTable(session)
                                .find(proposal.id())
                                .flatMap(StoredProposal::ciphertext)
                                .isEmpty());
    }

    /**
     * Stores a change's encrypted content that was recovered from another organization. The content is then processed
     * as if it had arrived with the original proposal.
     */
    private void store(Proposal proposal, ContentGiven received, ImportResult importResult) {
        ProposalTable proposals = new ProposalTable(session);
        if (proposals.state(proposal.id()).isPresent()) {
            proposals.reopen(proposal.id(), received.ciphertext());
        } else {
            proposals.addRecovered(
                    proposal,
                    received.ciphertext(),
                    received.appended().filter(time -> isPossible(time, proposal.header())));
        }
        new CommittedContentApplier(self, session, now).materialize(proposal);
        Header header = proposal.header();
        importResult.sections().add(new KeyRequestRecordKey(header.card(), header.section(), self.id()));
    }

    /** Nobody signs the time of a change, so the sender is trusted only within the limits of the signed deadline. */
    private static boolean isPossible(Instant appended, Header change) {
        Instant earliest = change.deadline().minus(Header.MAX_DEADLINE).minus(MAX_CLOCK_SKEW);
        return !appended.isBefore(earliest)
                && !appended.isAfter(change.deadline().plus(MAX_CLOCK_SKEW));
    }

    private void importData(
            KeysGiven received,
            Proposal keyChange,
            DecodedKafkaRecord record,
            Reviewer reviewer,
            ImportResult importResult) {
        KeyRequestRecordKey requestKey = KeyRequestRecordKey.of(received);
        Optional<SectionKeySet> keys = unwrap(received, keyChange)
                .filter(given -> new RecoveredKeyCheck(session, keyChange).matches(given, record.events()));
        if (keys.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("card", requestKey.card())
                    .addKeyValue("section", requestKey.section())
                    .addKeyValue("organization", received.section().wrapper())
                    .log("another organization sent invalid encryption keys for a card section; requesting"
                            + " the keys again");
            return;
        }
        new SectionKeyTable(session)
                .add(
                        requestKey.card(),
                        requestKey.section(),
                        new SectionKeyTable.SectionKeyRow(keyChange.id(), keys.get()));
        importResult.sections().add(requestKey);
        if (keyChange.header().audience().isPresent()) {
            new CommittedContentApplier(self, session, now).materialize(keyChange);
        }
        // The keys of a relationship can be derived from those of the identity section.
        Stream.of(Section.values())
                .filter(section -> section == requestKey.section()
                        || (requestKey.section() == Section.IDENTITY && section.holdsClaims()))
                .flatMap(section -> new ProposalTable(session).awaitingKeys(requestKey.card(), section))
                .forEachOrdered(waiting -> read(waiting, reviewer).ifPresent(importResult.responses()::add));
    }

    private Optional<ReviewResponse> read(StoredProposal waiting, Reviewer reviewer) {
        if (waiting.state() == ProposalState.COMMITTED) {
            new CommittedContentApplier(self, session, now).materialize(waiting.proposal());
            return Optional.empty();
        }
        return waiting.state().isFinal() ? Optional.empty() : reviewer.resume(session, waiting);
    }

    private Optional<SectionKeySet> unwrap(KeysGiven received, Proposal keyChange) {
        Optional<byte[]> index = unwrap(received.index(), Wrap.Purpose.INDEX, keyChange.header());
        Optional<byte[]> section = unwrap(received.section(), Wrap.Purpose.SECTION, keyChange.header());
        return index.flatMap(names -> section.map(contents -> new SectionKeySet(Bytes.of(names), Bytes.of(contents))))
                .filter(keys ->
                        keys.sectionKeyId().equals(keyChange.header().content().key()));
    }

    private Optional<byte[]> unwrap(Wrap wrap, Wrap.Purpose purpose, Header keyChange) {
        // An escrow copy has the wrap that this organization signed when it wrote the change.
        Epoch signedIn = self.epoch()
                .at(wrap.consortium())
                .filter(epoch -> wrap.wrapper().equals(self.id()))
                .orElseGet(self::epoch);
        boolean valid = wrap.purpose() == purpose
                && wrap.reader().equals(self.id())
                && wrap.card().equals(keyChange.card())
                && wrap.section() == keyChange.section()
                && signedIn.document()
                        .organization(wrap.wrapper())
                        .filter(wrapper -> PrivateWrappingKey.isSignedBy(wrap, wrapper, self.signatures()))
                        .isPresent();
        return valid ? self.unwrap(wrap) : Optional.empty();
    }
}

package health.countersign.member.keyrecovery;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.Event.RestrictedKeyGiven;
import health.countersign.domain.Header;
import health.countersign.domain.KeyId;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Wrap;
import health.countersign.domain.Wrap.Purpose;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Provides keys and contents to readers that are missing them.
 *
 * @param now the time at which the validity of consents is evaluated
 */
record MissingKeyAndContentProvider(LocalMember self, SqlSession session, Instant now) {
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /**
     * The response to another organization's request for missing keys or contents.
     *
     * @param keys the Kafka records to send, one for each version of the section's keys, newest first. So that the
     *     receiver can verify the keys, each record also holds the content of the change that introduced them.
     */
    record RecoveryPayload(List<List<Event>> keys, List<Event> contents) {}

    /**
     * Returns this organization's turn to respond to a request for missing keys. The card's parties respond in order of
     * rank, starting with rank 0. Returns empty in any of these cases:
     *
     * <ul>
     *   <li>The requester is not entitled to read the card section.
     *   <li>This organization has no read access to the card section.
     *   <li>This organization sent the request itself.
     * </ul>
     */
    OptionalInt responderRank(KeyRequest request) {
        List<OrganizationId> readers = new CardTable(session)
                .parties(request.card())
                .map(parties -> self.epoch().readers(request.section(), parties))
                .orElse(List.of());
        if (!readers.contains(self.id()) || !isEntitled(request, readers)) {
            return OptionalInt.empty();
        }
        List<OrganizationId> others =
                readers.stream().filter(id -> !id.equals(request.reader())).toList();
        int index = others.indexOf(self.id());
        int first = request.card().value().hashCode() + request.attempt();
        return index < 0 ? OptionalInt.empty() : OptionalInt.of(Math.floorMod(index - first, others.size()));
    }

    /**
     * Returns whether this organization may return the changes of which the requester was a party. This applies even if
     * either organization has left the card since, unless the patient has restricted sharing with the requester.
     */
    boolean mayReturnPastChanges(KeyRequest request) {
        return !request.reader().equals(self.id())
                && self.visibleParties(session, request.card()).isPresent()
                && self.document().reads(self.id(), request.section())
                && self.document().reads(request.reader(), request.section())
                && !CardRestrictions.forAuthor(session, request.card(), now, Set.of())
                        .applyTo(request.reader())
                && isAuthentic(request);
    }

    private boolean wasParty(OrganizationId reader, Header change) {
        return self.epoch().isParty(change.parties(), reader) && hadSectionKey(reader, change);
    }

    /**
     * Applies the roles from the time of the change. No key is rotated when a party without read access leaves, so a
     * role that it gains later would otherwise give it a key that is still in use.
     */
    private boolean hadSectionKey(OrganizationId reader, Header change) {
        return self.epoch()
                .at(change.consortium())
                .filter(then ->
                        then.readers(change.section(), then.addressees(change)).contains(reader))
                .isPresent();
    }

    /**
     * Selects the key changes whose keys the requester received, and which were in use while it was a party. It may
     * have received a key as a reader by consent, before it became a party.
     */
    private Predicate<Proposal> heldAsParty(KeyRequest request) {
        Set<KeyId> used = new CommittedChangeTable(session)
                .stream(request.card())
                        .map(change -> change.evidence().header())
                        .filter(header -> header.section() == request.section() && wasParty(request.reader(), header))
                        .map(header -> header.content().key())
                        .collect(Collectors.toSet());
        return keyChange -> hadSectionKey(request.reader(), keyChange.header())
                && used.contains(keyChange.header().content().key());
    }

    private boolean isEntitled(KeyRequest request, List<OrganizationId> readers) {
        return (readers.contains(request.reader()) || hasConsent(request)) && isAuthentic(request);
    }

    private boolean isAuthentic(KeyRequest request) {
        return request.consortium().equals(self.document().version())
                && self.document()
                        .organization(request.reader())
                        .filter(reader -> self.signatures()
                                .verifies(reader.keys().approval(), request.signedBytes(), request.signature()))
                        .isPresent();
    }

    private boolean hasConsent(KeyRequest request) {
        return self.document().reads(request.reader(), request.section())
                && new ConsentAccessEvaluator(self, session, request.card())
                        .permitted(now)
                        .containsKey(request.reader());
    }

    /**
     * Builds the response to another organization's request for missing keys. Returns empty if this organization is not
     * allowed to share the keys, or does not have them.
     */
    Optional<RecoveryPayload> respond(KeyRequest request) {
        Epoch epoch = self.epoch();
        Optional<OnlinePrivateKeys> own = self.keys(epoch);
        boolean current = responderRank(request).isPresent();
        if (own.isEmpty() || !(current || mayReturnPastChanges(request))) {
            // Do not respond, because this organization no longer has the keys or the permission to do so. Responses
            // are sent after a delay, during which keys and access rights can change.
            return Optional.empty();
        }
        KeyWrapper wrapper =
                new KeyWrapper(epoch.document().version(), self.id(), own.get().approval());
        Organization reader = epoch.document().organization(request.reader()).orElseThrow();
        PeerHistoryAccessPolicy historyAccess = new PeerHistoryAccessPolicy(self, session, request.card());
        // A restriction that has overtaken a handover also stops the history that the handover has granted.
        boolean getsHistory = current
                && !(epoch.sharing().isPresent()
                        && CardRestrictions.forAuthor(session, request.card(), now, Set.of())
                                .applyTo(reader.id()));
        List<List<Event>> keys = historyAccess.keyChanges(request.section()).stream()
                .filter(
                        getsHistory
                                ? keyChange -> historyAccess.grantsAccess(keyChange, reader.id())
                                : heldAsParty(request))
                .flatMap(keyChange -> keyRecord(keyChange, wrapper, reader).stream())
                .toList();
        return keys.isEmpty() ? Optional.empty() : Optional.of(new RecoveryPayload(keys, contents(request)));
    }

    private Optional<List<Event>> keyRecord(Proposal keyChange, KeyWrapper wrapper, Organization reader) {
        CardId card = keyChange.header().card();
        Section section = keyChange.header().section();
        return new SectionKeyTable(session)
                .of(card, section, keyChange.id())
                .map(row -> new KeysGiven(
                        wrapper.wrap(card, section, row.keys(), Purpose.INDEX, reader),
                        wrapper.wrap(card, section, row.keys(), Purpose.SECTION, reader)))
                .flatMap(keys -> keyChange.header().audience().isPresent()
                        ? Optional.of(List.<Event>of(keys))
                        : content(keyChange.id()).map(first -> List.of(keys, first)));
    }

    /**
     * Returns one Kafka record for each requested restricted change that this organization holds and that the requester
     * may read, up to a memory limit. Each record has the change's key, followed by its content. The organization whose
     * turn it is may lack these keys, so every holder responds.
     */
    Map<ChangeId, List<Event>> restrictedChanges(KeyRequest request) {
        Epoch epoch = self.epoch();
        Optional<OnlinePrivateKeys> own = self.keys(epoch);
        Map<ChangeId, List<Event>> records = new LinkedHashMap<>();
        boolean current = responderRank(request).isPresent();
        if (own.isEmpty() || !(current || mayReturnPastChanges(request))) {
            return records;
        }
        KeyWrapper wrapper =
                new KeyWrapper(epoch.document().version(), self.id(), own.get().approval());
        Organization reader = epoch.document().organization(request.reader()).orElseThrow();
        Set<ChangeId> restricted = new RestrictedChangeTable(session).withOwnKey(request.card());
        int bytes = 0;
        for (ChangeId change : request.contents()) {
            Optional<Bytes> key = restricted.contains(change) && bytes <= MAX_BYTES
                    ? keyFor(change, reader.id(), current)
                    : Optional.empty();
            Optional<ContentGiven> content = key.flatMap(held -> content(change));
            if (content.isPresent()) {
                Wrap wrap =
                        wrapper.wrap(request.card(), request.section(), key.orElseThrow(), Purpose.RESTRICTED, reader);
                records.put(change, List.of(new RestrictedKeyGiven(change, wrap), content.get()));
                bytes += content.get().ciphertext().length();
            }
        }
        return records;
    }

    boolean hasEscrowCopies(KeyRequest request) {
        return !escrowed(request).isEmpty();
    }

    /**
     * Returns one Kafka record for each requested change that this organization holds in escrow for the requester, up
     * to a memory limit. Each record has the key that the requester once encrypted for itself, and the content.
     */
    Map<ChangeId, List<Event>> escrowCopies(KeyRequest request) {
        Map<ChangeId, List<Event>> records = new LinkedHashMap<>();
        int bytes = 0;
        for (ChangeId change : escrowed(request)) {
            if (bytes > MAX_BYTES) {
                break;
            }
            EscrowTable.Copy copy = new EscrowTable(session).find(change).orElseThrow();
            records.put(
                    change, List.of(new RestrictedKeyGiven(change, copy.key()), withTime(change, copy.ciphertext())));
            bytes += copy.ciphertext().length();
        }
        return records;
    }

    private List<ChangeId> escrowed(KeyRequest request) {
        List<ChangeId> held = new EscrowTable(session).heldFor(request.reader(), request.contents());
        return held.isEmpty() || isAuthentic(request) ? held : List.of();
    }

    private Optional<Bytes> keyFor(ChangeId change, OrganizationId reader, boolean current) {
        return new CommittedChangeTable(session)
                .find(change)
                .map(committed -> committed.evidence().proposal())
                .filter(committed -> current
                        ? new RestrictedEntryAccess(self, session).mayRead(committed, reader, now)
                        : (wasParty(reader, committed.header())
                                        || committed.header().isInRelationship(reader))
                                && !committed.header().isWithheldFrom(reader))
                .flatMap(committed -> new RestrictedChangeTable(session).key(change));
    }

    /**
     * Returns the requested contents that are not restricted, up to a memory limit. A reader that needs more asks
     * again.
     */
    private List<Event> contents(KeyRequest request) {
        List<Event> contents = new ArrayList<>();
        Set<ChangeId> restricted = new RestrictedChangeTable(session).withOwnKey(request.card());
        int bytes = 0;
        for (ChangeId change : request.contents()) {
            if (bytes > MAX_BYTES) {
                break;
            }
            Optional<ContentGiven> content = restricted.contains(change) ? Optional.empty() : content(change);
            content.ifPresent(contents::add);
            bytes += content.map(given -> given.ciphertext().length()).orElse(0);
        }
        return contents;
    }

    /**
     * Returns the stored ciphertext of a change. No permission is checked, because a requester without the keys learns
     * nothing from the ciphertext.
     */
    private Optional<ContentGiven> content(ChangeId change) {
        Optional<Bytes> ciphertext = new ProposalTable(session).find(change).flatMap(StoredProposal::ciphertext);
        return ciphertext.map(bytes -> withTime(change, bytes));
    }

    private ContentGiven withTime(ChangeId change, Bytes ciphertext) {
        return new ContentGiven(change, ciphertext, new ProposalTable(session).firstAppendTime(change));
    }
}

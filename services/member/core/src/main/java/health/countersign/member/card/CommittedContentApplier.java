package health.countersign.member.card;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.Site;
import health.countersign.store.check.CheckCommitHandler;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryKey;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.SearchIndexEntry;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import health.countersign.store.receivable.StaleReceivableTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Updates a card with the content of each committed change, as soon as that content is available. */
public record CommittedContentApplier(LocalMember self, SqlSession session, Instant now) {
    /** The sections whose changes do not affect the parties, links or locks of a card. */
    private static final Set<Section> ACCOUNT_SECTIONS = Set.of(Section.MEDICAL, Section.BILLING, Section.INSURANCE);

    /**
     * Makes the entries of a committed change the card's current versions. An entry is skipped if a later change has
     * already replaced it.
     */
    public void materialize(Proposal proposal) {
        TouchVersionTable versions = new TouchVersionTable(session);
        materialize(
                proposal,
                key -> versions.current(proposal.header().card(), key).equals(Optional.of(proposal.id())),
                /* justCommitted= */ false);
    }

    /** Works like {@link #materialize(Proposal)} for a change whose commit this write has just stored. */
    public void materializeLatest(Proposal proposal) {
        Set<TouchKey> touched =
                proposal.header().touches().stream().map(Touch::key).collect(Collectors.toSet());
        materialize(proposal, touched::contains, /* justCommitted= */ true);
    }

    private void materialize(Proposal proposal, Predicate<TouchKey> isCurrent, boolean justCommitted) {
        Header header = proposal.header();
        if (header.section() == Section.IDENTITY || header.handover().isPresent()) {
            // The cards that this change unlinks cannot be found afterward.
            new StaleReceivableTable(session).mark(header.card());
        }
        if (header.erasure().isPresent() || self.isErased(session, header)) {
            return;
        }
        List<EntryKey> entries = new ChangeKeyFinder(self, session)
                .keysOf(header)
                .map(keys -> commit(
                        proposal,
                        loadEntries(proposal),
                        entry -> isCurrent.test(keys.touch(entry.name())),
                        justCommitted))
                .orElse(List.of());
        if (entries.isEmpty() && header.audience().isPresent()) {
            new WithheldChangeApplier(self, session, now).onWithheld(proposal);
        } else if (entries.isEmpty() && self.reads(header)) {
            new MissingContentTable(session).add(proposal.id(), header.card(), header.section());
        } else if (!entries.isEmpty() && header.section() == Section.CONSENT) {
            new WithheldChangeApplier(self, session, now).onConsentsChanged(header.card());
            // Content that arrives after its header can hold a refusal that the header does not publish.
            new RestrictionCheckQueue(session).schedule(header.card(), now);
        }
        Set<String> types = entries.stream().map(EntryKey::type).collect(Collectors.toSet());
        if (entries.size() == 1 && types.contains(Site.TYPE) && !header.card().isDirectory()) {
            new EntryTable(session)
                    .of(proposal.id())
                    .forEach(entry -> new SiteCardTable(session).onCommitted(proposal, entry.body()));
        }
        markReceivables(proposal, types);
        new PartyWorkScheduler(self, session, now).onEntries(proposal, types);
    }

    private void markReceivables(Proposal proposal, Set<String> types) {
        Header header = proposal.header();
        StaleReceivableTable receivables = new StaleReceivableTable(session);
        // On a locked card, the author of a visit keeps the claims that bill it.
        if (header.section() == Section.MEDICAL && !types.contains("Encounter")) {
            return;
        }
        // A Coverage can name the payer of any claim.
        if (ACCOUNT_SECTIONS.contains(header.section()) && header.handover().isEmpty() && !types.contains("Coverage")) {
            receivables.markPartial(header.card(), proposal.id());
        } else {
            receivables.mark(header.card());
        }
    }

    /**
     * Marks the content of a committed change as missing, so that it is requested from other organizations. Does
     * nothing if the content is already stored or erased. Also does nothing if this organization is not allowed to read
     * the section.
     */
    void requestIfMissing(Proposal change) {
        Header header = change.header();
        if (self.reads(header.section())
                && header.erasure().isEmpty()
                && !self.isErased(session, header)
                && !hasContent(session, change.id())) {
            if (header.audience().isPresent()) {
                new WithheldChangeApplier(self, session, now).updateRequest(change);
            } else {
                new MissingContentTable(session).add(change.id(), header.card(), header.section());
            }
        }
    }

    /** Returns whether this organization has all entries of a change that it may have. These can be none. */
    static boolean hasContent(SqlSession session, ChangeId change) {
        return new EntryTable(session).contains(change)
                || new ProposalTable(session)
                        .find(change)
                        .filter(StoredProposal::isRedacted)
                        .isPresent();
    }

    private List<EntryKey> loadEntries(Proposal proposal) {
        List<EntryKey> stored = new EntryTable(session).keys(proposal.id());
        if (!stored.isEmpty()) {
            return stored;
        }
        ProposalTable proposals = new ProposalTable(session);
        Optional<Bytes> ciphertext = proposals.find(proposal.id()).flatMap(StoredProposal::ciphertext);
        ContentDecryptionResult result = new ChangeContentDecryptor(self, session).read(proposal.header(), ciphertext);
        if (new ChangeRedactor(self, session, now).storeIfRedacted(proposal, result)) {
            return new EntryTable(session).keys(proposal.id());
        }
        if (result instanceof ContentDecryptionResult.Opened opened) {
            new EntryTable(session)
                    .add(proposal, opened.content(), opened.storedBodies().get());
            proposals.setContentState(proposal.id(), ContentState.OPEN);
            new MissingContentTable(session).remove(proposal.id());
        } else if (result instanceof ContentDecryptionResult.Damaged) {
            proposals.setContentState(proposal.id(), ContentState.DAMAGED);
        }
        return new EntryTable(session).keys(proposal.id());
    }

    private List<EntryKey> commit(
            Proposal proposal, List<EntryKey> entries, Predicate<EntryKey> isCurrent, boolean justCommitted) {
        CardId card = proposal.header().card();
        List<EntryKey> current = entries.stream()
                .filter(entry -> !EvidenceEntryCodec.isEvidence(entry.type(), entry.id()))
                .filter(isCurrent)
                .toList();
        if (card.isCheck()) {
            // A check is not a FHIR resource of a patient, so searches and exports must not find it.
            new EntryTable(session).commit(card, proposal.id(), current);
            new CheckCommitHandler(session).onCheckEntries(card, entries);
        } else if (!current.isEmpty()) {
            IntFunction<SearchIndexEntry> index = self.searchIndexCache()
                    .take(proposal.id())
                    .<IntFunction<SearchIndexEntry>>map(prepared -> prepared::get)
                    .orElseGet(() -> index(proposal)::get);
            new EntryTable(session).commit(card, proposal.id(), current);
            new FhirIdAndSearchIndex(session, self.id()).putAll(card, proposal.id(), current, index, justCommitted);
            new CheckCommitHandler(session).onPatientEntries(proposal.header(), current);
        }
        return entries;
    }

    /** Returns the index data of a change's entries by position. Redaction leaves gaps in the positions. */
    private Map<Integer, SearchIndexEntry> index(Proposal proposal) {
        return new EntryTable(session)
                .of(proposal.id()).stream()
                        .collect(Collectors.toMap(
                                EntryTable.EntryVersion::position,
                                entry -> SearchIndexEntry.of(proposal.header().card(), entry)));
    }
}

package health.countersign.member.card;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.LateReaderPolicy.WithheldEntries;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether another organization may fetch the encrypted file of an attachment. */
public record PeerAttachmentAccessPolicy(LocalMember self, SqlSession session) {

    /**
     * Returns whether the organization may fetch the file: as a reader of its entry, to store an escrow copy, or to
     * recover its own file from this organization's escrow copy.
     */
    public boolean mayFetch(OrganizationId organization, Digest file, Instant now) {
        List<Proposal> changes = new AttachmentTable(session)
                .changes(file).stream()
                        .flatMap(change -> new ProposalTable(session).proposal(change).stream())
                        .toList();
        return changes.stream()
                        .anyMatch(change -> mayRead(organization, change, now)
                                && isCurrentReader(organization, change.header(), now)
                                && !isWithheld(organization, change, file, now))
                || mayEscrow(organization, changes, now)
                || new EscrowTable(session).holdsFileFor(organization, file);
    }

    /**
     * Returns the files of which an organization must store escrow copies. Returns empty unless this organization wrote
     * the change and has its content, and the other organization is one of its escrow holders.
     */
    public Optional<List<Digest>> escrowFiles(OrganizationId holder, ChangeId change, Instant now) {
        return new ProposalTable(session)
                .proposal(change)
                .filter(proposal ->
                        isEscrowHolder(holder, proposal.header()) && new EntryTable(session).contains(change))
                .map(proposal -> new AttachmentTable(session)
                        .files(change).stream()
                                .filter(file -> mayFetch(holder, file, now))
                                .toList());
    }

    /**
     * A file is not escrowed at an organization that could find its key in an unrestricted change. That applies to a
     * late reader of an entry that was shared before it was labeled.
     */
    private boolean mayEscrow(OrganizationId organization, List<Proposal> changes, Instant now) {
        List<Header> headers = changes.stream().map(Proposal::header).toList();
        return headers.stream()
                        .anyMatch(header ->
                                isEscrowHolder(organization, header) && isCurrentReader(organization, header, now))
                && headers.stream()
                        .noneMatch(header ->
                                header.audience().isEmpty() && self.document().reads(organization, header.section()));
    }

    private boolean isEscrowHolder(OrganizationId organization, Header header) {
        return header.author().equals(self.id())
                && new EscrowPolicy(self).holders(header).contains(organization);
    }

    private boolean isWithheld(OrganizationId organization, Proposal change, Digest file, Instant now) {
        Header header = change.header();
        WithheldEntries withheld = new LateReaderPolicy(self, session, now).withheldFrom(header, organization);
        if (withheld.isEmpty()) {
            return false;
        }
        Optional<Bytes> index = new ChangeKeyFinder(self, session).index(header.card(), header.section());
        return index.isEmpty()
                || new AttachmentTable(session)
                        .committed(file).stream()
                                .filter(row -> row.change().equals(change.id()))
                                .flatMap(row -> new EntryTable(session).at(row.change(), row.position()).stream())
                                .allMatch(entry -> withheld.contains(
                                        entry.type(), TouchKey.of(index.get().array(), entry.name())));
    }

    private boolean mayRead(OrganizationId organization, Proposal change, Instant now) {
        Header header = change.header();
        return self.document().reads(organization, header.section())
                && new RestrictedEntryAccess(self, session).mayRead(change, organization, now)
                && (header.readers().contains(organization)
                        || header.isInRelationship(organization)
                        || new PeerHistoryAccessPolicy(self, session, header.card())
                                .grantsAccess(change, organization));
    }

    private boolean isCurrentReader(OrganizationId organization, Header header, Instant now) {
        if (CardRestrictions.forAuthor(session, header.card(), now, Set.of()).applyTo(organization)) {
            return false;
        }
        // An author that has handed the card over can still recover its own files.
        return header.author().equals(organization)
                || header.isInRelationship(organization)
                || new CardTable(session)
                        .expectedParties(header.card())
                        .filter(parties -> self.epoch().isParty(parties, organization))
                        .isPresent()
                || new ConsentAccessEvaluator(self, session, header.card())
                        .permitted(now)
                        .containsKey(organization);
    }
}

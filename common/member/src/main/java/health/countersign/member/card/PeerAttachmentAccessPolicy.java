package health.countersign.member.card;

import health.countersign.domain.Bytes;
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
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Decides whether another organization may fetch the encrypted file of an attachment. */
public record PeerAttachmentAccessPolicy(LocalMember self, SqlSession session) {

    /**
     * Returns whether the organization may fetch the file. The file must be referenced by a change that the
     * organization may read. The organization must also be a current party of that change's card, or have the patient's
     * consent. Finally, the patient must not have excluded the organization, and the entry must not be
     * withheld from it as a late reader.
     */
    public boolean mayFetch(OrganizationId organization, Digest file, Instant now) {
        return new AttachmentTable(session)
                .changes(file).stream()
                        .flatMap(change -> new ProposalTable(session).find(change).stream())
                        .anyMatch(stored -> mayRead(organization, stored.proposal(), now)
                                && isCurrentReader(organization, stored.header(), now)
                                && !isWithheld(organization, stored.proposal(), file, now));
    }

    private boolean isWithheld(OrganizationId organization, Proposal change, Digest file, Instant now) {
        Header header = change.header();
        WithheldEntries withheld = new LateReaderPolicy(self, session, now).withheldFrom(header, organization);
        if (withheld.isEmpty()) {
            return false;
        }
        Optional<Bytes> index = new SectionKeyTable(session).index(header.card(), header.section());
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
                        || new PeerHistoryAccessPolicy(self, session, header.card())
                                .grantsAccess(change, organization));
    }

    private boolean isCurrentReader(OrganizationId organization, Header header, Instant now) {
        if (CardRestrictions.forAuthor(session, header.card(), now, Set.of()).applyTo(organization)) {
            return false;
        }
        return new CardTable(session)
                        .expectedParties(header.card())
                        .filter(parties -> self.epoch().isParty(parties, organization))
                        .isPresent()
                || new ConsentAccessEvaluator(self, session, header.card())
                        .permitted(now)
                        .containsKey(organization);
    }
}

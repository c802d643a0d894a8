package health.countersign.member.reviewer;

import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Wrap;
import health.countersign.member.card.EscrowPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EscrowTable;
import java.util.Optional;

/** Stores the escrow copies of arriving proposals, and tells the reviewer which approvals wait for their files. */
public final class EscrowRecorder {
    private final LocalMember self;
    private volatile boolean downloading;

    EscrowRecorder(LocalMember self) {
        this.self = self;
    }

    /** Lets approvals wait for the files. The caller must download them, and then resume each review. */
    public void enableDownloads() {
        downloading = true;
    }

    /** Stores the copy of a new proposal that is not erased, if this organization is one of its escrow holders. */
    void record(SqlSession session, ProposalSubmitted submitted) {
        Header header = submitted.proposal().header();
        Optional<Wrap> key = submitted.wraps().stream()
                .filter(wrap -> wrap.purpose() == Wrap.Purpose.RESTRICTED
                        && wrap.reader().equals(header.author()))
                .findFirst();
        if (key.isEmpty() || !new EscrowPolicy(self).holders(header).contains(self.id())) {
            return;
        }
        EscrowTable escrow = new EscrowTable(session);
        escrow.add(submitted.proposal(), new EscrowTable.Copy(submitted.ciphertext(), key.get()));
        if (self.epoch().at(header.consortium()).orElseGet(self::epoch).allows(ProtocolFeature.ATTACHMENTS)) {
            escrow.queueDownload(submitted.proposal().id());
        }
    }

    /**
     * Returns whether the approval must wait, so that the files have a second copy when the change commits. It waits
     * for only one attempt, because the author may be unreachable over HTTP.
     */
    boolean awaitsFiles(SqlSession session, Proposal proposal) {
        return downloading
                && new EscrowPolicy(self).holders(proposal.header()).contains(self.id())
                && new EscrowTable(session).awaitsFirstDownload(proposal.id());
    }
}

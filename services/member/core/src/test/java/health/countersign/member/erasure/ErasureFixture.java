package health.countersign.member.erasure;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;

/** Erases data in an {@link InMemoryConsortium} as if every organization that holds the data had approved. */
public final class ErasureFixture {
    private ErasureFixture() {}

    /**
     * Erases a section of a card, with hospital-a as the author of the erasure. Pass {@link Section#IDENTITY} to erase
     * the whole card.
     */
    public static void erase(InMemoryConsortium consortium, CardId card, Section section) {
        erase(consortium, "hospital-a", card, section);
    }

    /** Erases a section of a card, with one of the section's writers as the author of the erasure. */
    public static void erase(InMemoryConsortium consortium, String writer, CardId card, Section section) {
        MemberNode author = consortium.member(writer);
        ProposalSubmitted erasure =
                MemberNode.decode(author.write(session -> new ErasureProposalAndResponseSigner(author.self(), session)
                        .propose(card, section, InMemoryConsortium.NOW)));
        consortium.deliver(erasure);
        consortium.commit(erasure);
    }
}

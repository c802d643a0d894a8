package health.countersign.domain;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Answer.Approval;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A card of a hospital and an insurer, which endorses the hospital's changes and does not read its medical section. */
class FewPartiesTest {
    private static final String POLICY = "all(role:medical, role:insurance)";
    private static final String GENESIS = "aa".repeat(32);
    private static final Parties TWO = Parties.of(List.of(Laptop.HOSPITAL_A, Laptop.INSURER));

    private final Laptop laptop = new Laptop();
    private final ConsortiumDocument document = laptop.with(Map.of(
            Section.IDENTITY,
            Laptop.terms(Set.of(Laptop.MEDICAL), Set.of(Laptop.MEDICAL, Laptop.INSURES), POLICY),
            Section.MEDICAL,
            Laptop.terms(Set.of(Laptop.MEDICAL), Set.of(Laptop.MEDICAL), POLICY)));
    private final CardId card = CardId.random();
    private final int lane = card.lane(document.lanes());

    @Test
    void aChangeThatNobodyNeedHaveReadDoesNotStand() {
        EndorsedChange opening = endorsed(Section.IDENTITY, TouchKey.CARD, TouchKey.keys(Section.IDENTITY));
        EndorsedChange unread = endorsed(Section.MEDICAL, TouchKey.keys(Section.MEDICAL));
        Batch batch = new Batch(document.version(), lane, 1, GENESIS, 1, List.of(opening, unread), List.of());

        assertThat(new BatchCheck(Epoch.first(document), Laptop::verifies)
                        .violations(batch, LaneOverlay.genesis(lane, GENESIS)))
                .containsExactly(new Objection.Violation(Optional.of(unread.id()), BatchCondition.QUORUM));
    }

    /** With the insurer's approval, which is all that the policy asks for here. */
    private EndorsedChange endorsed(Section section, String... touches) {
        Header header = new Header(
                document.version(),
                card,
                section,
                Laptop.HOSPITAL_A,
                TWO,
                Arrays.stream(touches)
                        .map(name -> new Touch(TouchKey.structural(card, name), Optional.empty()))
                        .sorted((left, right) -> left.key().compareTo(right.key()))
                        .toList(),
                List.of(),
                Digest.of(),
                new ContentReference(Digest.of(), new KeyId("33".repeat(32))),
                POLICY,
                Instant.ofEpochMilli(1),
                Laptop.nonce(),
                Additions.NONE);
        Proposal proposal = new Proposal(header, laptop.sign(Laptop.HOSPITAL_A, Proposal.signedBytes(header)));
        Basis basis = document.reads(Laptop.INSURER, section) ? Basis.CONTENT : Basis.HEADER;
        byte[] bytes = Approval.signedBytes(document.version(), proposal.id(), Laptop.INSURER, basis, List.of());
        Approval approval =
                new Approval(proposal.id(), Laptop.INSURER, basis, List.of(), laptop.sign(Laptop.INSURER, bytes));
        return new EndorsedChange(proposal, List.of(approval), List.of());
    }
}

package health.countersign.fhirapi.link;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Event;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.label.CompanionUpdate;
import health.countersign.member.label.EntryWrite;
import health.countersign.member.label.LabelEffect;
import health.countersign.member.label.LabelSpreader;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.submit.CompanionChanges;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a label follows its fact to the patient's linked cards. */
class LinkedCardLabelTest extends LinkedCardsFixture {
    private static final String DIAGNOSIS =
            "\"subject\":{\"reference\":\"Patient/p1\"},\"code\":{\"text\":\"Bulimia\"}";

    private CardId first;
    private CardId second;

    @BeforeEach
    void linkCards() {
        first = open(ILSE);
        second = open(ILSE);
        link(A, first, second);
        writeApproved(A, InMemoryConsortium.change(first, diagnosis("c1")));
    }

    @Test
    void labelReachesOwnCopyOnALinkedCard() {
        writeApproved(A, InMemoryConsortium.change(second, diagnosis("c2")));

        label();

        assertThat(consortium.member(B).names(second)).doesNotContain("Condition/c2");
        assertThat(consortium.member(A).names(second)).contains("Condition/c2");
    }

    @Test
    void repeatOnALinkedCardInheritsTheLabel() {
        label();

        ProposedEntry repeat = new ProposedEntry(second, diagnosis("c2").resource(), false);
        Map<String, Confidentiality> levels = read(
                A, session -> new LabelInheritance(session, staff(), new AttachmentTexts()).find(Map.of("c2", repeat)));

        assertThat(levels).containsEntry("c2", Confidentiality.RESTRICTED);
    }

    private void label() {
        Content.Entry labeled = LabelInheritance.label(diagnosis("c1"), Confidentiality.RESTRICTED);
        Submission change = InMemoryConsortium.change(first, labeled);
        EntryWrite write = new EntryWrite(first, labeled, labeled.resource(), false, false);
        LabelEffect effect = read(
                A,
                session -> new LabelSpreader(self(A), session, staff(), new AttachmentTexts())
                        .spread(Map.of("c1", write), Set.of())
                        .get("c1"));
        CompanionChanges companions = new CompanionChanges(
                session -> CompanionUpdate.submissions(session, List.of(effect), change.deadline()),
                (session, signed) -> {});
        for (Event.ProposalSubmitted signed : hospital.signWith(companions, change)) {
            assertThat(consortium.deliver(signed).values()).hasOnlyElementsOfType(ReviewResponse.Approval.class);
            consortium.commit(signed);
        }
    }

    private Caller staff() {
        return new Caller(self(A).id(), Set.of("cards:read", "cards:write"), "nurse", InMemoryConsortium.NOW);
    }

    private static Content.Entry diagnosis(String id) {
        return InMemoryConsortium.entry("Condition", id, DIAGNOSIS);
    }
}

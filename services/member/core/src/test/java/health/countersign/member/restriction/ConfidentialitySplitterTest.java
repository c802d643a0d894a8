package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Event;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.submit.ConfidentialitySplitter;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a change with one labeled entry does not hide its other entries. */
class ConfidentialitySplitterTest extends InMemoryConsortiumTestBase {

    @Test
    void sharedPartPrecedesTheRestrictedPartThatRefersToItAndHasNoReason() {
        CardId card = consortium.openCard();
        Content.Entry restricted = LabelInheritance.label(
                InMemoryConsortium.entry(
                        "Condition", "c", "\"evidence\":[{\"detail\":[{\"reference\":\"Observation/o\"}]}]"),
                Confidentiality.RESTRICTED);
        Submission change = InMemoryConsortium.change(card, restricted, InMemoryConsortium.observation("o", "final"));

        List<Submission> parts = ConfidentialitySplitter.split(change);
        List<Event.ProposalSubmitted> signed = hospital.signGroup(parts.toArray(Submission[]::new));
        signed.forEach(consortium::deliver);
        signed.forEach(consortium::commit);

        assertThat(parts).extracting(Submission::reason).containsExactly("", change.reason());
        assertThat(hospital.names(card)).contains("Condition/c", "Observation/o");
        assertThat(consortium.member("hospital-b").names(card))
                .contains("Observation/o")
                .doesNotContain("Condition/c");
    }
}

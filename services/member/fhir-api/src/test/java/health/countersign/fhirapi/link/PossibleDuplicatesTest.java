package health.countersign.fhirapi.link;

import static health.countersign.store.entry.SamePatientDecision.DIFFERENT;
import static health.countersign.store.entry.SamePatientDecision.SAME;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.member.link.PatientMatchReviewQueue;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.submit.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that two cards with similar Patients cause a warning until a user decides whether they belong to the same
 * patient. A decision that is made at one organization applies to all organizations.
 */
@Tag("campaign")
class PossibleDuplicatesTest extends LinkedCardsFixture {
    private static final View WARNED = View.of(1, "possibly-same-person");

    @ParameterizedTest
    @CsvSource({
        "Elisabeth, Varnholt, 1964-04-07",
        "Elisabeth, Varnhold, 1964-04-07",
        "Elisabeth, Brandvold, 1964-04-07",
        "Lisa, Varnholt, 1964-04-07",
        "Elisabeth, Varnholt, 1964-07-04"
    })
    void aSecondRegistrationIsNeverLinkedAutomaticallyButWarnsUntilItIsDecided(
            String given, String family, String born) {
        String contact = ",\"address\":[{\"line\":[\"12 Alder Row\"],\"postalCode\":\"40213\"}]";
        CardId first = open(person("Elisabeth", "Varnholt", "1964-04-07", "female") + contact);
        CardId second = open(person(given, family, born, "female") + contact);
        assertThat(List.of(staffView(B, second), staffView(A, first), patientView(first)))
                .containsOnly(WARNED);

        decide(CLINIC, first, second, DIFFERENT);

        assertThat(List.of(staffView(B, second), staffView(A, first), patientView(first)))
                .containsOnly(View.of(1));
    }

    @Test
    void aLaterDecisionReplacesAnEarlierOne() {
        CardId first = open(ILSE);
        CardId second = open(ILSE);

        decide(A, first, second, DIFFERENT);
        decide(B, second, first, SAME);
        assertThat(staffView(CLINIC, first)).isEqualTo(View.of(2));

        decide(A, first, second, DIFFERENT);
        assertThat(staffView(CLINIC, first)).isEqualTo(View.of(1));
    }

    @Test
    void aDecisionCoversTheLinkedCardsOfBothPeopleAndIsRecordedOnce() {
        CardId first = open(ILSE);
        CardId second = open(ILSE);
        CardId namesake = open(ILSE);
        decide(A, first, second, SAME);

        decide(A, second, namesake, DIFFERENT);

        assertThat(staffView(B, first)).isEqualTo(View.of(2));
        assertThat(staffView(B, namesake)).isEqualTo(View.of(1));
        assertThat(this.<List<Submission>>read(
                        A,
                        session ->
                                new SamePatientDecisionPlanner(self(A), session).decide(namesake, second, DIFFERENT)))
                .isEmpty();
    }

    @Test
    void pagesListEveryPairOnceWithLinksFirst() {
        List<CardId> cards = Stream.generate(() -> open(ILSE)).limit(3).toList();
        link(CLINIC, cards.get(0), open(TOBIAS));

        List<PatientMatchReviewQueue.Item> items = new ArrayList<>();
        Optional<String> next = Optional.empty();
        do {
            PatientMatchReviewQueue.Position from =
                    next.map(PatientMatchReviewQueue.Position::parse).orElse(PatientMatchReviewQueue.Position.START);
            PatientMatchReviewQueue.Page page =
                    read(B, session -> new PatientMatchReviewQueue(session).page(from, 1, card -> true));
            assertThat(page.items()).hasSizeLessThan(2);
            items.addAll(page.items());
            next = page.next().map(PatientMatchReviewQueue.Position::text);
        } while (next.isPresent());

        assertThat(items)
                .doesNotHaveDuplicates()
                .extracting(item -> item.link().isPresent())
                .containsExactly(true, false, false, false);
    }

    @Test
    void pagesAndTheirPositionsNameNoHiddenCard() {
        List<CardId> cards = Stream.generate(() -> open(ILSE)).limit(3).toList();
        CardId linked = open(TOBIAS);
        link(CLINIC, cards.get(0), linked);

        PatientMatchReviewQueue.Page first = pageWithout(cards.get(0), PatientMatchReviewQueue.Position.START);

        assertThat(first.items())
                .flatExtracting(PatientMatchReviewQueue.Item::card, PatientMatchReviewQueue.Item::other)
                .containsExactlyInAnyOrder(cards.get(1), cards.get(2));
        assertThat(first.next().orElseThrow().cards()).containsExactlyInAnyOrder(cards.get(1), cards.get(2));
        assertThat(pageWithout(cards.get(0), first.next().orElseThrow()))
                .isEqualTo(new PatientMatchReviewQueue.Page(List.of(), Optional.empty()));
    }

    private PatientMatchReviewQueue.Page pageWithout(CardId hidden, PatientMatchReviewQueue.Position from) {
        return read(B, session -> new PatientMatchReviewQueue(session).page(from, 1, card -> !card.equals(hidden)));
    }
}

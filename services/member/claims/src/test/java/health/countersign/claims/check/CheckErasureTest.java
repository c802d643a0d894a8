package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.check.CheckCursor;
import health.countersign.store.check.CheckKeys;
import health.countersign.store.check.CheckLineEraser;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.CheckTask;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.check.StoredLine;
import health.countersign.store.entry.AttachmentTable;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which lines of a check an erasure reaches. */
@Tag("campaign")
class CheckErasureTest extends CheckTestBase {
    private final CheckRequest request = request(
            "",
            claimLine("C100", "DOE", "ANN", "M5000"),
            claimLine("PAPER7", "DOE", "ANN", "M5000"),
            claimLine("C100", "DOE-SMITH", "A", "M5000"),
            adjustment("C100 2026"),
            adjustment("PAPER7"),
            adjustment("DOE, ANN"),
            claimLine("PAPER8", "DOE", "BEN", "M5000"),
            claimLine("C100", "ROE", "RAY", "M6000"),
            adjustment("DOE BEN"));

    @ParameterizedTest
    @CsvSource({"IDENTITY, hospital-a", "BILLING, billing-office"})
    void erasesThePatientButNeitherHerRelativeNorAStranger(Section section, String author) {
        CardId card = bill(OFFICE, "Doe", "C100");
        CardId check = store(request, A, OFFICE).card();
        consortium
                .member(OFFICE)
                .run(session -> new CheckTaskQueue(session)
                        .due(Instant.EPOCH, 10)
                        .forEach(new CheckTaskQueue(session)::remove));

        ErasureFixture.erase(consortium, author, card, section);

        consortium.member(OFFICE).run(session -> {
            CheckLineTable lines = new CheckLineTable(session);
            assertThat(lines.unmatched(CheckCursor.START, 100))
                    .extracting(StoredLine::position)
                    .containsExactly(7, 8, 9);
            assertThat(lines.of(check))
                    .extracting(line -> line.line().amount().intValue())
                    .hasSize(9)
                    .containsOnly(10);
            assertThat(new CheckTable(session).page(CheckKeys.number("paper7"), CheckCursor.START, 10))
                    .isEmpty();
            assertThat(new CheckTable(session).page(CheckKeys.number("paper8"), CheckCursor.START, 10))
                    .hasSize(1);
            assertThat(new CheckTaskQueue(session).due(Instant.EPOCH, 10))
                    .extracting(CheckTask::kind)
                    .containsExactly(TaskKind.REDACT);
            assertThat(new AttachmentTable(session).changes(FILE.file())).isEmpty();
        });
    }

    @Test
    void anErasureOfTheMedicalSectionLeavesChecksAlone() {
        CardId card = bill(OFFICE, "Doe", "C100");
        CardId check = store(request, A, OFFICE).card();
        consortium.write(A, InMemoryConsortium.change(card, InMemoryConsortium.observation("o1", "final")));

        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        hospital.run(session -> {
            assertThat(new CheckLineTable(session).of(check)).noneMatch(StoredLine::isErased);
            new AttachmentTable(session).release(InMemoryConsortium.NOW);
            assertThat(new AttachmentTable(session).changes(FILE.file())).hasSize(1);
        });
    }

    @Test
    void aLaterCheckLosesThePatientUntilSheRegistersAgain() {
        ErasureFixture.erase(consortium, bill(OFFICE, "Doe", "C100"), Section.IDENTITY);
        assertThat(erasedOnArrival(request)).containsExactly(1, 2, 3, 4, 5, 6);

        bill(OFFICE, "Doe", "C300");
        assertThat(erasedOnArrival(request("", claimLine("C300", "DOE", "ANN", "M5000"))))
                .isEmpty();
    }

    @Test
    void aLaterCheckLosesAReferenceWithOnlyHerNameUnlessANamesakeIsStored() {
        CheckRequest late = request(
                "",
                adjustment("DELACRUZ, ANN"),
                adjustment("REFUND ANN M DE LA CRUZ"),
                adjustment("DE LA CRUZ BEN"),
                adjustment("ANN ROE"));
        ErasureFixture.erase(consortium, bill(OFFICE, "De la Cruz", "C100"), Section.IDENTITY);
        assertThat(erasedOnArrival(late)).containsExactly(1, 2);

        bill(OFFICE, "De la Cruz", "C300");
        assertThat(erasedOnArrival(late)).isEmpty();
    }

    @Test
    void erasingAnOwnCopyErasesTheLinesOnlyForThatOrganization() {
        CardId card = bill(OFFICE, "Doe", "C100");
        CardId check = store(request, A, OFFICE).card();

        hospital.run(session -> new ChangeContentEraser(session).eraseOwnCopy(card));

        hospital.run(session -> {
            assertThat(new CheckLineTable(session).of(check))
                    .filteredOn(line -> line.erasure() == StoredLine.Erasure.OWN_COPY)
                    .allMatch(line -> line.line().detail().isEmpty())
                    .extracting(StoredLine::position)
                    .containsExactly(1, 2, 3, 4, 5, 6);
            assertThat(new AttachmentTable(session).changes(FILE.file())).isEmpty();
            CheckTaskQueue tasks = new CheckTaskQueue(session);
            CheckTask redact = tasks.find(check, 0, TaskKind.REDACT).orElseThrow();
            assertThat(new CheckRedactor(dependencies(A)).plan(session, redact)).isEmpty();
            assertThat(tasks.find(check, 0, TaskKind.REDACT)).isEmpty();
        });
        consortium
                .member(OFFICE)
                .run(session ->
                        assertThat(new CheckLineTable(session).of(check)).noneMatch(StoredLine::isErased));
        assertThat(erasedOnArrival(request("", adjustment("DOE, ANN"), adjustment("DOE BEN"))))
                .containsExactly(1);
    }

    private List<Integer> erasedOnArrival(CheckRequest late) {
        CardId check = entry(late, A, OFFICE).card();
        List<StoredLine> lines = late.file().lines().stream()
                .map(line -> StoredLine.of(check, line))
                .toList();
        return hospital.write(session -> new CheckLineEraser(session).screen(lines, Long.MAX_VALUE)).stream()
                .filter(StoredLine::isErased)
                .map(StoredLine::position)
                .toList();
    }
}

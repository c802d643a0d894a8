package health.countersign.claims.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Event;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.submit.Submission;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckFile;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTable;
import health.countersign.store.content.Content;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.ledger.MissingContentTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes to a check the other parties approve. */
@Tag("campaign")
class CheckReviewTest extends CheckTestBase {
    private final CheckRequest request = request("", claimLine("C100", "Doe", "Ann", "M1"), adjustment("OLD"));

    @Test
    void onlyThePartiesReceiveACheck() {
        CheckEntry check = store(request, A, OFFICE);

        assertThat(consortium.member(OFFICE).names(check.card())).hasSize(1);
        assertThat(consortium.member(B).names(check.card())).isEmpty();
        assertThat(check.encode().resource().toString()).doesNotContain("Doe", "C100", "OLD");
    }

    @Test
    void theChecksOfTwoPayersWithOneIdStayApart() {
        CheckEntry first = store(request, A, OFFICE);
        CheckParties other = new CheckParties(
                new OrganizationId("other-insurer"),
                first.parties().payee(),
                first.parties().office());
        CheckEntry second = CheckEntry.of(request.id(), request.heading(), other, request.file(), FILE);

        hospital.run(session -> {
            CheckTable checks = new CheckTable(session);
            UUID id = UUID.fromString(checks.add(second, 0, true).id());
            assertThat(checks.find(id).orElseThrow().card()).isEqualTo(second.card());
            assertThat(checks.find(request.id()).orElseThrow().card()).isEqualTo(first.card());
        });
    }

    @Test
    void anUnreadableCheckDoesNotMakePatientSearchesIncomplete() {
        CheckEntry check = entry(request, A, OFFICE);
        consortium.commit(consortium
                .member(PAYER)
                .sign(change(
                        PAYER,
                        check.card(),
                        0,
                        check.encode(),
                        Optional.of(check.parties().all()))));

        hospital.run(session -> {
            MissingContentTable missing = new MissingContentTable(session);
            assertThat(missing.of(check.card())).hasSize(1);
            assertThat(missing.of(Section.IDENTITY, 10)).isEmpty();
        });
    }

    @Test
    void refusesACheckWithAFurtherReader() {
        CheckEntry check = entry(request, A, A);

        assertThat(review(
                        PAYER,
                        change(
                                PAYER,
                                check.card(),
                                0,
                                check.encode(),
                                Optional.of(parties(A, B).all()))))
                .containsOnly("check-invalid");
    }

    @Test
    void aLaterVersionMayOnlyEraseLines() {
        CheckEntry check = store(request, A, OFFICE);
        CheckFile erased = request.file().without(Set.of(1));
        CheckFile other = request("", claimLine("C100", "Doe", "Ann", "M1"), adjustment("NEW"))
                .file()
                .without(Set.of(1));

        assertThat(update(OFFICE, check, 0, check.withLines(other, FILE).encode()))
                .containsOnly("check-invalid");
        assertThat(update(OFFICE, check, 0, check.withLines(erased, FILE).encode()))
                .containsOnly("approved");
        assertThat(update(PAYER, check, 0, check.encode())).containsOnly("check-invalid");
        assertThat(assign(A, check, 1, true)).containsOnly("check-invalid");
    }

    @Test
    void onlyThePayeeSideAssignsALineAndOnlyOnce() {
        CheckEntry check = store(request, A, OFFICE);

        assertThat(assign(PAYER, check, 1, true)).containsOnly("check-invalid");
        assertThat(assign(OFFICE, check, 3, true)).containsOnly("check-invalid");
        assertThat(assign(OFFICE, check, 1, true)).containsOnly("approved");
        assertThat(assign(A, check, 1, true)).containsOnly("check-invalid");
        assertThat(assign(A, check, 1, false)).containsOnly("approved");
        assertThat(assign(A, check, 1, true)).containsOnly("approved");
    }

    @Test
    void aFileMustHaveTheSignedLinesAndTotal() {
        CheckEntry check = entry(request, A, OFFICE);
        String file = new String(request.file().bytes(), UTF_8);
        CheckFile erased = request.file().without(Set.of(1));
        CheckEntry unbalanced = CheckEntry.of(check.id(), request("").heading(), check.parties(), request.file(), FILE);

        assertThat(CheckFile.parse(
                        file.getBytes(UTF_8), CheckEntry.parse(check.encode().body())))
                .isEqualTo(request.file());
        assertThat(CheckFile.parse(erased.bytes(), check.withLines(erased, FILE)))
                .isEqualTo(erased);
        assertInvalid(file.replace("Doe", "Roe").getBytes(UTF_8), check);
        assertInvalid(erased.bytes(), check);
        assertInvalid(request.file().bytes(), check.withLines(erased, FILE));
        assertInvalid(request.file().bytes(), unbalanced);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.001", "1e999999999", "'10'", "null", "11"})
    void rejectsAnInvalidAmount(String amount) {
        assertThatThrownBy(() -> request("", "{'kind':'adjustment','amount':" + amount + "}"))
                .isInstanceOf(MalformedException.class);
    }

    private static void assertInvalid(byte[] file, CheckEntry check) {
        assertThatThrownBy(() -> CheckFile.parse(file, check)).isInstanceOf(MalformedException.class);
    }

    private List<String> assign(String author, CheckEntry check, int line, boolean assigns) {
        return update(
                author,
                check,
                line,
                new AssignmentEntry(Optional.of(FILE).filter(file -> assigns), false).encode(check.card(), line));
    }

    private List<String> update(String author, CheckEntry check, int position, Content.Entry entry) {
        return review(author, change(author, check.card(), position, entry, Optional.empty()));
    }

    /** Commits a change unless it is refused, and returns the codes of its refusals or else "approved". */
    private List<String> review(String author, Submission submission) {
        Event.ProposalSubmitted change = consortium.member(author).sign(submission);
        consortium.deliver(change);
        InMemoryConsortium.MemberNode reviewer = consortium.member(author.equals(PAYER) ? A : PAYER);
        ReviewResponse response = reviewer.write(session -> {
            AttachmentTable files = new AttachmentTable(session);
            files.dueForFetch(InMemoryConsortium.NOW, true, 100)
                    .forEach(row -> files.setState(row, AttachmentTable.State.HELD));
            return reviewer.reviewer()
                    .currentResponse(session, change.proposal().id())
                    .orElseThrow();
        });
        if (response instanceof ReviewResponse.Refusal refusal) {
            consortium.reject(change, List.of(refusal.organization()));
            return refusal.reasons().stream().map(ReviewFinding::code).toList();
        }
        consortium.commit(change);
        return List.of("approved");
    }
}

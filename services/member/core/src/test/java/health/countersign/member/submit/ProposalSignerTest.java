package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static health.countersign.member.InMemoryConsortium.observation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProposalSignerTest extends InMemoryConsortiumTestBase {

    private CardId card;

    @BeforeEach
    void openCard() throws Exception {

        card = consortium.openCard();
    }

    @Test
    void firstChangeOfSectionIntroducesKeysThatNextChangeUses() {
        ProposalSubmitted first = hospital.sign(change(card, observation("o1", "final")));
        ProposalSubmitted next = hospital.sign(change(card, observation("o2", "final")));

        assertThat(first.proposal().header().startsSection()).isTrue();
        assertThat(first.wraps()).hasSize(6);
        assertThat(next.wraps()).isEmpty();
        assertThat(next.proposal().header().requires())
                .as("its card's opening and its section's keys")
                .hasSize(2)
                .contains(first.proposal().id());
    }

    @Test
    void referencedChangeIsRequiredUntilCommitted() {
        ProposalSubmitted encounter = hospital.sign(change(card, entry("Encounter", "e1", "\"status\":\"finished\"")));
        String refers = "\"status\":\"final\",\"encounter\":{\"reference\":\"urn:uuid:e1\"}";

        Header pending = header(change(card, entry("Observation", "o1", refers)));
        consortium.deliver(encounter);
        consortium.commit(encounter);
        Header committed = header(change(card, entry("Observation", "o2", refers)));

        assertThat(pending.requires()).contains(encounter.proposal().id());
        assertThat(committed.requires())
                .as("only what its section and card rest on")
                .hasSize(2)
                .contains(encounter.proposal().id());
    }

    @Test
    void missingDependencyIsReportedAsPending() {
        Submission dangling =
                change(card, entry("Observation", "o1", "\"encounter\":{\"reference\":\"Encounter/unknown\"}"));
        Submission unknown = change(CardId.random(), observation("o1", "final"));

        assertThatThrownBy(() -> hospital.sign(dangling)).hasCauseInstanceOf(DependencyPendingException.class);
        assertThatThrownBy(() -> hospital.sign(unknown)).hasCauseInstanceOf(DependencyPendingException.class);
    }

    @Test
    void rejectsAuthorThatMayNotWriteSection() {
        MemberNode insurer = consortium.member("insurer");

        assertThat(problem(() -> insurer.sign(change(card, observation("o1", "final")))))
                .isEqualTo("forbidden");
    }

    @Test
    void rejectsPartiesThatCannotSatisfyPolicy() {
        Parties two = Parties.of(List.of(new OrganizationId("hospital-a"), new OrganizationId("insurer")));
        Submission unsatisfiable = InMemoryConsortium.opening(CardId.random(), two, InMemoryConsortium.patient());

        assertThat(problem(() -> hospital.sign(unsatisfiable))).isEqualTo("policy-unsatisfiable");
    }

    @Test
    void usesCallersBaseUnchanged() {
        ProposalSubmitted first = hospital.sign(change(card, observation("o1", "final")));
        ChangeId seen = new ChangeId("ab".repeat(32));

        assertThat(header(pinned("Observation/o1", seen)).dependencies()).contains(seen);
        assertThat(header(change(card, observation("o1", "amended"))).dependencies())
                .contains(first.proposal().id());
    }

    @Test
    void replacingAnotherOrganizationsEntryRequiresExplicitBase() {
        MemberNode clinic = consortium.member("clinic");
        ProposalSubmitted penicillin = consortium.propose("hospital-a", change(card, allergy("penicillin")));
        ChangeId version = penicillin.proposal().id();

        assertMissingBase(clinic, version);
        consortium.commit(penicillin);
        assertMissingBase(clinic, version);

        ProposalSubmitted correction = clinic.sign(pinned(allergy("amoxicillin"), Optional.of(version)));
        assertThat(correction.proposal().header().dependencies()).contains(version);
        ProposalSubmitted again = clinic.sign(change(card, allergy("ampicillin")));
        assertThat(again.proposal().header().dependencies())
                .as("its own version is the latest now")
                .contains(correction.proposal().id());
        consortium.deliver(correction);
        consortium.deliver(again);
        assertMissingBase(hospital, again.proposal().id());
    }

    private void assertMissingBase(MemberNode node, ChangeId version) {
        Submission unseen = change(card, observation("another", "final"), allergy("pollen"));
        Problem problem = refused(() -> node.sign(unseen));

        assertThat(problem.status()).isEqualTo(409);
        assertThat(problem.code()).isEqualTo("base-missing");
        assertThat(problem.detail()).contains(version.hex(), "'bases'");
        String author = node.self().id().value().equals("clinic") ? "hospital-a" : "clinic";
        assertThat(problem.members())
                .containsEntry(
                        "current",
                        List.of(Map.of("entry", "AllergyIntolerance/1", "version", version.hex(), "author", author)));
    }

    @Test
    void rejectsBaseForUntouchedEntry() {
        Submission other = pinned("Observation/other", new ChangeId("ab".repeat(32)));

        assertThat(problem(() -> hospital.sign(other))).isEqualTo("base-untouched");
    }

    @Test
    void rejectsDuplicateEntry() {
        Submission twice = change(card, observation("o1", "final"), observation("o1", "amended"));

        assertThat(problem(() -> hospital.sign(twice))).isEqualTo("change-malformed");
        assertThat(refused(() -> hospital.sign(twice)).detail()).contains("must not contain duplicate entries");
    }

    @Test
    void internalErrorIsNotReportedAsInvalidChange() {
        InstantSource broken = () -> {
            throw new IllegalArgumentException("a bug");
        };
        ProposalSigner signer = new ProposalSigner(
                hospital.self(), new ParsedEntryCache(), hospital.signer().labels(), broken, broken);
        List<Submission> valid = List.of(change(card, observation("o1", "final")));

        assertThatThrownBy(() -> hospital.write(session -> signer.sign(session, valid, true)))
                .hasCauseExactlyInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void preservesExactResourceBytes() {
        String resource = "{ \"resourceType\":\"Observation\",\"id\":\"o1\" , \"x\": 1.50 }";
        byte[] body =
                bytes("{\"reason\":\"r\",\"entries\":[ {\"resource\": " + resource + "} ],\"deadlineSeconds\":60}");

        Submission submission = SubmissionRequestParser.of(body).change(card);

        assertThat(submission.entries().get(0).body().array()).isEqualTo(bytes(resource));
        assertThat(submission.section()).isEqualTo(Section.MEDICAL);
        assertThat(submission.deadline()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void rejectsEntriesOfSeveralSections() {
        byte[] body = bytes("{\"entries\":[{\"resource\":{\"resourceType\":\"Observation\",\"id\":\"a\"}},"
                + "{\"resource\":{\"resourceType\":\"Claim\",\"id\":\"b\"}}]}");

        assertThat(problem(() -> SubmissionRequestParser.of(body).change(card))).isEqualTo("sections-mixed");
    }

    private static Content.Entry allergy(String substance) {
        return entry("AllergyIntolerance", "1", "\"code\":{\"text\":\"" + substance + "\"}");
    }

    private Submission pinned(String name, ChangeId base) {
        return change(card, Map.of(name, Optional.of(base)), observation("o1", "amended"));
    }

    private Submission pinned(Content.Entry entry, Optional<ChangeId> base) {
        return change(card, Map.of(entry.name(), base), entry);
    }

    private Header header(Submission submission) {
        return hospital.sign(submission).proposal().header();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String problem(Runnable call) {
        return refused(call).code();
    }

    private static Problem refused(Runnable call) {
        try {
            call.run();
        } catch (CompletionException e) {
            return ((ProblemException) e.getCause()).problem();
        } catch (ProblemException e) {
            return e.problem();
        }
        throw new AssertionError("nothing stood in the way");
    }
}

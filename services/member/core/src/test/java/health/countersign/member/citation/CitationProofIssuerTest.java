package health.countersign.member.citation;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.LargeChangeFixture.largeChange;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.http.ProblemException;
import java.time.Instant;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which organizations can get citations (selected fields with proofs) of a hospital's medical change. */
class CitationProofIssuerTest extends InMemoryConsortiumTestBase {
    private static final Set<DisclosableField> CODE = Set.of(DisclosableField.CODE);

    private CardId card;
    private ChangeId change;

    @BeforeEach
    void commitChange() throws Exception {

        card = consortium.openCard();
        ProposalSubmitted submitted =
                consortium.proposeAndCommit("hospital-a", change(card, observation("o1", "final")));
        change = submitted.proposal().id();
    }

    @Test
    void claimWritersAndSectionReadersGetCitations() {
        assertThat(cite("billing-office", "Observation/o1").opened()).hasSize(1);
        assertThat(cite("clinic", "0").opened()).hasSize(1);
        assertThat(find("billing-office", "Observation/o1")).isEqualTo(change);
        assertThat(find("clinic", "urn:uuid:o1")).isEqualTo(change);
    }

    @Test
    void othersCannotEvenLearnWhetherEntryExists() {
        assertThat(problem(() -> cite("insurer", "Observation/o1"))).isEqualTo("forbidden");
        assertThat(problem(() -> cite("insurer", "Observation/o2"))).isEqualTo("forbidden");
        assertThat(problem(() -> find("insurer", "Observation/o1"))).isEqualTo("forbidden");
        assertThat(problem(() -> find("insurer", "Observation/o2"))).isEqualTo("forbidden");
        assertThat(problem(() -> find("insurer", "urn:uuid:o1"))).isEqualTo("not-confirmed");
        assertThat(problem(() -> find("insurer", "urn:uuid:o2"))).isEqualTo("not-confirmed");
    }

    /** Reading the whole change for each citation once made the claims of ordinary patients time out forever. */
    @Test
    void readsAChangeOnlyOnceForAllOfItsCitations() {
        Proposal large = consortium
                .proposeAndCommit("hospital-a", largeChange(card, "large"))
                .proposal();
        CitedContentCache contents = new CitedContentCache();
        IntFunction<Citation> cite = index -> hospital.read(session -> new CitationProofIssuer(
                        hospital.self(), session, contents, Instant.now())
                .cite(card, new OrganizationId("billing-office"), FhirReference.of("Observation/large" + index), CODE));
        Citation first = cite.apply(0);

        hospital.run(session -> {
            session.update("UPDATE signed_proposals SET header = ?, ciphertext = NULL", (Object) new byte[1]);
            session.update("UPDATE changes SET evidence = ?", (Object) new byte[1]);
        });

        assertThat(IntStream.range(0, 100).mapToObj(cite))
                .startsWith(first)
                .doesNotHaveDuplicates()
                .allMatch(citation -> citation.matches(large.header().commitment()));
    }

    private Citation cite(String requester, String entry) {
        return withService(service -> service.cite(card, new OrganizationId(requester), change, entry, CODE));
    }

    private ChangeId find(String requester, String reference) {
        return withService(service -> service.find(card, new OrganizationId(requester), FhirReference.of(reference)))
                .change();
    }

    private <T> T withService(Function<CitationProofIssuer, T> call) {
        return hospital.write(session ->
                call.apply(new CitationProofIssuer(hospital.self(), session, new CitedContentCache(), Instant.now())));
    }

    private static String problem(Runnable call) {
        Throwable failure = catchThrowable(call::run);
        return ((ProblemException) failure.getCause()).problem().code();
    }
}

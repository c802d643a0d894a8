package health.countersign.fhirapi.link;

import static health.countersign.store.entry.SamePatientDecision.DIFFERENT;
import static health.countersign.store.entry.SamePatientDecision.SAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.link.PatientComparisonRenderer;
import health.countersign.member.link.PatientMatchReviewQueue;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that a link between two cards with conflicting Patient data takes effect only after a second organization
 * confirms the link.
 */
@Tag("campaign")
class LinkReviewTest extends LinkedCardsFixture {
    private static final View UNCONFIRMED = View.of(1, "link-unconfirmed");

    private CardId ilse;
    private CardId tobias;

    @BeforeEach
    void openCards() {
        ilse = open(ILSE);
        tobias = open(TOBIAS);
    }

    private List<JsonNode> queue(String organization) {
        return read(
                organization,
                session -> new PatientMatchReviewQueue(session)
                        .page(PatientMatchReviewQueue.Position.START, 10, card -> true).items().stream()
                                .<JsonNode>map(new PatientComparisonRenderer(
                                        hospital.self().epoch(), session)::of)
                                .toList());
    }

    @Test
    void nobodyReadsAcrossAContradictoryLinkAndEveryReaderIsWarned() {
        link(CLINIC, ilse, tobias);

        for (CardId card : List.of(ilse, tobias)) {
            assertThat(patientView(card)).isEqualTo(UNCONFIRMED);
            assertThat(List.of(A, B, CLINIC))
                    .allSatisfy(reader -> assertThat(staffView(reader, card)).isEqualTo(UNCONFIRMED));
        }
        assertThat(queue(B)).singleElement().satisfies(pair -> {
            assertThat(pair.path("kind").asText()).isEqualTo("unconfirmed-link");
            assertThat(pair.path("linkedBy").toString()).isEqualTo("[\"clinic\"]");
            assertThat(pair.path("reasons").toString()).contains("The patients' recorded sex differs.");
            assertThat(pair.path("patients").findValuesAsText("family"))
                    .containsExactlyInAnyOrder("Varnholt", "Quillfeldt");
        });
    }

    @Test
    void aConfirmationByAnotherPartyMakesTheLinkEffective() {
        link(CLINIC, ilse, tobias);

        decide(B, ilse, tobias, SAME);

        assertThat(staffView(CLINIC, ilse)).isEqualTo(View.of(2));
        assertThat(patientView(tobias)).isEqualTo(View.of(2));
        assertThat(queue(A)).isEmpty();
    }

    @Test
    void anOrganizationCannotConfirmItsOwnLink() {
        decide(CLINIC, ilse, tobias, SAME);

        assertThat(staffView(A, ilse)).isEqualTo(UNCONFIRMED);
        assertThatThrownBy(() -> decide(CLINIC, tobias, ilse, SAME))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo("link-needs-another-party"));
    }

    @Test
    void linksThatTwoSourceSystemsSendAreNotAConfirmation() {
        writeApproved(A, InMemoryConsortium.change(ilse, linkEntry(tobias, "")));
        writeApproved(B, InMemoryConsortium.change(tobias, linkEntry(ilse, "")));

        assertThat(staffView(A, ilse)).isEqualTo(UNCONFIRMED);
    }

    @Test
    void anUpdateThatKeepsALinkDoesNotMakeItsSenderAnAuthorOfTheLink() {
        link(CLINIC, ilse, tobias);

        update(A, ilse, linkEntry(tobias, "\"active\":true,"));

        assertThatThrownBy(() -> decide(CLINIC, ilse, tobias, SAME)).isInstanceOf(ProblemException.class);
    }

    @Test
    void aCardWithoutDemographicsIsNoBridgeBetweenTwoPeople() {
        CardId anonymous = open("\"identifier\":[{\"system\":\"urn:ward\",\"value\":\"K-4471\"}]");
        link(A, tobias, anonymous);

        link(CLINIC, anonymous, ilse);

        assertThat(patientView(ilse)).isEqualTo(UNCONFIRMED);
        assertThat(staffView(B, tobias)).isEqualTo(View.of(2, "link-unconfirmed"));
    }

    @Test
    void deletingTheDemographicsDoesNotHideAContradiction() {
        String merged = "\"link\":[{\"other\":{\"reference\":\"Patient/%s\"},\"type\":\"replaced-by\"}]";
        update(CLINIC, ilse, InMemoryConsortium.entry("Patient", "p1", merged.formatted(patientId(tobias))));
        writeApproved(CLINIC, InMemoryConsortium.change(tobias, linkEntry(ilse, "")));

        assertThat(patientView(ilse)).isEqualTo(UNCONFIRMED);
        assertThat(queue(A).toString()).contains("Varnholt");
    }

    @Test
    void aLinkAfterAMarriageOrForAnUnidentifiedPatientNeedsNoConfirmation() {
        link(CLINIC, ilse, open(person("Ilse", "Brandvold", "1964-04-17", "female")));
        link(CLINIC, tobias, open(person("Kilo", "Unknown", "1900-01-01", "unknown")));

        assertThat(staffView(B, ilse)).isEqualTo(View.of(2));
        assertThat(staffView(B, tobias)).isEqualTo(View.of(2));
    }

    @Test
    void rejectingALinkRemovesItAndASourceSystemCannotRestoreIt() {
        link(CLINIC, ilse, tobias);

        decide(B, ilse, tobias, DIFFERENT);

        assertThat(staffView(CLINIC, ilse)).isEqualTo(View.of(1));
        assertThat(this.<Set<String>>read(
                        A,
                        session -> new ResourceRepository(session)
                                .ofCard(ilse, "Patient").stream()
                                        .flatMap(patient -> patient.search().of("link").stream())
                                        .collect(Collectors.toSet())))
                .containsExactly("Patient/p1");

        update(CLINIC, ilse, linkEntry(tobias, ""));
        update(CLINIC, tobias, linkEntry(ilse, ""));

        assertThat(staffView(A, ilse)).isEqualTo(View.of(1));
        assertThat(queue(A)).isEmpty();
    }

    @Test
    void rejectingAMergeReactivatesTheReplacedPatient() {
        String replaced = """
                %s,"active":false,"link":[{"other":{"reference":"Patient/%s"},"type":"replaced-by"}]
                """.formatted(TOBIAS, patientId(ilse));
        update(CLINIC, tobias, InMemoryConsortium.entry("Patient", "p1", replaced));
        writeApproved(CLINIC, InMemoryConsortium.change(ilse, linkEntry(tobias, "")));

        decide(B, ilse, tobias, DIFFERENT);

        JsonNode patient = read(A, session -> {
            ResourceRepository resources = new ResourceRepository(session);
            return resources.tree(
                    resources.onCard(tobias, Optional.of("Patient"), "p1").orElseThrow());
        });
        assertThat(patient.has("link")).isFalse();
        assertThat(patient.path("active").asBoolean()).isTrue();
    }

    @Test
    void aLinkFromBeforeTheUpgradeStaysInEffectAndIsListedForReview() {
        link(CLINIC, ilse, tobias);
        migrateAgain(A);
        CardId third = open(person("Nerea", "Oyelaran", "1988-08-30", "female"));
        link(CLINIC, ilse, third);

        assertThat(staffView(A, ilse)).isEqualTo(View.of(2, "link-unconfirmed", "link-contradictory"));
        assertThat(queue(A))
                .extracting(pair -> pair.path("kind").asText())
                .containsExactlyInAnyOrder("contradictory-link", "unconfirmed-link");

        decide(B, ilse, tobias, DIFFERENT);

        assertThat(staffView(A, tobias)).isEqualTo(View.of(1));
    }

    @Test
    void aReaderOfOnlyOneOfTwoLinkedCardsIsWarned() {
        CardId restricted = open(parties(A, B), ILSE);
        link(A, ilse, restricted);

        assertThat(staffView(B, ilse)).isEqualTo(View.of(2));
        assertThat(staffView(CLINIC, ilse)).isEqualTo(View.of(1, "linked-card-unavailable"));
        assertThatThrownBy(() -> decide(CLINIC, ilse, restricted, DIFFERENT))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().status()).isEqualTo(404));
    }
}

package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a reviewer checks the list of parties in a change's header. */
class PartiesReviewTest extends InMemoryConsortiumTestBase {

    @Test
    void refusesPartiesThatDifferFromCard() {
        Parties listed = Parties.of(hospital.self().document().organizations().stream()
                .map(Organization::id)
                .toList());
        ProposalSubmitted other = hospital.sign(change(consortium.openCard(), observation("o1", "final")));

        assertThat(codes(consortium.member("insurer").receive(withParties(listed, other))))
                .contains("parties-differ");
    }

    @Test
    void partiesThatCannotEndorseAreRefusedByEachOfThem() {
        Parties two = Parties.of(List.of(hospital.self().id(), new OrganizationId("insurer")));
        ProposalSubmitted unsatisfiable = withParties(two, hospital.sign(InMemoryConsortium.opening(CardId.random())));

        assertThat(codes(consortium.member("insurer").receive(unsatisfiable))).containsExactly("policy-unsatisfiable");
        assertThat(consortium.member("clinic").receive(unsatisfiable)).isEmpty();
    }

    private ProposalSubmitted withParties(Parties parties, ProposalSubmitted submitted) {
        return hospital.resign(
                submitted,
                Map.of(
                        "parties",
                        parties.listed().orElseThrow().stream()
                                .map(OrganizationId::value)
                                .toList()));
    }

    private static List<String> codes(Optional<ReviewResponse> response) {
        return ((Refusal) response.orElseThrow())
                .reasons().stream().map(ReviewFinding::code).toList();
    }
}

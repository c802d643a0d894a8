package health.countersign.claims.authorization;

import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.Digest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that all parts of a prior authorization are confidential as soon as one of them is. */
class ConfidentialAuthorizationTest extends EvidenceTestBase {
    private static final String UPDATES_FIRST =
            "'related':[{'relationship':{'coding':[{'code':'prior'}]},'claim':{'reference':'Claim/q1'}}]";
    private static final String X12_LINE = "'item':[{'sequence':1}],'supportingInfo':[{'valueString':'REF*G1*PA7',"
            + "'category':{'coding':[{'system':'" + X12Extension.BASE + "segment','code':'line-1/REF-G1'}]}}]";

    @Test
    void updatesDecisionsAndBillsFollowAConfidentialRequest() {
        open(A, B, OFFICE, INSURER, SECOND);

        assertThat(List.of(
                        submitRequest(A, labeled("R", request("q1"))).get(1),
                        submitRequest(A, request("q2", UPDATES_FIRST)).get(1),
                        write(INSURER, decision("q2")),
                        write(
                                OFFICE,
                                bill("c1", INSURER, BY_HOSPITAL, "'insurance':[{'focal':true,'preAuthRef':['PA7']}]")),
                        write(OFFICE, bill("c4", INSURER, BY_HOSPITAL, X12_LINE)),
                        write(OFFICE, bill("c2", INSURER, BY_HOSPITAL, itemWithNumber("pa7 ")))))
                .allMatch(change -> change.proposal().header().isConfidentialClaim())
                .allSatisfy(change -> assertThat(readers(change)).containsExactly(A, OFFICE, INSURER));
        assertThat(write(OFFICE, bill("c3", INSURER, BY_HOSPITAL, itemWithNumber("PA8"))))
                .matches(change -> !change.proposal().header().isConfidentialClaim());
    }

    @Test
    void decisionThatUsesTheRequestersUrlIsConfidentialToo() {
        open(A, B, OFFICE, INSURER);
        submitRequest(A, labeled("R", request("q1")));

        assertThat(readers(write(INSURER, decision("q1", "https://hospital.example/fhir/Claim/q1"))))
                .containsExactly(A, OFFICE, INSURER);
    }

    @Test
    void earlierRequestAndDecisionFollowAConfidentialUpdateAndKeepTheirEvidence() {
        open(A, B, OFFICE, INSURER);
        submitRequest(A, request("q1"));
        write(INSURER, decision("q1"));
        submitRequest(A, labeled("R", request("q2", UPDATES_FIRST)));

        restrictInTurn(A, INSURER);

        assertThat(member(B).names(card)).containsExactly("Patient/p1");
        assertThat(evidenceAt(INSURER, "q1")).contains(Digest.of(BUNDLE));
    }

    @Test
    void requesterKeepsAnAuthorizationThatAnotherProviderBillsConfidentially() {
        consortium.useRelationships(false);
        open(A, B, CLINIC, OFFICE, INSURER);
        submitRequest(CLINIC, request("q1"));
        write(INSURER, decision("q1"));
        write(A, labeled("R", bill("c1", INSURER, itemWithNumber("PA7"))));

        restrictInTurn(INSURER, CLINIC);

        assertThat(member(B).names(card)).containsExactly("Patient/p1");
        assertThat(member(A).names(card)).contains("Claim/q1", "ClaimResponse/to-q1");
        assertThat(member(CLINIC).names(card))
                .containsExactlyInAnyOrder("Patient/p1", "Claim/q1", "ClaimResponse/to-q1");
    }

    private void restrictInTurn(String... authors) {
        for (String author : authors) {
            plan(author).forEach(version -> write(author, version));
        }
    }
}

package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.member.InMemoryConsortium;
import health.countersign.store.check.CheckParties;
import org.junit.jupiter.api.Test;

/** Tests who reads a check if the payer does not name both members. */
class PayeeResolverTest extends CheckTestBase {
    private static final String NPI = "'npi':'77'";
    private static final String DOE = claimLine("C100", "DOE", "ANN", "");
    private static final String PAPER = claimLine("P900", "POE", "ED", "");

    @Test
    void theClaimsOfACheckDecideBeforeItsHistory() {
        consortium.useRelationships(false);
        bill(A, "Doe", "C100");
        bill(OFFICE, "Roe", "C200");

        assertThat(resolve(NPI, DOE)).isEqualTo(parties(A, A));
        assertThat(resolve(NPI, adjustment("APRIL"))).isEqualTo(parties(A, OFFICE));
        assertThat(resolve(NPI + ",'member':'hospital-b'", DOE)).isEqualTo(parties(B, B));
    }

    @Test
    void theProviderAndItsOfficeGetTheCheckWhicheverOfThemHasBilled() {
        bill(OFFICE, "Doe", "C100");
        bill(A, "Roe", "C200");

        assertThat(resolve(NPI, DOE)).isEqualTo(parties(A, OFFICE));
        assertThat(resolve(NPI, claimLine("C200", "ROE", "ANN", ""))).isEqualTo(parties(A, OFFICE));
    }

    @Test
    void checkForTheClaimsOfTwoProvidersGoesOnlyToTheirCommonOffice() {
        bill(A, "Doe", "C100");
        bill(B, "Roe", "C200");

        assertThat(resolve(NPI, DOE, claimLine("C200", "ROE", "ANN", ""))).isEqualTo(parties(OFFICE, OFFICE));
    }

    @Test
    void refusesACheckForTheClaimsOfTwoProviders() {
        consortium.useRelationships(false);
        bill(A, "Doe", "C100");
        bill(B, "Roe", "C200");

        assertUnknown(NPI, DOE, claimLine("C200", "ROE", "ANN", ""));
        assertUnknown(NPI, adjustment("APRIL"));
    }

    @Test
    void aClaimWithAForeignNpiDoesNotRevealOtherPatients() {
        store(request(NPI, adjustment("MARCH")), A, OFFICE);
        bill(B, "Doe", "C100");

        assertUnknown(NPI, DOE, PAPER);
        assertThat(resolve(NPI, DOE)).isEqualTo(parties(B, OFFICE));
        assertThat(resolve(NPI, claimLine("C100", "POE", "ED", ""))).isEqualTo(parties(OFFICE, OFFICE));
    }

    @Test
    void refusesAPayeeThatIsNotAProvider() {
        assertUnknown("'member':'nobody'", PAPER);
        assertUnknown("'member':'insurer'", PAPER);
        assertUnknown("", PAPER);
    }

    private void assertUnknown(String payee, String... lines) {
        assertThatThrownBy(() -> resolve(payee, lines)).hasMessageContaining("payee-unknown");
    }

    private CheckParties resolve(String payee, String... lines) {
        InMemoryConsortium.MemberNode payer = consortium.member(PAYER);
        return payer.write(session -> new PayeeResolver(payer.self(), session).resolve(request(payee, lines)));
    }
}

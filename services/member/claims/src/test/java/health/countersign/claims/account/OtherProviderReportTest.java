package health.countersign.claims.account;

import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a member reports about the bills in which it has no part. */
@Tag("campaign")
class OtherProviderReportTest extends BillingTestBase {
    private static final OrganizationId HOST = new OrganizationId(B);
    private static final Set<String> PATIENT_SCOPES = Set.of("patient/*.rs");

    @BeforeEach
    void openCard() {
        open(A, B, CLINIC, OFFICE, INSURER);
    }

    @Test
    void olderClaimIsIncompleteOnceItsResponseIsWithheld() {
        consortium.useRelationships(false);
        write(OFFICE, bill("c1", INSURER, BY_HOSPITAL));
        consortium.useRelationships(true);
        write(CLINIC, labeled("R", bill("secret", INSURER)));
        assertThat(claimStates(B)).containsExactly("c1 submitted");

        write(INSURER, response("c1", 100));
        write(B, bill("c2", INSURER));

        assertThat(claimStates(B)).containsExactly("c1 submitted incomplete", "c2 submitted");
        assertThat(claimStates(A)).containsExactly("c1 paid");
        assertThat(claimStates(OFFICE)).containsExactly("c1 paid", "secret submitted", "c2 submitted");
    }

    @Test
    void patientAndGuardianLearnWhoHoldsTheOtherBills() {
        write(A, bill("c1", INSURER));
        write(B, bill("c2", INSURER));
        write(CLINIC, labeled("R", bill("c3", INSURER)));

        assertThat(otherProviders(id -> new Caller(HOST, PATIENT_SCOPES, "ann", Optional.of(id), Instant.now())))
                .containsExactly(CLINIC, A);
        assertThat(otherProviders(OtherProviderReportTest::guardianOf)).containsExactly(A);
        assertThat(otherProviders(_ -> new Caller(HOST, Set.of("cards:read"), "staff", Instant.now())))
                .isEmpty();
    }

    @Test
    void guardianLearnsNothingOfABillThatBecameConfidential() {
        write(A, bill("c1", INSURER));
        write(A, labeled("R", bill("c1", INSURER)));

        assertThat(otherProviders(OtherProviderReportTest::guardianOf)).isEmpty();
    }

    private static Caller guardianOf(String patient) {
        return new Caller(
                HOST,
                PATIENT_SCOPES,
                "father",
                Optional.empty(),
                Optional.of(Set.of(patient)),
                CallerRole.GUARDIAN,
                Optional.empty(),
                Instant.now());
    }

    private List<String> otherProviders(Function<String, Caller> callerForPatient) {
        return member(B).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            Caller caller = callerForPatient.apply(
                    resources.ofCard(card, "Patient").getFirst().name());
            return new OtherProviderFinder(ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.READ))
                    .of(List.of(card)).stream().map(OrganizationId::value).toList();
        });
    }
}

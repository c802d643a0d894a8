package health.countersign.lab.simulation;

import static health.countersign.lab.simulation.Resource.PATIENT_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;

/** The steps in which all members without a part in a claim try to change it. They leave the books unchanged. */
record CompetitorSteps(Books books, ConsortiumDriver driver) {

    List<StepKind<?>> kinds() {
        return List.of(
                new StepKind<>("competitor's void", books::openClaims, this::tryToVoid),
                new StepKind<>("competitor's payment", books::openClaims, this::tryToPay));
    }

    /** A practice writes claims of its own, so its attempt fails because the id belongs to another entry. */
    private void tryToVoid(Claim claim) {
        Resource voided = Resource.of(driver.readClaim(claim)).canceled();
        assertRefused(claim, _ -> voided, "forbidden");
    }

    /** Only its claim leads a patient's payment to a card, and a competitor cannot read that claim. */
    private void tryToPay(Claim claim) {
        assertRefused(claim, member -> Resource.fullPayment(claim, member), "forbidden", "claim-foreign");
        Resource payment =
                Resource.posting(claim, PATIENT_PAYMENT, claim.charge(), books.nextReceipt(), books.nextDay());
        assertRefused(claim, _ -> payment, "patient-unknown");
    }

    /** Has each outsider write a resource, which must be refused with one of the codes. */
    private void assertRefused(Claim claim, Function<String, Resource> attempt, String... codes) {
        List<String> outsiders = claim.relationship().outsiders();
        assertThat(Concurrency.mapAtOnce(outsiders, member -> driver.tryStore(member, attempt.apply(member))))
                .as("errors at %s", outsiders)
                .allSatisfy(error -> assertThat(error.orElse("committed")).containsAnyOf(codes));
    }
}

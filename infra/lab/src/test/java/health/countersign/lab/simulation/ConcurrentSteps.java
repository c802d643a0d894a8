package health.countersign.lab.simulation;

import static health.countersign.lab.simulation.Resource.PATIENT_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;

/**
 * The steps in which two users act at once. Exactly one of them must succeed, and the books record that user's claim
 * or receipt. Both users change the balances by the same amount, so the result does not depend on the winner.
 */
record ConcurrentSteps(Books books, RandomChoices choices, ConsortiumDriver driver) {

    private static final String EXCESSIVE_REFUND = "refund-exceeds-payments";

    /**
     * A request of a user at a member.
     *
     * @param booking updates the books if the request is committed
     */
    private record Attempt(String member, Resource resource, Runnable booking) {}

    /** A patient's payment that the office has recorded. */
    private record Payment(String receipt, long amount, Resource resource) {}

    List<StepKind<?>> kinds() {
        return List.of(
                new StepKind<>("concurrent replacements", this::denied, this::replaceTwice),
                new StepKind<>("concurrent refunds", books::openClaims, this::refundTwice),
                new StepKind<>("refund during a cancellation", books::openClaims, this::refundAndCancel));
    }

    private List<Claim> denied() {
        return books.openClaims(claim -> claim.isReplaceable()
                && !claim.decisions.isEmpty()
                && claim.decisions.stream().allMatch(Decision::isDenial));
    }

    private void replaceTwice(Claim denied) {
        race("replaced-twice", replacement(denied), replacement(denied));
    }

    private Attempt replacement(Claim denied) {
        Resource resource = driver.correction(denied, denied);
        return new Attempt(denied.provider().office, resource, () -> {
            Claim replacement = new Claim(denied.visit, denied.encounter, denied.services, List.of());
            replacement.id = resource.id();
            replacement.isReplacement = true;
            replacement.repeatsPredecessor = true;
            replacement.lineNumbers = driver.fetchLineNumbers(replacement);
            denied.isClosed = true;
            denied.visit.claims.add(replacement);
        });
    }

    private void refundTwice(Claim claim) {
        Payment payment = collect(claim);
        race(
                EXCESSIVE_REFUND,
                refund(claim.provider().office, claim, payment),
                refund(hospitalOrOffice(claim), claim, payment));
    }

    private void refundAndCancel(Claim claim) {
        Payment payment = collect(claim);
        Attempt cancellation = new Attempt(
                claim.provider().office, payment.resource().canceled(), () -> claim.receipts.remove(payment.receipt()));
        race(EXCESSIVE_REFUND, refund(hospitalOrOffice(claim), claim, payment), cancellation);
    }

    private String hospitalOrOffice(Claim claim) {
        return choices.oneOf(List.of(claim.provider().hospital, claim.provider().office));
    }

    /** Records a payment that exceeds all earlier ones, so that the account cannot return it twice. */
    private Payment collect(Claim claim) {
        long amount = claim.visit.account().paidByPatient() + choices.upTo(5_000);
        String receipt = books.nextReceipt();
        Resource resource = Resource.posting(claim, PATIENT_PAYMENT, amount, receipt, books.nextDay());
        driver.store(claim.provider().office, resource, List.of(claim.provider().hospital));
        claim.receipts.put(receipt, amount);
        return new Payment(receipt, amount, resource);
    }

    private Attempt refund(String member, Claim claim, Payment payment) {
        String receipt = books.nextReceipt();
        Resource resource = Resource.posting(claim, PATIENT_PAYMENT, -payment.amount(), receipt, books.nextDay());
        return new Attempt(member, resource, () -> claim.receipts.put(receipt, -payment.amount()));
    }

    /** Sends both requests at once. The review rule with the given code must refuse exactly one of them. */
    private void race(String code, Attempt first, Attempt second) {
        List<Attempt> attempts = List.of(first, second);
        List<Optional<String>> errors = Concurrency.mapAtOnce(attempts, this::send);
        assertThat(errors.stream().flatMap(Optional::stream))
                .as("errors of the users at %s and %s", first.member(), second.member())
                .singleElement()
                .asString()
                .contains(code);
        int winner = errors.indexOf(Optional.empty());
        driver.log()
                .add("    user %d at %s wins"
                        .formatted(winner + 1, attempts.get(winner).member()));
        attempts.get(winner).booking().run();
    }

    /** A provider does not propose a losing change again if its own review refuses it, so its user must repeat it. */
    private Optional<String> send(Attempt attempt) {
        Optional<String> error = driver.tryStore(attempt.member(), attempt.resource());
        return error.filter(text -> text.contains("\"stale\"")).isPresent()
                ? driver.tryStore(attempt.member(), attempt.resource())
                : error;
    }
}

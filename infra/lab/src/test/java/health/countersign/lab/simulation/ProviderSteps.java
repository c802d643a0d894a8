package health.countersign.lab.simulation;

import static health.countersign.lab.simulation.Resource.PATIENT_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.X12Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps of the hospitals, the billing offices and the patients. */
final class ProviderSteps {

    private record SentClaim(Provider provider, String segments) {}

    private final Books books;
    private final RandomChoices choices;
    private final ConsortiumDriver driver;
    private final List<SentClaim> sentClaims = new ArrayList<>();
    private int insuredVisits;

    ProviderSteps(Books books, RandomChoices choices, ConsortiumDriver driver) {
        this.books = books;
        this.choices = choices;
        this.driver = driver;
    }

    /** Registers a patient whose plans have one insurer, and one patient for each order of competing plans. */
    void registerPatients() {
        books.people.add(choices.person(books.nextNumber(), Payer.PRAIRIE, Payer.BOREAL));
        books.people.add(choices.person(books.nextNumber(), Payer.CEDAR, Payer.PRAIRIE));
        books.people.add(choices.person(books.nextNumber(), Payer.BOREAL, Payer.CEDAR));
        books.people.stream()
                .map(person -> Concurrency.inBackground(() -> {
                    driver.register(person, Provider.LAKESIDE);
                    Stream.of(person.primaryPayer, person.secondaryPayer).forEach(plan -> driver.insure(person, plan));
                }))
                .toList()
                .forEach(CompletableFuture::join);
    }

    List<StepKind<?>> kinds() {
        return List.of(
                new StepKind<>(
                        "primary claim",
                        7,
                        () -> books.people,
                        each -> billVisit(each, anyProvider(), choices.oneOf(each.cards))),
                new StepKind<>("self-pay visit", 2, () -> books.people, this::billSelfPay),
                new StepKind<>(
                        "secondary claim", () -> books.openClaims(Claim::canGoToSecondaryPayer), this::billSecondary),
                new StepKind<>(
                        "secondary claim on a linked card",
                        () -> books.openClaims(claim -> claim.canGoToSecondaryPayer() && claim.visit.person.isLinked),
                        this::billSecondaryOnOtherCard),
                new StepKind<>("replacement", () -> books.openClaims(Claim::isReplaceable), this::replace),
                new StepKind<>(
                        "void",
                        () -> books.openClaims(claim -> claim.isSecondary() || claim.isReplaceable()),
                        this::cancel),
                new StepKind<>(
                        "repeated 837",
                        () -> IntStream.range(0, sentClaims.size()).boxed().toList(),
                        this::repeat),
                new StepKind<>("patient's payment", books::openClaims, this::collect),
                new StepKind<>("patient's payment equal to the payer's", this::equallyShared, this::collectEqualAmount),
                new StepKind<>(
                        "refund",
                        () -> books.openClaims(claim -> claim.visit.account().paidByPatient() > 0),
                        this::refund),
                new StepKind<>("write-off", () -> owing(ProviderSteps::disputed), this::writeOff),
                new StepKind<>(
                        "patient's write-off",
                        () -> owing(claim -> claim.visit.account().patientDebt()),
                        this::writeOffForPatient),
                new StepKind<>("duplicate card", () -> people(person -> person.cards.size() == 1), this::registerAgain),
                new StepKind<>(
                        "link", () -> people(person -> person.cards.size() > 1 && !person.isLinked), this::link));
    }

    private List<Person> people(Predicate<Person> condition) {
        return books.people.stream().filter(condition).toList();
    }

    private Provider anyProvider() {
        return choices.oneOf(List.of(Provider.values()));
    }

    /** The office bills the patient through FHIR, and she pays all or a part at once. */
    private void billSelfPay(Person person) {
        Relationship relationship = new Relationship(anyProvider(), Payer.NONE);
        Visit visit = new Visit(person, relationship, "SELF" + books.nextNumber(), books.nextDay());
        Claim.Encounter encounter = driver.recordVisit(visit, choices.oneOf(person.cards));
        Claim claim = new Claim(visit, encounter, choices.services(), List.of());
        Resource bill = Resource.selfPayClaim(claim);
        claim.id = bill.id();
        driver.store(claim.provider().office, bill);
        visit.claims.add(claim);
        books.visits.add(visit);
        collect(claim);
    }

    /** The three forms of the claim number are those that payers shorten, strip of zeros or change in case. */
    private void billVisit(Person person, Provider provider, Person.Card card) {
        String serial = books.nextNumber();
        String number = choices.oneOf(List.of("V" + serial + "-LAKESIDE-FAMILY-CARE", "000" + serial, "ACCT" + serial));
        Visit visit = new Visit(person, new Relationship(provider, person.primaryPayer), number, books.nextDay());
        books.visits.add(visit);
        visit.authorization = nextAuthorization(visit, card, serial);
        visit.authorization.ifPresent(authorization -> driver.log().add("    " + authorization));
        CompletableFuture<Void> decided = Concurrency.inBackground(() -> visit.authorization.ifPresent(
                each -> new AuthorizationDriver(driver, visit.relationship, each).play()));
        Claim.Encounter encounter = driver.recordVisit(visit, card);
        decided.join();
        submit(new Claim(visit, encounter, choices.services(), List.of()), "");
    }

    /** The stories take turns, so that a short run has all of them. Two visits in each round have no request. */
    private Optional<Authorization> nextAuthorization(Visit visit, Person.Card card, String serial) {
        int turn = insuredVisits++;
        return Stream.of(Authorization.Story.values())
                .skip(turn % (Authorization.Story.values().length + 2))
                .findFirst()
                .map(story ->
                        new Authorization("PA" + serial, story, turn % 2 == 0, card, visit.day, RandomChoices.CODES));
    }

    private void billSecondary(Claim primary) {
        submit(new Claim(primary.visit, primary.encounter, primary.services, primary.decidedLines()), "");
    }

    /** The hospital has recorded the visit on both cards. */
    private void billSecondaryOnOtherCard(Claim primary) {
        List<Person.Card> cards = primary.visit.person.cards;
        Claim.Encounter copy =
                driver.recordVisit(primary.visit, cards.get(1 - cards.indexOf(primary.encounter.card())));
        submit(new Claim(primary.visit, copy, primary.services, primary.decidedLines()), "");
    }

    /** A second biller then corrects the same claim, which reviewers must refuse. */
    private void replace(Claim earlier) {
        Claim replacement = new Claim(earlier.visit, earlier.encounter, choices.services(), List.of());
        replacement.isReplacement = true;
        earlier.isClosed = true;
        submit(replacement, earlier.id);
        assertThat(driver.tryStore(earlier.provider().office, driver.correction(replacement, earlier)))
                .hasValueSatisfying(error -> assertThat(error).contains("replaced-twice"));
    }

    private void submit(Claim claim, String replaced) {
        String segments = X12Files.claim(claim, claim.isReplacement ? 7 : 1, replaced, books.nextDay());
        sentClaims.add(new SentClaim(claim.provider(), segments));
        claim.id = driver.submitClaim(claim.provider(), segments);
        claim.lineNumbers = driver.fetchLineNumbers(claim);
        claim.visit.claims.add(claim);
    }

    private void cancel(Claim claim) {
        driver.submitClaim(claim.provider(), X12Files.claim(claim, 8, claim.id, books.nextDay()));
        claim.isClosed = true;
    }

    /** The gateway may refuse the copy of a closed claim. In any case, no balance may change. */
    private void repeat(int index) {
        SentClaim sent = sentClaims.get(index);
        driver.postClaims(sent.provider(), X12Text.interchange("837", sent.segments()));
    }

    /** A patient who owes nothing yet pays a deposit. */
    private void collect(Claim claim) {
        long debt = claim.visit.account().patientDebt();
        receive(claim, debt > 0 ? choices.allOrPartOf(debt) : choices.upTo(500));
    }

    private List<Decision> equallyShared() {
        return books.openClaims().stream()
                .flatMap(claim -> claim.decisions.stream())
                .filter(decision -> decision.paid() > 0
                        && decision.paid() <= decision.claim().visit.account().patientDebt())
                .toList();
    }

    private void collectEqualAmount(Decision decision) {
        receive(decision.claim(), decision.paid());
    }

    /** A second refund asks for one cent more than the patient has left, which reviewers must refuse. */
    private void refund(Claim claim) {
        receive(claim, -choices.allOrPartOf(claim.visit.account().paidByPatient()));
        long excessive = claim.visit.account().paidByPatient() + 1;
        Resource second = Resource.posting(claim, PATIENT_PAYMENT, -excessive, books.nextReceipt(), books.nextDay());
        assertThat(driver.tryStore(claim.provider().office, second))
                .hasValueSatisfying(error -> assertThat(error).contains("refund-exceeds-payments"));
    }

    private void receive(Claim claim, long amount) {
        claim.receipts.put(post(claim, PATIENT_PAYMENT, amount), amount);
    }

    private List<Claim> owing(ToLongFunction<Claim> debt) {
        return books.openClaims(claim -> debt.applyAsLong(claim) > 0);
    }

    private static long disputed(Claim claim) {
        return Math.min(
                Cents.sum(claim.decisionsOf(claim.payer), Decision::denied) - claim.writtenOff,
                claim.visit.account().debts().getOrDefault(claim.payer.id, 0L));
    }

    private void writeOff(Claim claim) {
        long amount = choices.allOrPartOf(disputed(claim));
        post(claim, "write-off", amount);
        claim.writtenOff += amount;
    }

    private void writeOffForPatient(Claim claim) {
        long amount = choices.allOrPartOf(claim.visit.account().patientDebt());
        post(claim, "patient-write-off", amount);
        claim.writtenOffForPatient += amount;
    }

    /** Records one of the office's own postings, and returns its receipt number. */
    private String post(Claim claim, String type, long amount) {
        String receipt = books.nextReceipt();
        driver.log().add("    %s %s of %s".formatted(type, receipt, Cents.format(amount)));
        driver.store(claim.provider().office, Resource.posting(claim, type, amount, receipt, books.nextDay()));
        return receipt;
    }

    private void registerAgain(Person person) {
        driver.register(person, Provider.HILLTOP);
        billVisit(person, Provider.HILLTOP, person.cards.get(1));
    }

    private void link(Person person) {
        driver.link(person);
        person.isLinked = true;
    }
}

package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.accounts.authorization.AuthorizationFinding;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.authorization.DeadlinePolicy;
import health.countersign.accounts.authorization.DecisionDefect;
import health.countersign.accounts.authorization.ServiceLimitCheck;
import health.countersign.accounts.claim.AuthorizationNumbers;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ReviewRule;
import java.util.Collections;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The review rules for prior authorizations. They find nothing without the protocol feature {@code authorization}.
 * Defects in the content of a decision are remarks, so that no provider can block an unwelcome decision.
 */
public final class AuthorizationRules {
    /** The code of {@link #numberIssuedOnce}. */
    public static final String NUMBER_REUSED = "authorization-number-reused";

    private AuthorizationRules() {}

    public static ReviewRule timeConfirmed() {
        return forNewEntries(
                AuthorizationEntry.TIME_UNCONFIRMED,
                "The request or decision does not state a time within ten minutes of when it was sent.",
                "/created",
                (entry, review) -> (AuthorizationReview.isRequest(entry) || review.mayBeDecision(entry))
                        && !review.confirmsTime(entry));
    }

    /** An identical version is allowed, because it makes an entry confidential (ADR 59). */
    public static ReviewRule notRewritten() {
        return forEntries(
                "authorization-rewritten",
                "A request for prior authorization or its decision cannot be changed. Send a new one instead.",
                "",
                (entry, review) -> review.replacedVersion(entry).stream()
                        .filter(stored -> !stored.resource().equals(entry.resource()))
                        .flatMap(stored -> Stream.of(stored, entry))
                        .anyMatch(each -> AuthorizationReview.isRequest(each)
                                || review.requestOf(each).isPresent()));
    }

    public static ReviewRule updatedByRequester() {
        return forNewEntries(
                "request-foreign",
                "A request for prior authorization can update only a request of the same organization"
                        + " to the same payer.",
                "/related",
                (entry, review) -> AuthorizationReview.isRequest(entry)
                        && ClaimReplacementFinder.priors(entry.resource())
                                .flatMap(prior -> named(prior.node(), review))
                                .anyMatch(prior -> !AuthorizationReview.isRequest(prior)
                                        || !payer(prior).equals(payer(entry))
                                        || !review.originOf(prior)
                                                .author()
                                                .equals(review.change().author().value())));
    }

    public static ReviewRule decidedByPayer() {
        return forNewEntries(
                "decision-foreign",
                "Only the payer of a request for prior authorization can decide it.",
                "/request",
                (entry, review) -> review.requestOf(entry).stream()
                        .anyMatch(request ->
                                !payer(request).equals(review.change().author().value())));
    }

    /** Refuses a response to a request that would be stored without having any effect on it. */
    public static ReviewRule validDecision() {
        return forNewEntries(
                "decision-invalid",
                "A decision must have the status 'active' and the use 'preauthorization', and must refer to its"
                        + " request as 'Claim/id'.",
                "",
                (entry, review) -> entry.type().equals("ClaimResponse")
                        && (entry.resource().path("request").has("reference")
                                || !DuplicateClaimDetector.isBill(entry.resource()))
                        && review.requestOf(entry).isEmpty()
                        && named(entry.resource().path("request"), review).anyMatch(AuthorizationReview::isRequest));
    }

    /** Refuses an approval that would turn every bill into one that exceeds it. */
    public static ReviewRule satisfiableDecision() {
        return forNewEntries(
                "decision-unsatisfiable",
                "A decision cannot have a negative quantity, or a period that ends before it starts.",
                "",
                (entry, review) -> review.requestOf(entry).isPresent()
                        && (ServiceLimitCheck.hasNegativeQuantity(entry.resource())
                                || ServiceLimitCheck.hasReversedPeriod(entry.resource())));
    }

    /** Refuses an approval whose number would make a bill refer to two authorizations. */
    public static ReviewRule numberIssuedOnce(DeadlinePolicy policy) {
        return forChange(
                NUMBER_REUSED,
                "The payer has already issued this number for another authorization of the patient.",
                AuthorizationRules::isNewDecision,
                review ->
                        review.book(policy).decisionsThatReuseANumber().stream().map(AuthorizationEntry::resource));
    }

    public static ReviewRule freeOf(DecisionDefect defect, DeadlinePolicy policy) {
        String sentence = switch (defect) {
            case DECISION_LATE -> "The payer decided after the deadline.";
            case DENIAL_UNEXPLAINED -> "The decision denies a service without a reason.";
            case APPROVAL_REVOKED -> "The decision takes back all or a part of an earlier approval.";
            case EXTENSION_INVALID ->
                "The deadline is not extended. A pended decision can extend it once, before it"
                        + " passes, by at most 14 days, and must give a reason.";
        };
        return forChange(
                defect.wire(),
                sentence,
                AuthorizationRules::isNewDecision,
                review -> review.book(policy).authorizations().stream()
                        .flatMap(each -> each.decisions().stream()
                                .filter(decision ->
                                        each.defectsOf(decision.id()).contains(defect)))
                        .map(AuthorizationEntry::resource));
    }

    public static ReviewRule billWithinApproval(DeadlinePolicy policy) {
        return forChange(
                AuthorizationFinding.EXCEEDED,
                "The claim's prior authorization does not cover its services, dates or quantities.",
                (entry, review) -> entry.type().equals("Claim")
                        && !new AuthorizationNumbers(entry.resource()).all().isEmpty(),
                review -> review.checkBills(policy).stream()
                        .filter(finding -> finding.denial().isEmpty())
                        .map(AuthorizationFinding::bill));
    }

    public static ReviewRule approvalHonored(DeadlinePolicy policy) {
        return forChange(
                AuthorizationFinding.IGNORED,
                "The payer denies a service as not authorized or not necessary, although it had approved the service.",
                (entry, review) -> !entry.type().equals("Claim")
                        && !Collections.disjoint(
                                entry.resource().findValuesAsText("code"), AuthorizationFinding.Denial.REASONS),
                review -> review.checkBills(policy).stream()
                        .flatMap(finding -> finding.denial().stream())
                        .map(AuthorizationFinding.Denial::response));
    }

    private static boolean isNewDecision(CardEntry entry, AuthorizationReview review) {
        return review.requestOf(entry).isPresent()
                && review.replacedVersion(entry).isEmpty();
    }

    private static Stream<CardEntry> named(JsonNode reference, AuthorizationReview review) {
        return ReferencedClaimResolver.named(reference, review.change(), review.card()).stream();
    }

    private static String payer(CardEntry request) {
        return AuthorizationResources.payer(request.resource());
    }

    /** Creates a rule that searches the card once for a whole change, and only if the change has a candidate. */
    private static ReviewRule forChange(
            String code,
            String sentence,
            BiPredicate<CardEntry, AuthorizationReview> isCandidate,
            Function<AuthorizationReview, Stream<JsonNode>> findDefective) {
        return new ReviewRule.FunctionRule(code, sentence, (change, card) -> {
            Set<String> defective = AuthorizationReview.of(change, card).stream()
                    .filter(review -> change.entries().stream()
                            .anyMatch(entry -> isClaimOrResponse(entry) && isCandidate.test(entry, review)))
                    .flatMap(findDefective)
                    .map(AuthorizationReview::nameOf)
                    .collect(Collectors.toSet());
            return forEntries(code, sentence, "", (entry, review) -> defective.contains(entry.name()))
                    .check(change, card);
        });
    }

    private static ReviewRule forNewEntries(
            String code, String sentence, String pointer, BiPredicate<CardEntry, AuthorizationReview> hasDefect) {
        return forEntries(
                code,
                sentence,
                pointer,
                hasDefect.and((entry, review) -> review.replacedVersion(entry).isEmpty()));
    }

    private static ReviewRule forEntries(
            String code, String sentence, String pointer, BiPredicate<CardEntry, AuthorizationReview> hasDefect) {
        return ReviewRule.perEntry(
                code,
                sentence,
                (entry, change, card) -> AuthorizationReview.of(change, card)
                        .filter(review -> isClaimOrResponse(entry) && hasDefect.test(entry, review))
                        .map(review -> pointer)
                        .stream());
    }

    private static boolean isClaimOrResponse(CardEntry entry) {
        return entry.type().equals("Claim") || ClaimIndex.RESPONSE_TYPES.contains(entry.type());
    }
}

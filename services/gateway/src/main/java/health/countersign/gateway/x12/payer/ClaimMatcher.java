package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.claim.Payer;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.X12Patient;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the claim to which a payer responds. A claim number (CLM01) is not unique: other providers use it too, and a
 * replacement repeats it. If several claims fit equally well, none is chosen.
 */
final class ClaimMatcher {
    private ClaimMatcher() {}

    /** Returns the claims that a response can be about, as far as their provider, number and patient show. */
    static Future<List<PayerClaim>> candidates(PayerResponse response, PayerClaimLoader loader) {
        Future<List<ObjectNode>> found =
                response instanceof AcknowledgedClaim status && status.number().isEmpty()
                        ? loader.read(status.submission().claimId().orElse(""))
                        : loader.search(response.number());
        return found.map(claims -> claims.stream()
                        .filter(claim -> hasProvider(response, claim))
                        .toList())
                .compose(loader::load)
                .map(claims -> claims.stream()
                        .filter(claim -> hasPatient(response, claim))
                        .toList());
    }

    private static boolean hasProvider(PayerResponse response, JsonNode claim) {
        JsonNode provider = claim.at("/provider/identifier");
        return response.providers().isEmpty()
                || !provider.path("system").asText().equals(Claim837Mapper.NPI)
                || response.providers().contains(provider.path("value").asText());
    }

    /** The payer repeats the name in the 837, which can have a nickname or an earlier family name. */
    private static boolean hasPatient(PayerResponse response, PayerClaim claim) {
        return claim.patient().has("id")
                && !new X12Patient(response.patientName(), Segment.NONE)
                        .compareWith(claim.patient())
                        .contradicts();
    }

    /** Selects the claim of a 277CA. Throws an {@link X12Exception} unless exactly one fits. */
    static PayerClaim select(AcknowledgedClaim status, List<PayerClaim> candidates) {
        List<PayerClaim> named =
                candidates.stream().filter(status.submission()::isOf).toList();
        if (!named.isEmpty()) {
            return named.get(0);
        }
        List<PayerClaim> fitting = candidates.stream()
                .filter(claim -> status.charge().stream().allMatch(charge -> charge.compareTo(claim.charge()) == 0))
                .toList();
        return only(
                status,
                narrow(
                        fitting,
                        List.of(
                                claim -> hasId(status.status(), claim),
                                claim -> claim.responses().isEmpty())));
    }

    /** Selects the claim of an 835. Throws an {@link X12Exception} unless exactly one fits. */
    static PayerClaim select(RemittedClaim payment, List<PayerClaim> candidates) {
        // A reversal repeats the charge that the payer has adjudicated, which the provider may have edited since.
        List<PayerClaim> fitting = candidates.stream()
                .filter(claim -> claim.charge().compareTo(payment.charge().abs()) == 0
                        || (payment.isReversal() && hasControlNumber(payment, claim) && fitsDecisions(payment, claim)))
                .toList();
        String frequency = payment.clp().get(9);
        return only(
                payment,
                narrow(
                        fitting,
                        List.of(
                                claim -> hasId(payment.claimLevel(), claim),
                                claim -> hasLineNumbers(payment, claim),
                                claim -> hasMemberId(payment, claim),
                                claim -> fitsDecisions(payment, claim),
                                claim -> !claim.isRejected(),
                                claim -> !frequency.isEmpty()
                                        && frequency.equals(Claim837Mapper.REPLACEMENT)
                                                == claim.prior()
                                                        .flatMap(PayerClaim::versionOnFile)
                                                        .isPresent(),
                                claim -> hasControlNumber(payment, claim))));
    }

    /** Returns whether a reversal has a decision to reverse, or a new decision would be the claim's only one. */
    static boolean fitsDecisions(RemittedClaim payment, PayerClaim claim) {
        return payment.isReversal()
                ? claim.decisions().stream()
                        .anyMatch(decision ->
                                decision.settlement().paid().add(payment.paid()).signum() == 0)
                : claim.decisions().isEmpty();
    }

    private static boolean hasId(Loop loop, PayerClaim claim) {
        return loop.first("REF", "D9").get(2).equalsIgnoreCase(claim.id());
    }

    private static boolean hasControlNumber(RemittedClaim payment, PayerClaim claim) {
        return claim.controlNumbers().contains(payment.controlNumber());
    }

    private static boolean hasLineNumbers(RemittedClaim payment, PayerClaim claim) {
        Set<String> sent = claim.resource()
                .path("item")
                .valueStream()
                .map(claim::lineNumber)
                .collect(Collectors.toSet());
        return payment.lines().stream()
                .anyMatch(line -> sent.contains(line.first("REF", "6R").get(2)));
    }

    private static boolean hasMemberId(RemittedClaim payment, PayerClaim claim) {
        String member = Payer.focalInsurance(claim.resource())
                .at("/coverage/identifier/value")
                .asText();
        return !member.isEmpty()
                && payment.claimLevel().all("NM1").anyMatch(name -> name.get(9).equals(member));
    }

    /** Applies the criteria in order. A criterion that no remaining claim meets is skipped. */
    private static List<PayerClaim> narrow(List<PayerClaim> claims, List<Predicate<PayerClaim>> criteria) {
        List<PayerClaim> remaining = claims;
        for (Predicate<PayerClaim> criterion : criteria) {
            List<PayerClaim> meeting = remaining.stream().filter(criterion).toList();
            remaining = meeting.isEmpty() ? remaining : meeting;
        }
        return remaining;
    }

    private static PayerClaim only(PayerResponse response, List<PayerClaim> claims) {
        if (claims.isEmpty()) {
            throw new X12Exception(
                    "claim-unknown",
                    ("No claim for this payer has the number '%s' with this provider, patient and charge. If the"
                                    + " claim arrived another way, discard this message.")
                            .formatted(response.number()));
        }
        if (claims.size() > 1) {
            throw new X12Exception(
                    "claim-ambiguous",
                    "The claims %s fit equally well. To select one, add its id to the claim in a REF*D9 segment."
                            .formatted(claims.stream().map(PayerClaim::id).toList()));
        }
        return claims.get(0);
    }
}

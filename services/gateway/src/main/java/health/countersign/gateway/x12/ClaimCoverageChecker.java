package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.CoverageEligibility;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the payer and the member id of an arriving claim against the settings and the patient's Coverage
 * resources.
 */
record ClaimCoverageChecker(X12Settings settings, Parsed837Claim source) {
    /**
     * Adds a reference to the matching Coverage to the claim, and returns warnings for the billing office.
     *
     * @param stored the Coverage resources of the patient
     * @throws X12Exception if the claim must be held, because its payer may not be a member
     */
    List<String> check(ObjectNode claim, List<ObjectNode> stored) {
        List<ObjectNode> coverages = stored.stream()
                .filter(coverage -> Set.of("active", "cancelled")
                        .contains(coverage.path("status").asText()))
                .toList();
        requireKnownPayer(coverages);
        matcher()
                .member()
                .ifPresent(id -> X12Extension.MEMBER
                        .addTo(claim.withObjectProperty("insurer"))
                        .put("valueString", id));
        List<ObjectNode> matches = coverages.stream().filter(matcher()::matches).toList();
        if (matches.isEmpty()) {
            return List.of("coverage-unknown: The patient has no Coverage with this payer and the member id '%s'."
                    .formatted(source.memberId()));
        }
        Optional<ObjectNode> inForce = matches.stream()
                .filter(coverage -> CoverageEligibility.of(
                                coverage,
                                claim.at("/billablePeriod/start").asText(),
                                claim.at("/billablePeriod/end").asText())
                        == CoverageEligibility.IN_FORCE)
                .findFirst();
        ObjectNode coverage = inForce.orElse(matches.get(0));
        // Reviewers cannot resolve a reference to a Coverage on a linked card.
        if (coverage.at("/beneficiary/reference").equals(claim.at("/patient/reference"))) {
            claim.withObject("/insurance/0/coverage")
                    .put("reference", "Coverage/" + coverage.path("id").asText());
        }
        return inForce.isPresent()
                ? List.of()
                : List.of(("coverage-not-in-force: The coverage does not include all service dates (status"
                                + " %s, start %s, end %s).")
                        .formatted(
                                coverage.path("status").asText(),
                                coverage.at("/period/start").asText("none"),
                                coverage.at("/period/end").asText("none")));
    }

    private void requireKnownPayer(List<ObjectNode> coverages) {
        boolean known = settings.payers().values().stream()
                        .anyMatch(payer -> payer.member().isPresent())
                ? matcher().member().isPresent()
                : coverages.isEmpty()
                        || coverages.stream()
                                .anyMatch(coverage -> matcher().namesPayer(coverage)
                                        || matcher().hasMemberId(coverage));
        if (!known) {
            throw new X12Exception(
                    "payer-unknown",
                    ("The payer %s (%s) is not known as a member. Send the claim to it another way, or add"
                                    + " it to the gateway setting 'x12.payers'.")
                            .formatted(source.payer().get(3), source.payer().get(9)));
        }
    }

    private CoverageMatcher matcher() {
        return new CoverageMatcher(settings, source.payer(), source.memberId());
    }
}

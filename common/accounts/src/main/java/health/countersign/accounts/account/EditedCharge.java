package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.Payer;
import health.countersign.accounts.claim.Revision;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * The charge in an earlier version of a Claim, whose next version states another amount or another payer.
 *
 * @param source the version that states the charge
 * @param edit the next version
 */
record EditedCharge(PostingSource source, Debt debt, BigDecimal amount, PostingSource edit) {

    /** Returns the edited charges of a claim, oldest first. */
    static List<EditedCharge> of(List<Revision> versions) {
        List<EditedCharge> charges = new ArrayList<>();
        for (Revision version : versions) {
            JsonNode claim = version.resource();
            version.successor()
                    .filter(next -> ClaimIndex.isBill(claim) && !hasSameCharge(claim, next))
                    .ifPresent(next -> charges.add(new EditedCharge(
                            PostingSource.of(claim),
                            debtOf(claim),
                            ClaimCharge.of(claim).orElse(BigDecimal.ZERO),
                            PostingSource.ofWithdrawal(next))));
        }
        return charges;
    }

    private static boolean hasSameCharge(JsonNode one, JsonNode other) {
        return ClaimCharge.of(one).equals(ClaimCharge.of(other))
                && debtOf(one).debtor().id().equals(debtOf(other).debtor().id());
    }

    private static Debt debtOf(JsonNode claim) {
        return new Debt(
                claim.path("id").asText(), Debtor.of(new Payer(claim.path("insurer"), Payer.focalInsurance(claim))));
    }
}

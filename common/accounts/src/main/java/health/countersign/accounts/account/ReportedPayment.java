package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.Revision;
import health.countersign.fhir.value.FhirReference;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A PaymentNotice, or one detail of a PaymentReconciliation.
 *
 * @param version the resource that has the part
 */
record ReportedPayment(Revision version, JsonNode part) {
    private record Content(Optional<PostingType> type, BigDecimal amount, Optional<String> incomeOrFee) {}

    /**
     * Returns the payments for a claim that are in its currency. An earlier version is omitted if its successor repeats
     * it, and is otherwise withdrawn.
     */
    static List<ReportedPayment> of(List<ClaimIndex.PaymentPart> parts, String currency) {
        List<ReportedPayment> all = parts.stream()
                .map(each -> new ReportedPayment(each.version(), each.part()))
                .filter(payment -> currency.isEmpty()
                        || payment.money().path("currency").asText(currency).equals(currency))
                .toList();
        IdentityHashMap<JsonNode, Set<Content>> byVersion = new IdentityHashMap<>();
        all.forEach(payment -> byVersion
                .computeIfAbsent(payment.version.resource(), resource -> new HashSet<>())
                .add(payment.content()));
        return all.stream()
                .filter(payment -> payment.version
                        .successor()
                        .map(byVersion::get)
                        .filter(next -> next.contains(payment.content()))
                        .isEmpty())
                .toList();
    }

    private Content content() {
        return new Content(type(), amount(), incomeOrFee());
    }

    /** Returns the reason code of an amount, such as interest, that does not pay the claim's charge. */
    Optional<String> incomeOrFee() {
        return ProviderAdjustmentReason.ofIncomeOrFee(part);
    }

    Optional<PostingType> type() {
        return PostingType.of(part);
    }

    boolean is(PostingType type) {
        return type().equals(Optional.of(type));
    }

    boolean isWriteOff() {
        return is(PostingType.WRITE_OFF) || is(PostingType.PATIENT_WRITE_OFF);
    }

    boolean isNotice() {
        return version.resource().path("resourceType").asText().equals("PaymentNotice");
    }

    boolean isWithdrawn() {
        return version.successor().isPresent();
    }

    BigDecimal amount() {
        return ClaimCharge.cents(money()).orElse(BigDecimal.ZERO);
    }

    private JsonNode money() {
        return PostingType.money(part);
    }

    PostingSource source() {
        return PostingSource.of(version.resource());
    }

    String note() {
        return version.resource().path("disposition").asText();
    }

    /** Returns the id of the response to which the payment refers, or an empty string. */
    String responseId() {
        return FhirReference.of(part.at("/response/reference").asText()).id();
    }

    /** Returns the decision that was assigned from a check, which the resource contains as a ClaimResponse. */
    Optional<Revision> assignedResponse() {
        return version.resource()
                .path("contained")
                .valueStream()
                .filter(contained -> is(PostingType.CHECK_LINE)
                        && contained.path("id").asText().equals(responseId()))
                .findFirst()
                .map(response -> new Revision(response, version.successor()));
    }

    /** Returns whether this is the notice of a payment that a PaymentReconciliation itemizes. */
    boolean announces(ReportedPayment other) {
        PostingSource theirs = other.source();
        return isNotice()
                && !other.isNotice()
                && !other.isWithdrawn()
                && amount().signum() == other.amount().signum()
                && (part.at("/payment/reference").asText().equals(theirs.reference())
                        || (!theirs.check().isEmpty() && theirs.check().equals(source().check())));
    }
}

package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The actions of a billing office that a PaymentReconciliation records, as codes in {@code detail.type}. An action that
 * moves no money has no {@code amount}, so that no other program takes it for a payment.
 */
public enum PostingType {
    /** A payment by the patient, or a refund to the patient if the amount is negative. */
    PATIENT_PAYMENT,
    /** An amount of the payer's check that a person has assigned to the claim. */
    CHECK_LINE,
    /** An amount that the provider no longer asks of the payer. It is in the extension {@link #AMOUNT_URL}. */
    WRITE_OFF,
    /** An amount that the provider no longer asks of the patient. It is in the extension {@link #AMOUNT_URL}. */
    PATIENT_WRITE_OFF,
    /** An appeal against the response in {@code detail.response}. */
    APPEAL;

    /** The code system. */
    public static final String SYSTEM = "https://countersign.health/posting-types";

    /** The URL of the extension of a detail whose {@code valueMoney} is the amount of a write-off. */
    public static final String AMOUNT_URL = "https://countersign.health/write-off-amount";

    /** Returns the code, such as {@code write-off}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the type that a detail of a PaymentReconciliation states, if it is one of these. */
    public static Optional<PostingType> of(JsonNode detail) {
        return detail.at("/type/coding")
                .valueStream()
                .filter(coding -> coding.path("system").asText().equals(SYSTEM))
                .flatMap(coding -> Stream.of(values())
                        .filter(type -> type.code().equals(coding.path("code").asText())))
                .findFirst();
    }

    /** Returns the Money that a notice or a detail states. A write-off has it in {@link #AMOUNT_URL}. */
    public static JsonNode money(JsonNode part) {
        boolean isWriteOff = of(part).filter(type -> type == WRITE_OFF || type == PATIENT_WRITE_OFF)
                .isPresent();
        return part.path("extension")
                .valueStream()
                .filter(extension ->
                        isWriteOff && extension.path("url").asText().equals(AMOUNT_URL))
                .map(extension -> extension.path("valueMoney"))
                .findFirst()
                .orElse(part.path("amount"));
    }
}

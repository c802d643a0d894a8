package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reasons of provider-level adjustments (X12 835, PLB03-1). A posting of such an adjustment has its reason as a
 * second coding in {@code detail.type}.
 */
public final class ProviderAdjustmentReason {
    /** The code system. */
    public static final String SYSTEM = "https://x12.org/codes/provider-adjustment-reason-codes";

    /** Any other reason, such as an offset, a recovery or an advance, changes what the payer has paid for claims. */
    private static final Set<String> INCOME_AND_FEES = Stream.of(
                    List.of("L6", "51", "CR"), // interest
                    List.of("01", "03", "05", "06", "08", "50", "90", "AH", "L3"), // fees and penalties
                    List.of("AM", "CT", "E3", "FC", "RA"), // capitation
                    List.of("BN", "IP", "LS", "RE"), // bonuses and lump sums
                    List.of("CV", "CW", "DM", "GO", "HM", "OA"), // pass-through payments and supplements
                    List.of("07", "IR", "LE", "SL", "WU")) // taxes, levies and garnishments
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableSet());

    private ProviderAdjustmentReason() {}

    /** Returns the reason of a detail, if it is an income or a fee that is unrelated to the claim's charge. */
    static Optional<String> ofIncomeOrFee(JsonNode detail) {
        return detail.at("/type/coding")
                .valueStream()
                .filter(coding -> coding.path("system").asText().equals(SYSTEM))
                .map(coding -> coding.path("code").asText().toUpperCase(Locale.ROOT))
                .filter(INCOME_AND_FEES::contains)
                .findFirst();
    }
}

package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirJson;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service that is requested, approved or billed.
 *
 * @param codes the alternative codes of the service
 * @param quantity empty if none is stated, which for an approval means no limit
 * @param unit the code or name of the quantity's unit, or an empty string
 */
public record ServiceScope(
        List<ServiceCode> codes, Set<String> modifiers, ServiceDays days, Optional<BigDecimal> quantity, String unit) {
    private static final int MAX_DIGITS = 18;
    private static final Set<String> SIDES = Set.of("LT", "RT", "50");
    private static final String BOTH_SIDES = "50";

    public ServiceScope {
        codes = List.copyOf(codes);
        modifiers = Set.copyOf(modifiers);
    }

    /** Reads an element of {@code Claim.item} or {@code ClaimResponse.addItem}. */
    static ServiceScope ofItem(JsonNode item) {
        return read(item, item.path("productOrService"), item.path("modifier").valueStream(), item.path("quantity"));
    }

    /** Reads the extension {@link PasExtension#AUTHORIZED_DETAIL}. */
    static ServiceScope ofDetail(JsonNode detail) {
        return read(
                detail,
                FhirJson.extension(detail, "productOrServiceCode").path("valueCodeableConcept"),
                PasExtension.withUrl(detail, "modifier"),
                FhirJson.extension(detail, "quantity").path("valueQuantity"));
    }

    private static ServiceScope read(JsonNode holder, JsonNode product, Stream<JsonNode> modifiers, JsonNode quantity) {
        List<ServiceCode> codes = ServiceCode.of(
                product, PasExtension.CODE_RANGE_END.first(holder).path("valueCodeableConcept"));
        JsonNode revenue = holder.has("revenue")
                ? holder.path("revenue")
                : PasExtension.REVENUE_CODE.first(holder).path("valueCodeableConcept");
        return new ServiceScope(
                codes.isEmpty() ? ServiceCode.of(revenue) : codes,
                modifiers
                        .flatMap(each -> each.findValuesAsText("code").stream())
                        .collect(Collectors.toSet()),
                ServiceDays.firstOf(holder.path("servicedDate"), holder.path("servicedPeriod")),
                amount(quantity.path("value")),
                quantity.path("code").asText(quantity.path("unit").asText()));
    }

    /** Reads a number. An extreme exponent is capped, because it would make each addition very slow. */
    private static Optional<BigDecimal> amount(JsonNode value) {
        double capped = Math.min(Math.max(0, value.doubleValue()), Math.pow(10, MAX_DIGITS));
        return Optional.of(BigDecimal.valueOf(capped).stripTrailingZeros())
                .map(number -> number.setScale(Math.max(0, number.scale())))
                .filter(number -> value.isNumber());
    }

    /** Returns this scope, with the parts that it does not state taken from the request. */
    ServiceScope withDefaults(ServiceScope requested) {
        return new ServiceScope(
                codes.isEmpty() ? requested.codes : codes,
                modifiers.isEmpty() ? requested.modifiers : modifiers,
                days.isStated() ? days : requested.days,
                quantity.or(requested::quantity),
                unit.isEmpty() ? requested.unit : unit);
    }

    /** Returns this scope with other days, if they are stated. */
    ServiceScope during(ServiceDays other) {
        return other.isStated() ? new ServiceScope(codes, modifiers, other, quantity, unit) : this;
    }

    /** Returns whether the other service has one of these codes, and is not on another side of the body. */
    boolean matches(ServiceScope other) {
        boolean allowsSide = Collections.disjoint(modifiers, SIDES)
                || modifiers.contains(BOTH_SIDES)
                || modifiers.containsAll(Set.of("LT", "RT"))
                || other.modifiers.stream().filter(SIDES::contains).allMatch(modifiers::contains);
        return allowsSide
                && codes.stream().anyMatch(code -> other.codes.stream().anyMatch(code::includes));
    }

    boolean isComparableTo(ServiceScope other) {
        return codes.stream().anyMatch(code -> other.codes.stream().anyMatch(code::isComparableTo));
    }

    /** Returns whether this scope names only a kind of care, as a referral does, and no code that a bill could have. */
    boolean isGeneralFor(ServiceScope billed) {
        return codes.stream().noneMatch(ServiceCode::isBillingCode) && !isComparableTo(billed);
    }

    /** Returns whether this approval allows everything that the other one allows. */
    boolean includes(ServiceScope other) {
        return (codes.isEmpty() || matches(other))
                && days.includes(other.days)
                && quantity.map(limit -> other.quantity
                                .filter(each -> each.compareTo(limit) <= 0)
                                .isPresent())
                        .orElse(true);
    }

    /** Returns whether the quantity counts visits, each of which can be billed as several units. */
    boolean countsVisits() {
        return unit.equals("VS") || unit.toLowerCase(Locale.ROOT).contains("visit");
    }
}

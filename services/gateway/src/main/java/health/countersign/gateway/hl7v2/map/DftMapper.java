package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Translates the FT1 segments of DFT messages. A credit is a charge with a negative quantity and total. */
final class DftMapper {
    private DftMapper() {}

    static List<ResourceUpdate> of(MappingContext context, SegmentGroup group, Optional<ObjectNode> visit) {
        group.required("FT1");
        List<ResourceUpdate> charges = new ArrayList<>();
        for (SegmentGroup transaction : group.split("FT1")) {
            ResourceUpdate charge = charge(context, transaction.head()).set("context", visit);
            ConfidentialityMapper.labelCharge(
                    context, transaction.with(group.before("FT1").segments()), charge);
            ConfidentialityMapper.labelDiagnoses(context, group, charge);
            charges.add(charge);
        }
        return charges;
    }

    private static ResourceUpdate charge(MappingContext context, Segment ft1) {
        String kind = ft1.text(6).toUpperCase(Locale.ROOT);
        if (!kind.matches("CG|CD|CR|")) {
            throw new InvalidMessageException(
                    Hl7Error.Code.TABLE_VALUE,
                    ft1.location(6),
                    "Only charges (CG) and credits (CD, CR) are supported.");
        }
        UnaryOperator<BigDecimal> signed =
                number -> kind.matches("C[DR]") ? number.abs().negate() : number;
        Optional<BigDecimal> quantity = number(ft1.first(10), ft1.text(10));
        // Build the key that identifies the charge from several fields. The transaction id (FT1-2) alone is not unique,
        // because many senders restart it at 1 in each message.
        String key = ft1.text(2).isEmpty()
                ? context.messageScopedKey(SegmentGroup.of(ft1))
                : String.join("|", context.sender(), ft1.text(2), ft1.peek(4).text(1), kind, ft1.text(7));
        List<ObjectNode> procedure = ft1.values(25).stream()
                .flatMap(code -> context.types().codings(code, "").stream())
                .toList();
        ResourceUpdate item =
                context.fill(new ResourceUpdate("ChargeItem", context.uniqueKey(key)), SegmentGroup.of(ft1));
        MappingContext.require(item, "code", ft1.location(7), "The charge has no code.");
        if (kind.matches("C[DR]")
                || quantity.filter(number -> number.signum() < 0).isPresent()) {
            LabelSourceMapper.linkToCharges(SegmentGroup.of(ft1), item);
        }
        return item.edit(charge -> FhirJsonBuilder.replace(charge, "code.coding", known -> false, procedure))
                .addIdentifiers(List.of(FhirJsonBuilder.object("value", ft1.text(2))))
                .setIfAbsent("status", "billable")
                .set("subject", ResourceUpdate.patient())
                .set(
                        "quantity.value",
                        quantity.or(() -> Optional.of(BigDecimal.ONE).filter(one -> kind.matches("C[DR]")))
                                .map(signed)
                                .map(DecimalNode::valueOf))
                .set("priceOverride", total(ft1, quantity, signed));
    }

    /** Returns the total from FT1-11 or, if that is empty, the unit price in FT1-12 times the quantity. */
    private static Optional<ObjectNode> total(
            Segment ft1, Optional<BigDecimal> quantity, UnaryOperator<BigDecimal> signed) {
        Value price = ft1.first(11).isEmpty() ? ft1.first(12) : ft1.first(11);
        BigDecimal times = ft1.first(11).isEmpty() ? quantity.orElse(BigDecimal.ONE) : BigDecimal.ONE;
        String currency = Stream.of(price, ft1.first(12))
                .map(money -> money.part(1).part(2))
                .filter(code -> code.peek().text().matches("[A-Za-z]{3}"))
                .findFirst()
                .map(code -> code.text().toUpperCase(Locale.ROOT))
                .orElse("");
        return number(price, price.part(1).text(1))
                .map(amount -> FhirJsonBuilder.object(
                        "value", DecimalNode.valueOf(signed.apply(amount.multiply(times))), "currency", currency));
    }

    /**
     * Parses a monetary amount. If the amount is invalid, the whole message is rejected, because amounts must never be
     * omitted or guessed.
     */
    private static Optional<BigDecimal> number(Value field, String text) {
        return Optional.of(text)
                .filter(amount -> !amount.isEmpty())
                .map(amount -> DataTypeMapper.number(amount)
                        .orElseThrow(() -> new InvalidMessageException(
                                Hl7Error.Code.DATA_TYPE, field.location(), "The value is not a valid number."))
                        .decimalValue());
    }
}

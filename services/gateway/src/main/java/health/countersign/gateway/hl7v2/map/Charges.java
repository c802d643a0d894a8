package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Finding;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.UnusableException;
import health.countersign.gateway.hl7v2.wire.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Translates the FT1 segments of DFT messages. A credit is a charge with a negative quantity and total. */
final class Charges {
    private Charges() {}

    static List<Entry> of(Source source, Group group, Optional<ObjectNode> visit) {
        group.required("FT1");
        return group.all("FT1").stream()
                .map(ft1 -> charge(source, ft1).set("context", visit))
                .toList();
    }

    private static Entry charge(Source source, Segment ft1) {
        String kind = ft1.text(6).toUpperCase(Locale.ROOT);
        if (!kind.matches("CG|CD|CR|")) {
            throw new UnusableException(
                    Finding.Code.TABLE_VALUE, ft1.place(6), "Only charges (CG) and credits (CD, CR) are supported.");
        }
        UnaryOperator<BigDecimal> signed =
                number -> kind.matches("C[DR]") ? number.abs().negate() : number;
        Optional<BigDecimal> quantity = number(ft1.first(10), ft1.text(10));
        // Many senders count FT1-2 from 1 in each message, so the number alone does not tell a charge.
        String key = ft1.text(2).isEmpty()
                ? source.only(Group.of(ft1))
                : String.join("|", source.sender(), ft1.text(2), ft1.text(4), kind, ft1.text(7));
        List<ObjectNode> procedure = ft1.values(25).stream()
                .map(code -> source.types().concept(code, ""))
                .toList();
        return source.fill(new Entry("ChargeItem", source.once(key)), Group.of(ft1))
                .requires("code", ft1.place(7), "The charge has no code.")
                .edit(charge -> procedure.forEach(code -> Json.replace(
                        charge,
                        "code.coding",
                        known -> false,
                        code.path("coding").valueStream().toList())))
                .numbered(List.of(Json.object("value", ft1.text(2))))
                .otherwise("status", "billable")
                .set("subject", Entry.patient())
                .set(
                        "quantity.value",
                        quantity.or(() -> Optional.of(BigDecimal.ONE).filter(one -> kind.matches("C[DR]")))
                                .map(signed)
                                .map(DecimalNode::valueOf))
                .set("priceOverride", total(ft1, quantity, signed));
    }

    /** FT1-11, else the price of one in FT1-12 times the quantity. */
    private static Optional<ObjectNode> total(
            Segment ft1, Optional<BigDecimal> quantity, UnaryOperator<BigDecimal> signed) {
        Value price = ft1.first(11).isEmpty() ? ft1.first(12) : ft1.first(11);
        BigDecimal times = ft1.first(11).isEmpty() ? quantity.orElse(BigDecimal.ONE) : BigDecimal.ONE;
        String currency = Stream.of(price, ft1.first(12))
                .map(money -> money.part(1).text(2).toUpperCase(Locale.ROOT))
                .filter(code -> code.matches("[A-Z]{3}"))
                .findFirst()
                .orElse("");
        return number(price, price.part(1).text(1))
                .map(amount -> Json.object(
                        "value", DecimalNode.valueOf(signed.apply(amount.multiply(times))), "currency", currency));
    }

    /** Money is never left out or guessed. */
    private static Optional<BigDecimal> number(Value field, String text) {
        return Optional.of(text)
                .filter(there -> !there.isEmpty())
                .map(there -> DataTypes.number(there)
                        .orElseThrow(() ->
                                new UnusableException(Finding.Code.DATA_TYPE, field.place(), "This is no number."))
                        .decimalValue());
    }
}

package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import java.util.List;
import java.util.Optional;

/** The segment that describes a medication order: the pharmacy's encoding (RXE), or else the request (RXO). */
record PharmacyDetail(Segment segment) {
    /** The fields that both segments have, with their numbers in each. */
    enum Field {
        MEDICATION(2, 1),
        MINIMUM_DOSE(3, 2),
        MAXIMUM_DOSE(4, 3),
        DOSE_UNIT(5, 4),
        FORM(6, 5),
        ADMINISTRATION_INSTRUCTIONS(7, 7),
        DISPENSE_AMOUNT(10, 11),
        DISPENSE_UNIT(11, 12),
        PHARMACY_INSTRUCTIONS(21, 6),
        GIVE_PER(22, 17),
        RATE(23, 21),
        RATE_UNIT(24, 22),
        STRENGTH(25, 18),
        STRENGTH_UNIT(26, 19);

        private final int inRxe;
        private final int inRxo;

        Field(int inRxe, int inRxo) {
            this.inRxe = inRxe;
            this.inRxo = inRxo;
        }
    }

    static Optional<PharmacyDetail> of(SegmentGroup order) {
        return order.first("RXE").or(() -> order.first("RXO")).map(PharmacyDetail::new);
    }

    Value first(Field field) {
        return segment.first(number(field));
    }

    List<Value> values(Field field) {
        return segment.values(number(field));
    }

    /** Returns the timings (RXE-1). A request has none of its own. */
    List<Value> timings() {
        return segment.is("RXE") ? segment.values(1) : List.of();
    }

    /** Returns the text of a request that has no code. HL7 puts such an order into the second component of RXO-6. */
    String freeText() {
        return segment.is("RXO") && values(Field.MEDICATION).isEmpty()
                ? segment.first(6).text(2)
                : "";
    }

    private int number(Field field) {
        return segment.is("RXE") ? field.inRxe : field.inRxo;
    }
}

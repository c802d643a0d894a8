package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates the orders of an ORM message. Each is either a prescription or an order for a service. */
final class GeneralOrderMapper {
    private GeneralOrderMapper() {}

    static List<ResourceUpdate> of(MappingContext context, SegmentGroup patient, Optional<ObjectNode> visit) {
        List<Segment> prescriptions = new ArrayList<>();
        List<Segment> others = new ArrayList<>(patient.before("ORC").segments());
        List<SegmentGroup> orders = patient.split("ORC");
        for (int index = 0; index < orders.size(); index++) {
            SegmentGroup order = orders.get(index);
            boolean isPrescription = PharmacyDetail.of(order).isPresent()
                    || (index + 1 < orders.size() && isReplacedByPrescription(order, orders.get(index + 1)));
            (isPrescription ? prescriptions : others).addAll(order.segments());
        }
        List<ResourceUpdate> entries = new ArrayList<>();
        if (!prescriptions.isEmpty()) {
            entries.addAll(MedicationRequestMapper.of(context, new SegmentGroup(prescriptions), visit));
        }
        if (prescriptions.isEmpty() || !new SegmentGroup(others).orders().isEmpty()) {
            entries.addAll(ServiceRequestMapper.of(context, new SegmentGroup(others), visit));
        }
        return entries;
    }

    /** A replaced order that has no details is of the same kind as its replacement, which follows it. */
    private static boolean isReplacedByPrescription(SegmentGroup order, SegmentGroup next) {
        return order.head().peekCode(1).matches("R[PQU]")
                && order.first("OBR").isEmpty()
                && next.head().peekCode(1).equals("RO")
                && PharmacyDetail.of(next).isPresent();
    }
}

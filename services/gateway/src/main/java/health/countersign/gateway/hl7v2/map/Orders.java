package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Finding;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.UnusableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates the orders of ORM and OML messages into service requests. */
final class Orders {
    private static final String TYPE = "ServiceRequest";
    private static final String STATUS = "status";

    private Orders() {}

    /** The placer's number and the filler's, as far as they are there. */
    static List<ObjectNode> numbers(Source source, Group order) {
        return Stream.of(2, 3)
                .flatMap(field -> order
                        .value("OBR", field)
                        .or(() -> order.value("ORC", field))
                        .map(number -> source.identifiers().entity(number, field == 2 ? "PLAC" : "FILL"))
                        .stream())
                .filter(number -> !number.isEmpty())
                .toList();
    }

    /** The order that a report answers, if it has a number. */
    static Optional<Entry> named(Source source, Group order) {
        List<ObjectNode> numbers = numbers(source, order);
        return numbers.stream()
                .findFirst()
                .map(first -> new Entry(TYPE, key(first, order), numbers).coded(order.text("OBR", 4)));
    }

    static List<Entry> of(Source source, Group patient, Optional<ObjectNode> visit) {
        if (patient.first("OBR").isEmpty()) {
            patient.required("ORC");
        }
        if (patient.first("RXO")
                .or(() -> patient.first("ODS"))
                .or(() -> patient.first("RQD"))
                .isPresent()) {
            throw new UnusableException(
                    Finding.Code.MESSAGE_TYPE, "ORC^1", "Orders of medicines, diets and supplies are not supported.");
        }
        Results results = Results.of(source, visit);
        List<Entry> entries = new ArrayList<>();
        List<Segment> common = List.of();
        for (Group own : patient.orders()) {
            common = own.first("ORC").isPresent() ? own.all("ORC") : common;
            Group order = own.with(common);
            Entry request = request(source, order).set("encounter", visit);
            List<Entry> answers = results.alone(own, request.key());
            entries.addAll(answers);
            entries.add(request.set(
                    "supportingInfo", answers.stream().map(Entry::reference).toList()));
        }
        return entries;
    }

    private static Entry request(Source source, Group order) {
        Entry entry = named(source, order)
                .orElseThrow(() -> new UnusableException(
                        Finding.Code.MISSING,
                        order.head().place(2),
                        "The order has neither the placer's nor the filler's number."));
        String control = order.text("ORC", 1);
        boolean ends = Codes.fhir("order-control", control)
                .filter(status -> !status.equals("active"))
                .isPresent();
        List<ObjectNode> reasons = order.all("DG1").stream()
                .map(dg1 -> source.types().concept(dg1.first(3), ""))
                .toList();
        return source.fill(entry.numbered(entry.numbers()), order)
                .set(STATUS, Codes.fhir("order-control", control))
                .set(STATUS, Codes.fhir("order-status", order.text("ORC", 5)).filter(status -> !ends))
                .otherwise(STATUS, "active")
                .otherwise("intent", "order")
                .set("subject", Entry.patient())
                .set("reasonCode", reasons)
                .set("note", List.of(Json.object("text", order.before("OBX").notes())));
    }

    private static String key(ObjectNode number, Group order) {
        return number.path("value").asText() + "|" + Source.code(order.value("OBR", 4));
    }
}

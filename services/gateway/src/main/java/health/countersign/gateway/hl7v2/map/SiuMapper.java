package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates an HL7 v2 SIU (scheduling) message into an Appointment. */
final class SiuMapper {
    private static final String STATUS = "status";
    private static final String START = "start";
    private static final String END = "end";
    private static final String PARTICIPANT = "participant";

    private SiuMapper() {}

    static ResourceUpdate of(MappingContext context, SegmentGroup group) {
        List<ObjectNode> numbers = appointmentIds(context, group);
        ObjectNode mapped =
                context.fill(new ResourceUpdate("Appointment", ""), group).create();
        ResourceUpdate entry = new ResourceUpdate(
                        "Appointment", numbers.get(0).path("value").asText(), numbers)
                .addIdentifiers(numbers);
        if (mapped.has(START) && !mapped.has(END)) {
            entry.edit(appointment -> FhirJsonBuilder.set(
                    appointment,
                    END,
                    FhirJsonBuilder.node(minutes(group)
                            .or(() -> minutes(appointment))
                            .map(length -> TimestampMapper.plusMinutes(
                                    mapped.get(START).asText(), length)))));
        }
        String event = context.message().event();
        boolean canceled = event.equals("S15") && !mapped.path(STATUS).asText().matches("noshow|entered-in-error");
        List<ObjectNode> others = otherParticipants(context, group);
        return context.fill(entry, group)
                .set(STATUS, !mapped.has(STATUS) && event.matches("S1[23]") ? "booked" : "")
                .set(STATUS, canceled ? "cancelled" : "")
                .setIfAbsent(STATUS, "booked")
                .set("comment", group.notes())
                .set(
                        PARTICIPANT,
                        others.isEmpty()
                                ? List.of()
                                : Stream.concat(Stream.of(participant(ResourceUpdate.patient())), others.stream())
                                        .toList())
                .setIfAbsent(PARTICIPANT, List.of(participant(ResourceUpdate.patient())));
    }

    private static List<ObjectNode> appointmentIds(MappingContext context, SegmentGroup group) {
        Segment sch = group.required("SCH");
        IdentifierMapper identifiers = context.identifiers();
        List<ObjectNode> numbers = Stream.of(
                        identifiers.fromEi(sch.first(1), "PLAC"), identifiers.fromEi(sch.first(2), "FILL"))
                .filter(number -> !number.isEmpty())
                .toList();
        if (numbers.isEmpty()) {
            throw new InvalidMessageException(
                    Hl7Error.Code.MISSING,
                    sch.location(1),
                    "The appointment has neither a placer ID (SCH-1) nor a filler ID (SCH-2).");
        }
        return numbers;
    }

    private static List<ObjectNode> otherParticipants(MappingContext context, SegmentGroup group) {
        return Stream.concat(
                        group.all("AIP").stream()
                                .flatMap(aip -> aip.values(3).stream())
                                .map(context.types()::practitioner),
                        group.all("AIL").stream()
                                .flatMap(ail -> ail.values(3).stream())
                                .map(DataTypeMapper::location))
                .filter(actor -> !actor.isEmpty())
                .map(SiuMapper::participant)
                .toList();
    }

    private static ObjectNode participant(ObjectNode actor) {
        return FhirJsonBuilder.object("actor", actor, STATUS, "accepted");
    }

    /** Returns the duration in minutes from SCH-9 or AIS-7 and their units. HL7's default unit is seconds. */
    private static Optional<Long> minutes(SegmentGroup group) {
        return minutes(group.text("SCH", 9), group.text("SCH", 10))
                .or(() -> minutes(group.text("AIS", 7), group.text("AIS", 8)));
    }

    private static Optional<Long> minutes(String amount, String unit) {
        long seconds =
                switch (unit.toLowerCase(Locale.ROOT)) {
                    case "m", "min", "mins", "minute", "minutes" -> 60;
                    case "h", "hr", "hour", "hours" -> 3_600;
                    case "d", "day", "days" -> 86_400;
                    default -> 1;
                };
        return Optional.of(amount)
                .filter(text -> text.matches("\\d{1,5}"))
                .map(text -> Long.parseLong(text) * seconds / 60)
                .filter(minutes -> minutes > 0);
    }

    /**
     * Returns the duration of a stored Appointment in minutes. It is used to keep the duration unchanged when the
     * appointment is rescheduled.
     */
    private static Optional<Long> minutes(JsonNode appointment) {
        return appointment.has(START) && appointment.has(END)
                ? Optional.of(Duration.between(
                                OffsetDateTime.parse(appointment.get(START).asText()),
                                OffsetDateTime.parse(appointment.get(END).asText()))
                        .toMinutes())
                : Optional.empty();
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.TimestampMapper;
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
    private static final int MIN_PLAUSIBLE_SECONDS = 300;

    private SiuMapper() {}

    static ResourceUpdate of(MappingContext context, SegmentGroup group) {
        List<ObjectNode> numbers = appointmentIds(context, group);
        ObjectNode mapped =
                context.fill(new ResourceUpdate("Appointment", ""), group).create();
        ResourceUpdate entry = new ResourceUpdate(
                        "Appointment", numbers.get(0).path("value").asText(), numbers)
                .addIdentifiers(numbers);
        if (mapped.has(START) && !mapped.has(END)) {
            String start = mapped.get(START).asText();
            Optional<Long> minutes = minutes(context, group);
            minutes.ifPresent(length -> markIfSameDuration(group.required("SCH"), length));
            entry.edit(appointment -> appointment.put(
                    END,
                    TimestampMapper.plusMinutes(
                            start, minutes.or(() -> minutes(appointment)).orElse(0L))));
        }
        minutes(mapped).ifPresent(length -> markIfSameDuration(group.required("SCH"), length));
        String event = context.message().event();
        String ending = ending(event, mapped.path(STATUS).asText());
        List<ObjectNode> others = otherParticipants(context, group);
        return context.fill(entry, group)
                .set(STATUS, !mapped.has(STATUS) && event.matches("S1[23]") ? "booked" : "")
                .set(STATUS, ending)
                .setIfAbsent(STATUS, "booked")
                .set("comment", group.notes())
                .set(
                        "cancelationReason",
                        ending.matches("cancelled|noshow")
                                ? group.value("SCH", 6)
                                        .map(why -> context.types().concept(why, ""))
                                : "")
                .edit(SiuMapper::removeOutdatedCancellationReason)
                .set(
                        PARTICIPANT,
                        others.isEmpty()
                                ? List.of()
                                : Stream.concat(Stream.of(participant(ResourceUpdate.patient())), others.stream())
                                        .toList())
                .setIfAbsent(PARTICIPANT, List.of(participant(ResourceUpdate.patient())));
    }

    /** Returns the status of an event that ends an appointment, or an empty string. */
    private static String ending(String event, String reported) {
        return switch (event) {
            case "S15", "S16" -> reported.matches("noshow|entered-in-error") ? "" : "cancelled";
            case "S17" -> "entered-in-error";
            case "S26" -> "noshow";
            default -> "";
        };
    }

    /** Marks the duration (SCH-9, SCH-10) as read if it agrees with the appointment's length in minutes. */
    private static void markIfSameDuration(Segment sch, long length) {
        if (minutes(sch.peekCode(9), sch.first(10).isEmpty() ? "min" : sch.peekCode(10))
                .equals(Optional.of(length))) {
            sch.first(9).part(1).markRead();
            IgnoreList.apply("CODE", sch.first(10)).part(1).markRead();
        }
    }

    /** Reads a duration in minutes. If its unit is unknown, it stays unread. */
    private static Optional<Long> read(Value amount, Value unit) {
        return minutes(amount.peek().text(1), unit.peek().text(1))
                .flatMap(known -> minutes(amount.text(1), IgnoreList.code(unit)));
    }

    /** FHIR allows a cancellation reason only on an appointment that was canceled or missed. */
    private static void removeOutdatedCancellationReason(ObjectNode appointment) {
        if (!appointment.path(STATUS).asText().matches("cancelled|noshow")) {
            appointment.remove("cancelationReason");
        }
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

    /** Returns the duration in minutes. A duration that states its unit takes precedence over one that does not. */
    private static Optional<Long> minutes(MappingContext context, SegmentGroup group) {
        Segment sch = group.required("SCH");
        Value timing = sch.first(11).part(3);
        Optional<Long> minutes = read(sch.first(9), sch.first(10))
                .or(() -> group.first("AIS").flatMap(ais -> read(ais.first(7), ais.first(8))))
                .or(() -> group.value("TQ1", 6).flatMap(length -> read(length.part(1), length.part(2))))
                .or(() -> Optional.of(timing)
                        .filter(value -> value.peek().text().matches("(?i)[SMHD]\\d+"))
                        .map(Value::text)
                        .flatMap(text -> minutes(text.substring(1), text.substring(0, 1))))
                .or(() -> Stream.of(group.value("SCH", 9), group.value("AIS", 7), Optional.of(timing))
                        .flatMap(Optional::stream)
                        .filter(amount -> amount.peek().text(1).matches("\\d{1,5}"))
                        .findFirst()
                        .flatMap(amount -> minutesWithoutUnit(context, group, amount.text(1))));
        if (minutes.isEmpty() && context.message().event().equals("S12")) {
            warn(context, group, "The appointment has neither an end nor a duration, so its end was set to its start.");
        }
        return minutes;
    }

    /** HL7's default unit is seconds, but many schedulers omit the unit and mean minutes. */
    private static Optional<Long> minutesWithoutUnit(MappingContext context, SegmentGroup group, String amount) {
        if (Integer.parseInt(amount) >= MIN_PLAUSIBLE_SECONDS) {
            return minutes(amount, "s");
        }
        warn(context, group, "The duration has no known unit and was read as minutes.");
        return minutes(amount, "min");
    }

    private static void warn(MappingContext context, SegmentGroup group, String text) {
        context.types().warn(Hl7Error.Code.MISSING, group.required("SCH").location(9), text);
    }

    private static Optional<Long> minutes(String amount, String unit) {
        long seconds = switch (unit.toLowerCase(Locale.ROOT)) {
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hour", "hours" -> 3_600;
            case "d", "day", "days" -> 86_400;
            case "s", "sec", "second", "seconds" -> 1;
            default -> 0;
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

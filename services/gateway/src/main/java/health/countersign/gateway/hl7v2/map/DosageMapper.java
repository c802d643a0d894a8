package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.map.PharmacyDetail.Field;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the dose, route and timing of a pharmacy order into FHIR Dosage elements. */
record DosageMapper(DataTypeMapper types) {
    /** Only hours, days and weeks may omit the number. Prescribers use QS and QM for a shift and a month. */
    private static final Pattern INTERVAL = Pattern.compile("Q(?![SML])([1-9]\\d{0,3})?([SMHDWL])");

    private static final Map<String, String> PERIOD_UNITS =
            Map.of("S", "s", "M", "min", "H", "h", "D", "d", "W", "wk", "L", "mo");
    private static final Map<String, Integer> TIMES_PER_DAY =
            Map.of("DAILY", 1, "QAM", 1, "QPM", 1, "QHS", 1, "BID", 2, "TID", 3, "QID", 4);

    /**
     * One timing of an order, from a TQ1 segment or from the older data type TQ.
     *
     * @param patterns the repeat patterns (HL7 table 0335), such as {@code Q6H}
     * @param instructions the parts of the timing that are stored as text
     */
    private record Schedule(List<String> patterns, Value start, Value end, boolean asNeeded, String instructions) {}

    /**
     * Returns one Dosage for each timing of the order, such as each step of a tapering schedule.
     *
     * @param encoded the detail segment and the segments after it. They take precedence over those before it.
     */
    List<ObjectNode> of(SegmentGroup order, SegmentGroup encoded) {
        PharmacyDetail detail = new PharmacyDetail(encoded.head());
        List<Segment> routes = encoded.first("RXR").isPresent() ? encoded.all("RXR") : order.all("RXR");
        ObjectNode common = common(detail, routes);
        List<Schedule> schedules = Stream.of(
                        encoded.all("TQ1").stream().map(DosageMapper::fromTq1),
                        detail.timings().stream().map(DosageMapper::fromTq),
                        order.before(encoded.head().name()).all("TQ1").stream().map(DosageMapper::fromTq1),
                        order.all("ORC").stream()
                                .flatMap(orc -> orc.values(7).stream())
                                .map(DosageMapper::fromTq))
                .map(Stream::toList)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        return schedules.isEmpty()
                ? List.of(common)
                : schedules.stream().map(schedule -> dosage(common, schedule)).toList();
    }

    private ObjectNode common(PharmacyDetail detail, List<Segment> routes) {
        ObjectNode low = types.quantity(detail.first(Field.MINIMUM_DOSE), detail.first(Field.DOSE_UNIT));
        ObjectNode high = types.quantity(detail.first(Field.MAXIMUM_DOSE), detail.first(Field.DOSE_UNIT));
        ObjectNode dose = high.isEmpty() || high.equals(low)
                ? FhirJsonBuilder.object("doseQuantity", low)
                : FhirJsonBuilder.object("doseRange", FhirJsonBuilder.object("low", low, "high", high));
        FhirJsonBuilder.set(
                dose, "rateQuantity", types.quantity(detail.first(Field.RATE), detail.first(Field.RATE_UNIT)));
        Optional<Segment> route = routes.stream().findFirst();
        String text = FhirJsonBuilder.joined(
                "; ",
                labels(detail.values(Field.ADMINISTRATION_INSTRUCTIONS)),
                labels(detail.values(Field.PHARMACY_INSTRUCTIONS)),
                NoteMapper.withLabel("Give per", detail.first(Field.GIVE_PER).text(1)),
                NoteMapper.withLabel(
                        "Alternative routes",
                        labels(routes.stream().skip(1).map(rxr -> rxr.first(1)).toList())));
        return FhirJsonBuilder.object(
                "text", text,
                "site", route.map(rxr -> types.concept(rxr.first(2), "HL70163")),
                "route", route.map(rxr -> types.concept(rxr.first(1), "HL70162")),
                "method", route.map(rxr -> types.concept(rxr.first(4), "HL70165")),
                "doseAndRate", List.of(dose));
    }

    private ObjectNode dosage(ObjectNode common, Schedule schedule) {
        List<String> patterns = schedule.patterns().stream()
                .flatMap(pattern -> Stream.of(pattern.toUpperCase(Locale.ROOT).split(" +", -1)))
                .toList();
        List<String> regular = patterns.stream()
                .map(pattern -> pattern.replaceFirst("^PRN", ""))
                .filter(pattern -> !pattern.isEmpty())
                .toList();
        // Several patterns restrict each other, as in "BID QOD", so none of them alone gives the frequency.
        ObjectNode repeat = regular.size() == 1 ? repeat(regular.get(0)) : FhirJsonBuilder.object();
        FhirJsonBuilder.set(repeat, "boundsPeriod.start", FhirJsonBuilder.node(types.dateTime(schedule.start())));
        FhirJsonBuilder.set(repeat, "boundsPeriod.end", FhirJsonBuilder.node(types.dateTime(schedule.end())));
        boolean asNeeded = schedule.asNeeded() || patterns.stream().anyMatch(pattern -> pattern.startsWith("PRN"));
        ObjectNode code = FhirJsonBuilder.object("text", String.join(" ", schedule.patterns()));
        return common.deepCopy()
                .setAll(FhirJsonBuilder.object(
                        "text", FhirJsonBuilder.joined("; ", common.path("text").asText(), schedule.instructions()),
                        "timing", FhirJsonBuilder.object("repeat", repeat, "code", code),
                        "asNeededBoolean", asNeeded ? BooleanNode.TRUE : ""));
    }

    /** Returns the frequency that a repeat pattern stands for, or an empty object if the pattern is not known. */
    private static ObjectNode repeat(String pattern) {
        Matcher interval = INTERVAL.matcher(pattern.equals("QOD") ? "Q2D" : pattern);
        if (interval.matches()) {
            int period = interval.group(1) == null ? 1 : Integer.parseInt(interval.group(1));
            return frequency(1, period, PERIOD_UNITS.get(interval.group(2)));
        }
        if (TIMES_PER_DAY.containsKey(pattern)) {
            return frequency(TIMES_PER_DAY.get(pattern), 1, "d");
        }
        return FhirJsonBuilder.object("count", pattern.equals("ONCE") ? IntNode.valueOf(1) : "");
    }

    private static ObjectNode frequency(int times, int period, String unit) {
        return FhirJsonBuilder.object(
                "frequency", IntNode.valueOf(times), "period", IntNode.valueOf(period), "periodUnit", unit);
    }

    private static Schedule fromTq1(Segment tq1) {
        return new Schedule(
                tq1.values(3).stream().map(pattern -> pattern.part(1).text(1)).toList(),
                tq1.first(7),
                tq1.first(8),
                tq1.values(9).stream().anyMatch(priority -> priority.text(1).equalsIgnoreCase("PRN")),
                FhirJsonBuilder.joined(
                        "; ",
                        tq1.lines(11),
                        NoteMapper.withLabel("Condition", tq1.lines(10)),
                        quantity(FhirJsonBuilder.joined(
                                " ", tq1.text(2), tq1.first(2).part(2).text(1))),
                        NoteMapper.withLabel("Times", labels(tq1.values(4))),
                        NoteMapper.withLabel(
                                "Duration",
                                FhirJsonBuilder.joined(
                                        " ", tq1.text(6), tq1.first(6).part(2).text(1))),
                        NoteMapper.withLabel("Total doses", tq1.text(14)),
                        NoteMapper.withLabel("Priority", labels(tq1.values(9))),
                        conjunction(tq1.text(12))));
    }

    private static Schedule fromTq(Value tq) {
        return new Schedule(
                List.of(tq.part(2).text(1)),
                tq.part(4),
                tq.part(5),
                tq.text(6).equalsIgnoreCase("PRN"),
                FhirJsonBuilder.joined(
                        "; ",
                        tq.text(8),
                        NoteMapper.withLabel("Condition", tq.text(7)),
                        quantity(FhirJsonBuilder.joined(
                                " ", tq.part(1).text(1), tq.part(1).text(2))),
                        NoteMapper.withLabel("Times", tq.part(2).text(2)),
                        NoteMapper.withLabel("Duration", tq.text(3)),
                        NoteMapper.withLabel("Total doses", tq.text(12)),
                        NoteMapper.withLabel("Priority", tq.text(6)),
                        conjunction(tq.text(9))));
    }

    /** Describes the quantity for each administration, unless it is HL7's default of 1. */
    private static String quantity(String quantity) {
        return NoteMapper.withLabel("Quantity", quantity.equals("1") ? "" : quantity);
    }

    /** Describes how a timing relates to the next timing (HL7 table 0472). */
    private static String conjunction(String code) {
        return switch (code) {
            case "S" -> "Followed by the next dosage";
            case "A" -> "In parallel with the next dosage";
            default -> NoteMapper.withLabel("Conjunction", code);
        };
    }

    private static String labels(List<Value> values) {
        return values.stream().map(DataTypeMapper::label).collect(Collectors.joining(", "));
    }
}

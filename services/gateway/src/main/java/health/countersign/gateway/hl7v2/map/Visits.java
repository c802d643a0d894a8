package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Finding;
import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Translates PV1, and what an ADT message says beside patient and visit. */
final class Visits {
    private static final String TYPE = "Encounter";
    private static final String END = "period.end";
    private static final String STATUS = "status";
    private static final Set<String> NEED_A_VISIT = Set.of("A01", "A02", "A03", "A11", "A13");

    private Visits() {}

    /** The visit to which a message refers: that with the number in PV1-19, else with the account's in PID-18. */
    static Optional<Entry> named(Source source, Group group) {
        return group.value("PV1", 19)
                .map(number -> source.identifiers().extended(number, "VN"))
                .filter(number -> !number.isEmpty())
                .or(() -> group.first("PV1")
                        .flatMap(visit -> group.value("PID", 18))
                        .map(number -> source.identifiers().extended(number, "AN")))
                .filter(number -> !number.isEmpty())
                .map(number -> new Entry(TYPE, number.path("value").asText(), List.of(number)));
    }

    /** The visit of an ADT message. Without a number its time of admission tells it from others. */
    static Optional<Entry> written(Source source, Group group) {
        String event = source.message().event();
        Optional<Entry> visit = named(source, group)
                .or(() -> group.value("PV1", 44)
                        .flatMap(source.types()::dateTime)
                        .map(time -> new Entry(TYPE, "admitted " + time)))
                .filter(found -> !event.equals("A31"));
        if (visit.isEmpty() && NEED_A_VISIT.contains(event)) {
            source.types()
                    .warn(
                            Finding.Code.MISSING,
                            "PV1^1^19",
                            "The visit has neither number nor time of admission, and is left out.");
        }
        Optional<String> happened =
                group.value("EVN", 6).or(() -> group.value("EVN", 2)).flatMap(source.types()::dateTime);
        return visit.map(entry -> source.fill(entry.numbered(entry.numbers()), group)
                .set("subject", Entry.patient())
                .otherwise("class", Json.object("system", Codes.HL7 + "v3-NullFlavor", "code", "UNK"))
                .otherwise(
                        "period.start",
                        happened.filter(time ->
                                event.equals("A01") && group.value("PV1", 45).isEmpty()))
                .otherwise(END, happened.filter(time -> event.equals("A03")))
                .edit(encounter -> status(encounter, event, group.text("PV1", 2).equals("P"))));
    }

    /** Only A13 opens a visit again that has ended; an update leaves a cancelled one as it is. */
    private static void status(ObjectNode encounter, String event, boolean planned) {
        if (event.equals("A13")) {
            Json.set(encounter, END, MissingNode.getInstance());
            Json.set(encounter, "hospitalization.dischargeDisposition", MissingNode.getInstance());
        }
        String status = Codes.fhir("visit-status", event)
                .filter(said -> !said.equals("planned")
                        || !encounter.path(STATUS).asText().equals("in-progress"))
                .orElse(encounter.path(STATUS).asText("unknown"));
        if (!status.equals("cancelled") && !Json.get(encounter, END).isMissingNode()) {
            status = "finished";
        }
        encounter.put(STATUS, planned && status.equals("in-progress") ? "planned" : status);
    }

    /** Relatives, allergies, diagnoses, procedures and observations. */
    static List<Entry> along(Source source, Group group, Optional<Entry> visit) {
        Optional<ObjectNode> during = visit.map(Entry::reference);
        String stay = visit.map(Entry::key).orElse("");
        List<Entry> entries = new ArrayList<>();
        each(source, group.all("NK1"), "RelatedPerson", 2, nk1 -> nk1.first(2).text(2) + "|" + nk1.text(3))
                .forEach(relative -> entries.add(relative.set("patient", Entry.patient())));
        each(source, group.all("AL1"), "AllergyIntolerance", 3, al1 -> "")
                .forEach(allergy -> entries.add(allergy.set("patient", Entry.patient())
                        .otherwise(
                                "clinicalStatus", Json.concept(Codes.HL7 + "allergyintolerance-clinical", "active"))));
        each(source, group.all("DG1"), "Condition", 3, dg1 -> stay)
                .forEach(diagnosis ->
                        entries.add(diagnosis.set("subject", Entry.patient()).set("encounter", during)));
        each(source, group.all("PR1"), "Procedure", 3, pr1 -> stay + "|" + pr1.text(5))
                .forEach(procedure -> entries.add(procedure
                        .set("subject", Entry.patient())
                        .set("encounter", during)
                        .otherwise(STATUS, "completed")));
        entries.addAll(Results.of(source, during).alone(group, stay));
        return entries;
    }

    /** One entry for each segment that says what it is about, in this field or, as a text, in the next. */
    private static List<Entry> each(
            Source source, List<Segment> segments, String type, int field, Function<Segment, String> more) {
        List<Entry> entries = new ArrayList<>();
        for (Segment segment : segments) {
            String code = Source.code(segment.values(field).stream().findFirst());
            String what = code.isEmpty() && (segment.is("DG1") || segment.is("PR1")) ? segment.text(field + 1) : code;
            if (!what.isEmpty()) {
                Entry entry = source.fill(new Entry(type, what + "|" + more.apply(segment)), Group.of(segment));
                if (segment.is("DG1") && segment.text(21).equals("D")) {
                    entry.set(
                            "verificationStatus", Json.concept(Codes.HL7 + "condition-ver-status", "entered-in-error"));
                }
                entries.add(entry);
            }
        }
        return entries;
    }
}

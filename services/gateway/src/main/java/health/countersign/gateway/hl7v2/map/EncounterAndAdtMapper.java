package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.TimestampMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Translates the PV1 segment into an Encounter. Also translates an ADT message's relatives, procedures and
 * observations.
 */
final class EncounterAndAdtMapper {
    private static final String TYPE = "Encounter";
    private static final String END = "period.end";
    private static final String STATUS = "status";
    private static final Set<String> EVENTS_WITH_OPTIONAL_VISIT = Set.of("A04", "A08");

    /** The events that prove a stay in hospital. Other events only plan, track or cancel a visit. */
    private static final Set<String> ADMISSIONS_AND_DISCHARGES = Set.of("A01", "A03", "A06");

    /** The events that concern the person and not a visit. Their PV1 segment is only a placeholder. */
    private static final Set<String> EVENTS_WITHOUT_VISIT = Set.of("A28", "A31", "A60");

    /** The statuses of a visit that has begun, or is about to begin, in the order in which a visit reaches them. */
    private static final List<String> PROGRESS = List.of("planned", "arrived", "in-progress");

    private EncounterAndAdtMapper() {}

    /**
     * Returns a stub for the Encounter that an HL7 v2 message refers to. The stub only identifies the Encounter and
     * does not change it. The identifier is the visit number (PV1-19) or, if that is missing, the account number
     * (PID-18).
     */
    static Optional<ResourceUpdate> referenced(MappingContext context, SegmentGroup group) {
        return group.value("PV1", 19)
                .map(identifier -> context.identifiers().fromCx(identifier, "VN"))
                .filter(identifier -> !identifier.isEmpty())
                .or(() -> group.first("PV1")
                        .flatMap(visit -> group.value("PID", 18))
                        .map(identifier -> context.identifiers().fromCx(identifier, "AN")))
                .filter(identifier -> !identifier.isEmpty())
                .map(identifier ->
                        new ResourceUpdate(TYPE, identifier.path("value").asText(), List.of(identifier)));
    }

    /**
     * Returns the Encounter update for an ADT message. If the message has no visit number, the Encounter is identified
     * by its admission time.
     */
    static Optional<ResourceUpdate> updated(MappingContext context, SegmentGroup group) {
        String event = context.message().event();
        if (EVENTS_WITHOUT_VISIT.contains(event)) {
            return Optional.empty();
        }
        Optional<ResourceUpdate> visit = referenced(context, group)
                .map(found -> event.matches("A0[67]") ? withPriorNumber(context, group, found) : found)
                .or(() -> group.value("PV1", 44)
                        .flatMap(context.types()::dateTime)
                        .map(time -> new ResourceUpdate(TYPE, "admitted " + time)));
        if (visit.isEmpty()) {
            warnAboutOmittedVisit(context, group, event);
        }
        boolean needsTime = visit.isPresent()
                && group.value("PV1", 45).isEmpty()
                && (event.equals("A03")
                        || (event.equals("A01") && group.value("PV1", 44).isEmpty()));
        Optional<String> eventTime = group.value("EVN", 6)
                .or(() -> group.value("EVN", 2))
                .map(time -> needsTime ? time : time.peek())
                .flatMap(context.types()::dateTime);
        Optional<String> status = visit.flatMap(entry -> status(context, group));
        return visit.map(entry -> new VisitEventMapper(context, group, event)
                .fill(entry.addIdentifiers(entry.identifiers()))
                .set("subject", ResourceUpdate.patient())
                .setIfAbsent(
                        "class",
                        FhirJsonBuilder.object("system", CodeMappingTables.HL7 + "v3-NullFlavor", "code", "UNK"))
                .setIfAbsent(
                        "period.start",
                        eventTime.filter(time ->
                                event.equals("A01") && group.value("PV1", 45).isEmpty()))
                .setIfAbsent(END, eventTime.filter(time -> event.equals("A03")))
                .edit(encounter -> updateStatus(
                        encounter, event, status, group.text("PV1", 2).equals("P"))));
    }

    /** Only a lost stay or emergency visit needs a person. Many senders also register a person with an A04. */
    private static void warnAboutOmittedVisit(MappingContext context, SegmentGroup group, String event) {
        Hl7Error error = new Hl7Error(
                Hl7Error.Code.MISSING,
                "PV1^1^19",
                "The visit was omitted because it has neither a visit number nor an admission time.");
        boolean isEmergencyOrStay = group.first("PV1")
                .filter(pv1 -> pv1.peekCode(2).matches("[EI]"))
                .isPresent();
        if (ADMISSIONS_AND_DISCHARGES.contains(event) || (event.equals("A04") && isEmergencyOrStay)) {
            context.types().warn(MappingWarning.notStored(TYPE, error));
        } else if (!EVENTS_WITH_OPTIONAL_VISIT.contains(event)) {
            context.types().warn(new MappingWarning(error, MappingWarning.Kind.ROUTINE));
        }
    }

    /**
     * Lets a change of the patient class (A06, A07) also find the visit by its prior visit number (MRG-5) or prior
     * account number (MRG-3), because some hospitals assign a new number with the change.
     */
    private static ResourceUpdate withPriorNumber(MappingContext context, SegmentGroup group, ResourceUpdate visit) {
        List<ObjectNode> numbers = new ArrayList<>(visit.identifiers());
        (group.value("PV1", 19).isPresent()
                        ? group.value("MRG", 5)
                                .map(prior -> context.identifiers().fromCx(prior, "VN"))
                        : group.value("MRG", 3)
                                .map(prior -> context.identifiers().fromCx(prior, "AN")))
                .ifPresent(numbers::add);
        return new ResourceUpdate(TYPE, visit.key(), numbers);
    }

    /**
     * Returns the status that the event implies. Senders use a registration (A04) both for planned visits and for
     * arrivals. The patient has arrived if the visit is an emergency or its admission time has passed.
     */
    private static Optional<String> status(MappingContext context, SegmentGroup group) {
        String event = context.message().event();
        String patientClass = group.text("PV1", 2);
        boolean arrived = event.equals("A04")
                && !patientClass.equals("P")
                && (patientClass.equals("E") || admissionTimeHasPassed(context, group));
        return arrived ? Optional.of("arrived") : CodeMappingTables.fhir("visit-status", event);
    }

    private static boolean admissionTimeHasPassed(MappingContext context, SegmentGroup group) {
        return group.value("PV1", 44)
                .flatMap(context.types()::dateTime)
                .flatMap(admitted -> context.types()
                        .dateTime(context.message().header().first(7))
                        .map(sent -> !TimestampMapper.isAfter(admitted, sent)))
                .orElse(false);
    }

    /**
     * Sets the Encounter's status from the ADT trigger event. A finished Encounter is reopened only by event A13
     * (cancel discharge). A canceled Encounter stays canceled if the event only updates the visit's details.
     */
    private static void updateStatus(ObjectNode encounter, String event, Optional<String> implied, boolean planned) {
        if (event.equals("A13")) {
            FhirJsonBuilder.set(encounter, END, MissingNode.getInstance());
        }
        if (event.matches("A13|A25") && FhirJsonBuilder.get(encounter, END).isMissingNode()) {
            FhirJsonBuilder.set(encounter, "hospitalization.dischargeDisposition", MissingNode.getInstance());
            FhirJsonBuilder.set(encounter, "hospitalization.destination", MissingNode.getInstance());
        }
        String stored = encounter.path(STATUS).asText("unknown");
        int reached = PROGRESS.indexOf(stored.equals("onleave") ? "in-progress" : stored);
        String status = implied.filter(next -> !PROGRESS.contains(next) || PROGRESS.indexOf(next) >= reached)
                .orElse(stored);
        if (!status.equals("cancelled") && !FhirJsonBuilder.get(encounter, END).isMissingNode()) {
            status = "finished";
        }
        // In these events, the patient class "preadmit" describes the planned admission, not the stored visit.
        boolean isPreadmitted = planned && !event.matches("A05|A14|A27|A38");
        encounter.put(STATUS, isPreadmitted && status.equals("in-progress") ? "planned" : status);
    }

    /** Maps the relatives, procedures and observations of an ADT message. */
    static List<ResourceUpdate> relatedEntries(
            MappingContext context, SegmentGroup group, Optional<ResourceUpdate> visit) {
        Optional<ObjectNode> encounter = visit.map(ResourceUpdate::reference);
        String visitKey = visit.map(ResourceUpdate::key).orElse("");
        List<ResourceUpdate> entries = new ArrayList<>();
        mapSegments(
                        context,
                        group.all("NK1"),
                        "RelatedPerson",
                        2,
                        nk1 -> nk1.first(2).text(2) + "|" + nk1.text(3))
                .forEach(relative -> entries.add(relative.set("patient", ResourceUpdate.patient())));
        mapSegments(
                        context,
                        group.all("PR1"),
                        "Procedure",
                        3,
                        pr1 -> visitKey + "|" + pr1.peek(5).text(1))
                .forEach(procedure -> entries.add(procedure
                        .set("subject", ResourceUpdate.patient())
                        .set("encounter", encounter)
                        .setIfAbsent(STATUS, "completed")));
        entries.addAll(OruMapper.of(context, encounter).standaloneObservations(group, visitKey));
        return entries;
    }

    /**
     * Maps each segment to a FHIR resource update. A segment without a code is skipped, unless it is a procedure (PR1)
     * that has a description.
     *
     * @param field the number of the field that holds the code; the description is in the next field
     */
    private static List<ResourceUpdate> mapSegments(
            MappingContext context,
            List<Segment> segments,
            String type,
            int field,
            Function<Segment, String> keySuffix) {
        List<ResourceUpdate> entries = new ArrayList<>();
        for (Segment segment : segments) {
            String code = MappingContext.code(segment.values(field).stream().findFirst());
            String label = code.isEmpty() && segment.is("PR1") ? segment.text(field + 1) : code;
            if (!label.isEmpty()) {
                entries.add(context.fill(
                        new ResourceUpdate(type, label + "|" + keySuffix.apply(segment)), SegmentGroup.of(segment)));
            }
        }
        return entries;
    }
}

package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Maps procedures and encounters, following HL7's C-CDA on FHIR. */
record CareMapper(CdaTypeMapper types) {
    private static final String ACT_CODE = CodeSystems.HL7 + "v3-ActCode";
    private static final Map<String, String> PROCEDURE_STATUSES = Map.of(
            "completed",
            "completed",
            "active",
            "in-progress",
            "aborted",
            "stopped",
            "cancelled",
            "not-done",
            "new",
            "preparation",
            "held",
            "on-hold",
            "suspended",
            "on-hold");
    private static final Map<String, String> ENCOUNTER_STATUSES =
            Map.of("completed", "finished", "active", "in-progress", "aborted", "cancelled", "cancelled", "cancelled");

    MappingOutcome procedure(ClinicalStatement procedure) {
        CdaElement element = procedure.element();
        ObjectNode code = types.codeable(element.first("code"), element.first("text"));
        if (procedure.isNegated()) {
            code = ConcernMapper.withoutAbsence(code);
            code = code.isEmpty() ? CodeSystems.snomed("71388002", "Procedure") : code;
        }
        List<ObjectNode> devices = types.codeables(element.all("participant/participantRole/playingDevice/code"));
        if ((code.isEmpty() && devices.isEmpty()) || (!procedure.isNegated() && ConcernMapper.isFiller(code))) {
            return MappingOutcome.unreadable("The entry does not name a procedure.");
        }
        ObjectNode resource = object(
                "resourceType", "Procedure",
                "status",
                        procedure.isNegated()
                                ? "not-done"
                                : element.first("statusCode").lookUp(PROCEDURE_STATUSES, "unknown"),
                "code", code,
                "bodySite", types.codeables(element.all("targetSiteCode")),
                "outcome", types.codeable(element.first("value")),
                "usedCode", procedure.isNegated() ? List.of() : devices,
                "performer", CdaTypeMapper.performers(element),
                "reasonCode", procedure.reasons(types),
                "note", procedure.notes(types));
        return new MappingOutcome.Mapped(
                resource.setAll(types.timeChoice("performed", element.first("effectiveTime"))));
    }

    MappingOutcome encounter(ClinicalStatement encounter) {
        if (encounter.isNegated()) {
            return MappingOutcome.notAFact("The encounter is negated, so it did not take place.");
        }
        ObjectNode resource = visit(encounter.element());
        if (!resource.has("type") && !resource.has("period")) {
            return MappingOutcome.unreadable("The encounter has neither a type nor a time.");
        }
        if (encounter.isIntended() && !resource.path("status").asText().equals("cancelled")) {
            resource.put("status", "planned");
        }
        return new MappingOutcome.Mapped(resource.setAll(object("reasonCode", encounter.reasons(types))));
    }

    /** Maps an encounter activity, or the {@code encompassingEncounter} of the header. */
    ObjectNode visit(CdaElement element) {
        ObjectNode type = types.codeable(element.first("code"), element.first("text"));
        ObjectNode period = types.period(element.first("effectiveTime"));
        boolean ended = period.has("end")
                || !element.first("effectiveTime").attribute("value").isEmpty();
        Stream<CdaElement> places = Stream.concat(
                element.all("participant/participantRole/playingEntity/name"),
                element.all("location/healthCareFacility/location/name"));
        Stream<CdaElement> people = Stream.of("performer", "responsibleParty", "encounterParticipant")
                .flatMap(role -> element.all(role + "/assignedEntity"));
        return object(
                "resourceType", "Encounter",
                "status", element.first("statusCode").lookUp(ENCOUNTER_STATUSES, ended ? "finished" : "unknown"),
                "class",
                        type.path("coding")
                                .valueStream()
                                .filter(coding -> coding.path("system").asText().equals(ACT_CODE))
                                .findFirst()
                                .orElseGet(() -> object("system", CodeSystems.NULL_FLAVOR, "code", "UNK")),
                "type", List.of(type),
                "period", period,
                "participant",
                        people.map(entity -> object("individual", CdaTypeMapper.actor(entity)))
                                .distinct()
                                .toList(),
                "hospitalization",
                        object("dischargeDisposition", types.codeable(element.first("dischargeDispositionCode"))),
                "location",
                        places.map(name -> object("location", object("display", name.text())))
                                .toList());
    }

    /**
     * Returns whether the encounter of the header and an encounter of a section are one visit. They are if they start
     * at the same time, or if they share an identifier and neither certainly ends before the other starts.
     */
    static boolean isSameVisit(ObjectNode header, ObjectNode entry) {
        String one = header.at("/period/start").asText();
        String other = entry.at("/period/start").asText();
        boolean sharedId = header.path("identifier")
                .valueStream()
                .anyMatch(id -> entry.path("identifier").valueStream().anyMatch(id::equals));
        if (sharedId) {
            return !CdaTypeMapper.isBefore(lastDay(header), other) && !CdaTypeMapper.isBefore(lastDay(entry), one);
        }
        return !one.isEmpty() && !other.isEmpty() && (one.startsWith(other) || other.startsWith(one));
    }

    private static String lastDay(ObjectNode encounter) {
        return CdaTypeMapper.firstText(
                        encounter.at("/period/end").asText(),
                        encounter.at("/period/start").asText())
                .replaceFirst("T.*", "");
    }

    /** Adds to an encounter of a section the elements that only the header states. */
    static void complete(ObjectNode entry, ObjectNode header) {
        if (entry.at("/class/code").asText().equals("UNK")) {
            entry.remove("class");
        }
        header.properties().forEach(property -> entry.putIfAbsent(property.getKey(), property.getValue()));
    }
}

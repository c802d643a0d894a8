package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps medications and immunizations, following HL7's C-CDA on FHIR. */
record SubstanceMapper(CdaTypeMapper types) {
    private static final int INSTRUCTION = 20;
    private static final int REFUSAL_REASON = 53;
    private static final int FREE_TEXT_SIG = 147;
    private static final String MATERIAL = "consumable/manufacturedProduct/manufacturedMaterial";
    private static final String MANUFACTURER = "consumable/manufacturedProduct/manufacturerOrganization/name";
    private static final String NO_VACCINE_ADMINISTERED = "998";
    private static final Pattern REFUSAL =
            Pattern.compile("(?i)declin|refus|object|contraindic|precaution|immune|immunity|out of stock|not given");
    private static final Map<String, String> OBSERVED_STATUSES =
            Map.of("55561003", "active", "421139008", "on-hold", "73425007", "completed", "392521001", "completed");
    private static final Set<String> TIME_UNITS = Set.of("s", "min", "h", "d", "wk", "mo", "a");
    private static final Map<String, String> STATUSES = Map.of(
            "active",
            "active",
            "completed",
            "completed",
            "aborted",
            "stopped",
            "suspended",
            "on-hold",
            "held",
            "on-hold");

    /**
     * Maps an intended medication to a MedicationRequest, and any other to a MedicationStatement. A negated medication
     * is always a statement, because many readers overlook {@code MedicationRequest.doNotPerform}.
     */
    MappingOutcome medication(ClinicalStatement medication) {
        CdaElement element = medication.element();
        ObjectNode drug = product(medication, CodeSystems.snomed("410942007", "Drug or medicament"));
        if (drug.isEmpty()) {
            return MappingOutcome.unreadable("The entry does not name a drug.");
        }
        CdaElement interval = element.all("effectiveTime")
                .filter(time ->
                        !time.first("period").exists() && !time.first("event").exists())
                .filter(time -> !types.period(time).isEmpty())
                .findFirst()
                .orElse(CdaElement.MISSING);
        ObjectNode period = types.period(interval);
        boolean request = medication.isIntended() && !medication.isNegated();
        ObjectNode resource = object(
                "resourceType", request ? "MedicationRequest" : "MedicationStatement",
                "status", status(medication, period, request),
                "medicationCodeableConcept", drug,
                "reasonCode", medication.reasons(types),
                "note", notes(medication, drug));
        String authored = types.time(medication.author().first("time"));
        if (request) {
            return new MappingOutcome.Mapped(resource.setAll(object(
                    "intent",
                    "order",
                    "authoredOn",
                    authored,
                    "requester",
                    CdaTypeMapper.actor(medication.author().first("assignedAuthor")),
                    "dosageInstruction",
                    List.of(dosage(medication, period)))));
        }
        return new MappingOutcome.Mapped(resource.setAll(object(
                "statusReason", List.of(object("text", medication.isIntended() ? "Not to be taken" : "")),
                "effectiveDateTime", types.time(interval),
                "effectivePeriod", types.time(interval).isEmpty() ? period : object(),
                "dateAsserted", authored,
                "dosage", List.of(dosage(medication, object())))));
    }

    /** Returns the comments and the entry's inline text, which is where some systems state the dosage. */
    private List<ObjectNode> notes(ClinicalStatement medication, ObjectNode drug) {
        String inline = medication.element().first("text").text();
        return Stream.concat(
                        medication.notes(types).stream(),
                        Stream.of(object("text", inline.equals(CdaTypeMapper.name(drug)) ? "" : inline)))
                .toList();
    }

    private String status(ClinicalStatement medication, ObjectNode period, boolean request) {
        if (medication.isNegated()) {
            return "not-taken";
        }
        String status = medication.status();
        if (status.equals("cancelled")) {
            medication.element().first("statusCode").markMapped();
            return request ? "cancelled" : "not-taken";
        }
        // Systems that mark every entry as completed state the real status in an observation.
        String observed =
                Set.of("", "completed").contains(status) ? medication.lookUpStatusObservation(OBSERVED_STATUSES) : "";
        if (!observed.isEmpty()) {
            return observed;
        }
        // Some systems mean by "completed" that the prescription was written, although the course is still running.
        boolean running =
                CdaTypeMapper.isBefore(types.documentTime(), period.path("end").asText());
        return status.equals("completed") && running
                ? "active"
                : medication.element().first("statusCode").lookUp(STATUSES, "unknown");
    }

    private ObjectNode dosage(ClinicalStatement medication, ObjectNode bounds) {
        CdaElement element = medication.element();
        ObjectNode dose = types.quantity(element.first("doseQuantity"));
        if (!dose.isEmpty()
                && !dose.has("unit")
                && !element.first("administrationUnitCode")
                        .attribute("displayName")
                        .isEmpty()) {
            dose.put(
                    "unit", element.first("administrationUnitCode").markMapped().attribute("displayName"));
        }
        ObjectNode repeat = element.all("effectiveTime")
                .filter(time ->
                        time.first("period").exists() || time.first("event").exists())
                .map(this::repeat)
                .filter(frequency -> !frequency.isEmpty())
                .findFirst()
                .orElseGet(() -> object());
        CdaElement condition = element.first("precondition/criterion/value");
        ObjectNode asNeededFor = types.codeable(condition);
        return object(
                "text", texts(medication.related(FREE_TEXT_SIG)),
                "patientInstruction", texts(medication.related(INSTRUCTION)),
                "timing", object("repeat", repeat.setAll(object("boundsPeriod", bounds))),
                "asNeededCodeableConcept", asNeededFor,
                "asNeededBoolean", condition.exists() && asNeededFor.isEmpty() ? BooleanNode.TRUE : "",
                "site", types.codeable(element.first("approachSiteCode")),
                "route", types.codeable(element.first("routeCode")),
                "doseAndRate",
                        List.of(object(
                                "doseQuantity",
                                dose,
                                "doseRange",
                                dose.isEmpty() ? types.range(element.first("doseQuantity")) : object(),
                                "rateQuantity",
                                types.quantity(element.first("rateQuantity")))));
    }

    /** Converts a periodic (PIVL_TS) or event-related (EIVL_TS) time to {@code Timing.repeat}. */
    private ObjectNode repeat(CdaElement time) {
        String event = time.code("event");
        if (event.matches("HS|WAKE|(AC|PC|C)[MDV]?") && !time.first("offset").exists()) {
            return object("when", List.of(event));
        }
        CdaElement period = time.first("period");
        ObjectNode shortest = types.quantity(period.first("low").exists() ? period.first("low") : period);
        ObjectNode longest = types.quantity(period.first("high"));
        String unit = shortest.path("unit").asText();
        if (TIME_UNITS.contains(unit)
                && shortest.path("value").decimalValue().signum() > 0
                && (longest.isEmpty()
                        || (longest.path("unit").asText().equals(unit)
                                && longest.path("value").decimalValue().signum() > 0))) {
            return object(
                    "frequency",
                    IntNode.valueOf(1),
                    "period",
                    shortest.path("value"),
                    "periodMax",
                    longest.path("value"),
                    "periodUnit",
                    unit);
        }
        if (!shortest.isEmpty() || !event.isEmpty()) {
            types.warn(time, "The frequency has no equivalent in FHIR and was left out.");
        }
        return object();
    }

    private String texts(Stream<CdaElement> acts) {
        return acts.map(act -> types.text(act.first("text")))
                .distinct()
                .collect(Collectors.joining(" "))
                .strip();
    }

    MappingOutcome immunization(ClinicalStatement immunization) {
        CdaElement element = immunization.element();
        ObjectNode vaccine = product(immunization, CodeSystems.snomed("787859002", "Vaccine product"));
        if (vaccine.isEmpty()) {
            return MappingOutcome.unreadable("The entry does not name a vaccine.");
        }
        boolean notGiven = isNotGiven(immunization, vaccine);
        if (!notGiven && Set.of("new", "held", "suspended").contains(immunization.status())) {
            return MappingOutcome.notAFact("The immunization's status does not show that it was given.");
        }
        String time = types.start(element.first("effectiveTime"));
        return new MappingOutcome.Mapped(object(
                "resourceType",
                "Immunization",
                "status",
                notGiven ? "not-done" : "completed",
                "statusReason",
                notGiven ? refusalReason(immunization) : object(),
                "vaccineCode",
                vaccine,
                time.isEmpty() ? "occurrenceString" : "occurrenceDateTime",
                time.isEmpty() ? "unknown" : time,
                "manufacturer",
                object("display", element.first(MANUFACTURER).text()),
                "lotNumber",
                element.first(MATERIAL + "/lotNumberText").text(),
                "site",
                types.codeable(element.first("approachSiteCode")),
                "route",
                types.codeable(element.first("routeCode")),
                "doseQuantity",
                types.quantity(element.first("doseQuantity")),
                "performer",
                CdaTypeMapper.performers(element),
                "reasonCode",
                immunization.reasons(types),
                "note",
                immunization.notes(types)));
    }

    /** Some systems export a refused vaccine as completed and not negated, and add only the reason for the refusal. */
    private boolean isNotGiven(ClinicalStatement immunization, ObjectNode vaccine) {
        ObjectNode reason = refusalReason(immunization);
        return immunization.isNegated()
                || Set.of("cancelled", "aborted").contains(immunization.status())
                || vaccine.at("/coding/0/code").asText().equals(NO_VACCINE_ADMINISTERED)
                || reason.has("coding")
                || REFUSAL.matcher(CdaTypeMapper.name(reason)).find();
    }

    private ObjectNode refusalReason(ClinicalStatement immunization) {
        return immunization
                .related(REFUSAL_REASON)
                .findFirst()
                .map(reason -> types.codeable(reason.first("code")))
                .orElseGet(() -> object());
    }

    /**
     * Returns the drug or vaccine. A negated entry that names none negates all of them, which {@code any} stands for.
     */
    private ObjectNode product(ClinicalStatement statement, ObjectNode any) {
        CdaElement material = statement.element().first(MATERIAL);
        CdaElement name =
                material.first("name").text().isEmpty() ? statement.element().first("text") : material.first("name");
        ObjectNode product = types.codeable(material.first("code"), name);
        if (!statement.isNegated()) {
            return ConcernMapper.isFiller(product) ? object() : product;
        }
        ObjectNode negated = ConcernMapper.withoutAbsence(product);
        return negated.isEmpty() ? any : negated;
    }
}

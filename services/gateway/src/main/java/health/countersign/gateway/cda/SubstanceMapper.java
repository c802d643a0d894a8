package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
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
    private static final Pattern NAME_WORD = Pattern.compile("\\p{L}{4,}");
    private static final Pattern DIRECTIONS = Pattern.compile("(?i)\\b(as (needed|directed)|take|apply|by mouth|daily"
            + "|once|twice|times|every|per day|at bedtime|prn|bid|tid|qid)\\b");
    private static final String ANY_DRUG = "410942007";
    private static final Set<String> TIME_UNITS = Set.of("s", "min", "h", "d", "wk", "mo", "a");

    /**
     * Maps an intended medication to a MedicationRequest, and any other to a MedicationStatement. A negated medication
     * is always a statement, because many readers overlook {@code MedicationRequest.doNotPerform}.
     */
    MappingOutcome medication(ClinicalStatement medication) {
        ObjectNode drug = product(medication, CodeSystems.snomed(ANY_DRUG, "Drug or medicament"));
        if (drug.isEmpty()) {
            return MappingOutcome.unreadable("The entry does not name a drug.");
        }
        restoreName(drug, medication);
        CdaElement interval = interval(medication.element());
        ObjectNode period = types.period(interval);
        boolean request = medication.isIntended() && !medication.isNegated();
        EntryStatus status = new MedicationStatusReader(types, medication, period)
                .read(!drug.at("/coding/0/code").asText().equals(ANY_DRUG));
        if (status.end().isEmpty()) {
            // Readers would hide the medication after a doubtful end, which the uncertainty extension names instead.
            period.remove("end");
        }
        ObjectNode resource = object(
                "resourceType",
                request ? "MedicationRequest" : "MedicationStatement",
                "status",
                !request && status.code().equals("cancelled") ? "not-taken" : status.code(),
                "medicationCodeableConcept",
                drug,
                "reasonCode",
                medication.reasons(types),
                "note",
                notes(medication, drug));
        EntryStatus.withDoubt(resource, status.doubt());
        return new MappingOutcome.Mapped(resource.setAll(
                request ? orderDetails(medication, period) : statementDetails(medication, interval, period)));
    }

    /** Some systems point a drug's {@code originalText} at the directions, which must not replace its name. */
    private void restoreName(ObjectNode drug, ClinicalStatement medication) {
        String text = drug.path("text").asText();
        String display = drug.findPath("display").asText();
        Matcher name = NAME_WORD.matcher(display.toLowerCase(Locale.ROOT));
        if (text.isEmpty() || !name.find() || text.toLowerCase(Locale.ROOT).contains(name.group())) {
            return;
        }
        if (text.equals(texts(medication.related(INSTRUCTION)))
                || text.equals(texts(medication.related(FREE_TEXT_SIG)))) {
            drug.remove("text");
        } else if (DIRECTIONS.matcher(text).find()) {
            drug.put("text", display + " (" + text + ")");
        }
    }

    private CdaElement interval(CdaElement medication) {
        return medication
                .all("effectiveTime")
                .filter(time ->
                        !time.first("period").exists() && !time.first("event").exists())
                .filter(time -> !types.period(time).isEmpty())
                .findFirst()
                .orElse(CdaElement.MISSING);
    }

    private ObjectNode orderDetails(ClinicalStatement medication, ObjectNode period) {
        return object(
                "intent", "order",
                "authoredOn", types.time(medication.author().first("time")),
                "requester", CdaTypeMapper.actor(medication.author().first("assignedAuthor")),
                "dosageInstruction", List.of(dosage(medication, period)));
    }

    private ObjectNode statementDetails(ClinicalStatement medication, CdaElement interval, ObjectNode period) {
        return object(
                "statusReason", List.of(object("text", medication.isIntended() ? "Not to be taken" : "")),
                "effectiveDateTime", types.time(interval),
                "effectivePeriod", types.time(interval).isEmpty() ? period : object(),
                "dateAsserted", types.time(medication.author().first("time")),
                "dosage", List.of(dosage(medication, object())));
    }

    /** Returns the comments and the entry's inline text, which is where some systems state the dosage. */
    private List<ObjectNode> notes(ClinicalStatement medication, ObjectNode drug) {
        String inline = medication.element().first("text").text();
        return Stream.concat(
                        medication.notes(types).stream(),
                        Stream.of(object("text", inline.equals(CdaTypeMapper.name(drug)) ? "" : inline)))
                .toList();
    }

    /** Converts a dose or a rate. As an interval, it can state its one value in {@code center}. */
    private ObjectNode amount(CdaElement quantity) {
        ObjectNode amount = types.quantity(quantity);
        return amount.isEmpty() ? types.quantity(quantity.first("center")) : amount;
    }

    private ObjectNode dose(CdaElement medication) {
        ObjectNode dose = amount(medication.first("doseQuantity"));
        CdaElement form = medication.first("administrationUnitCode");
        if (!dose.isEmpty()
                && !dose.has("unit")
                && !form.attribute("displayName").isEmpty()) {
            dose.put("unit", form.markMapped().attribute("displayName"));
        }
        return dose;
    }

    /** Converts {@code maxDoseQuantity}. A maximum without a period could be per dose or per day, so it stays text. */
    private ObjectNode maximum(CdaElement ratio) {
        ObjectNode amount = types.quantity(ratio.first("numerator").exists() ? ratio.first("numerator") : ratio);
        if (amount.isEmpty()) {
            return amount;
        }
        ObjectNode period = types.quantity(ratio.first("denominator"));
        String text = FhirJsonBuilder.joined(
                " ",
                "Maximum dose:",
                amount.path("value").asText(),
                amount.path("unit").asText());
        return period.isEmpty()
                ? object("additionalInstruction", List.of(object("text", text)))
                : object("maxDosePerPeriod", object("numerator", amount, "denominator", period));
    }

    private ObjectNode dosage(ClinicalStatement medication, ObjectNode bounds) {
        CdaElement element = medication.element();
        ObjectNode dose = dose(element);
        ObjectNode repeat = element.all("effectiveTime")
                .filter(time ->
                        time.first("period").exists() || time.first("event").exists())
                .map(this::repeat)
                .filter(frequency -> !frequency.isEmpty())
                .findFirst()
                .orElseGet(() -> object());
        CdaElement condition = element.first("precondition/criterion/value");
        ObjectNode asNeededFor = types.codeable(condition);
        ObjectNode dosage = object(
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
                                amount(element.first("rateQuantity")))));
        return dosage.setAll(maximum(element.first("maxDoseQuantity")));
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
                amount(element.first("doseQuantity")),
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

package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.Claim837Mapper.HL7;
import static health.countersign.gateway.x12.Claim837Mapper.OWN;
import static health.countersign.gateway.x12.Claim837Mapper.concept;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;

/** Maps the diagnoses, procedures, dates, codes and notes that support a claim. */
record ClaimDiagnosisAndInfoMapper(ObjectNode claim) {
    private static final String NUBC = "https://www.nubc.org/CodeSystem/";

    /**
     * Maps X12 diagnosis qualifiers to FHIR diagnosis types. The keys are the qualifiers for ICD-9 diagnoses, such as
     * BK. The corresponding ICD-10 qualifiers are not listed, because they just add the prefix A, as in ABK.
     */
    private static final Map<String, String> DIAGNOSES = Map.of(
            "BK",
            "principal",
            "BF",
            "",
            "BJ",
            "admitting",
            "PR",
            "patientreasonforvisit",
            "BN",
            "externalcauseofinjury");

    private static final String CARIN_TYPES = "http://hl7.org/fhir/us/carin-bb/CodeSystem/C4BBClaimDiagnosisType";
    private static final Set<String> PROCEDURES = Set.of("BBR", "BBQ");
    private static final Map<String, String> SYSTEMS = Map.of(
            "BH", NUBC + "OccurrenceCodes",
            "BI", NUBC + "OccurrenceSpanCodes",
            "BE", NUBC + "ValueCodes",
            "BG", NUBC + "ConditionCodes");
    private static final Map<String, String> ON_ADMISSION = Map.of("Y", "y", "N", "n", "U", "u", "W", "u");

    static void add(Parsed837Claim source, ObjectNode claim) {
        ClaimDiagnosisAndInfoMapper codes = new ClaimDiagnosisAndInfoMapper(claim);
        Loop own = source.claimLevel();
        own.all("HI").forEach(hi -> {
            for (int element = 1; element <= hi.elements().size(); element++) {
                codes.addCode(hi, element);
            }
        });
        if (source.isInstitutional()) {
            ElementParser.text(source.clm(), 5);
            String bill = "0" + source.clm().get(5, 1) + Claim837Mapper.frequency(source);
            codes.addCodedInfo("CLM05", NUBC + "TypeOfBill", bill);
            codes.addCodedInfo(
                    "CL101",
                    NUBC + "PriorityTypeOfAdmitOrVisit",
                    own.first("CL1").get(1));
            codes.addCodedInfo("CL102", NUBC + "PointOfOrigin", own.first("CL1").get(2));
            codes.addCodedInfo(
                    "CL103", NUBC + "PatDischargeStatus", own.first("CL1").get(3));
        }
        own.all("DTP")
                .filter(dtp -> !dtp.get(1).equals("434") && !dtp.get(2).equals("TM"))
                .forEach(dtp -> Claim837Mapper.setDateOrPeriod(
                        codes.addInfo("DTP-" + dtp.get(1)), "timing", ElementParser.days(dtp)));
        own.all("NTE")
                .forEach(note -> codes.addInfo("NTE-" + note.get(1)).put("valueString", ElementParser.text(note, 2)));
    }

    private void addCode(Segment hi, int element) {
        String qualifier = hi.get(element, 1);
        String code = hi.get(element, 2);
        if (qualifier.isEmpty() && code.isEmpty()) {
            return;
        }
        if (qualifier.isEmpty() || code.isEmpty()) {
            throw X12Exception.invalid(hi.name(element) + " must be a qualifier and a code, such as ABK:J069.");
        }
        if (DIAGNOSES.containsKey(qualifier.replaceFirst("^A", ""))) {
            addDiagnosis(qualifier, code, hi.get(element, 9));
        } else if (PROCEDURES.contains(qualifier)) {
            ObjectNode procedure = addSequenced("procedure");
            procedure.set("procedureCodeableConcept", concept("http://www.cms.gov/Medicare/Coding/ICD10", code));
            if (!hi.get(element, 4).isEmpty()) {
                procedure.put(
                        "date",
                        ElementParser.day(hi.get(element, 4), hi.name(element)).toString());
            }
        } else {
            addOtherCode(hi, element);
        }
    }

    private void addOtherCode(Segment hi, int element) {
        String qualifier = hi.get(element, 1);
        ObjectNode information = addInfo("HI-" + qualifier);
        information.set(
                "code", concept(SYSTEMS.getOrDefault(qualifier, OWN + "code/" + qualifier), hi.get(element, 2)));
        if (!hi.get(element, 4).isEmpty()) {
            Claim837Mapper.setDateOrPeriod(
                    information, "timing", ElementParser.days(hi.get(element, 4), hi.name(element)));
        }
        if (!hi.get(element, 5).isEmpty()) {
            BigDecimal value = ElementParser.number(hi.get(element, 5), hi.name(element));
            information.putObject("valueQuantity").set("value", DecimalNode.valueOf(value));
        }
    }

    /** Adds a diagnosis. X12 omits the dot in ICD codes, and FHIR includes it. */
    private void addDiagnosis(String qualifier, String code, String onAdmission) {
        boolean isIcd10 = qualifier.startsWith("A");
        int dot = !isIcd10 && code.startsWith("E") ? 4 : 3;
        String dotted =
                code.length() > dot && !code.contains(".") ? code.substring(0, dot) + "." + code.substring(dot) : code;
        ObjectNode diagnosis = addSequenced("diagnosis");
        diagnosis.set(
                "diagnosisCodeableConcept",
                concept("http://hl7.org/fhir/sid/" + (isIcd10 ? "icd-10-cm" : "icd-9-cm"), dotted));
        String type = DIAGNOSES.get(qualifier.replaceFirst("^A", ""));
        if (!type.isEmpty()) {
            String system = Set.of("principal", "admitting").contains(type) ? HL7 + "ex-diagnosistype" : CARIN_TYPES;
            diagnosis.withArray("type").add(concept(system, type));
        }
        if (ON_ADMISSION.containsKey(onAdmission)) {
            diagnosis.set("onAdmission", concept(HL7 + "ex-diagnosis-on-admission", ON_ADMISSION.get(onAdmission)));
        }
    }

    private void addCodedInfo(String category, String system, String code) {
        if (!code.isEmpty()) {
            addInfo(category).set("code", concept(system, code));
        }
    }

    /**
     * Adds a supportingInfo entry to the Claim.
     *
     * @param category the segment or element of the 837 that the information comes from
     */
    ObjectNode addInfo(String category) {
        return addSequenced("supportingInfo").set("category", concept(OWN + "information", category));
    }

    ObjectNode addSequenced(String field) {
        ArrayNode list = claim.withArray(field);
        return list.addObject().put("sequence", list.size());
    }
}

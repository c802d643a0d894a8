package health.countersign.lab.simulation;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes the Da Vinci PAS messages about one patient, as a hospital's or a payer's own software would.
 *
 * @param patient the FHIR id of the Patient
 * @param codes the CPT codes of the requested services
 * @param npi the NPI of the requesting provider
 * @param insurer the member id of the payer
 */
public record PasMessages(String patient, List<String> codes, String npi, String insurer) {

    /** The fields that make a request the cancellation of the Claim with the reference {@code %s}. */
    static final String CANCELLATION = """
            "related": [{"relationship": {"coding": [{"code": "prior"}]}, "claim": {"reference": "%s"}}],
            "extension": [{"url": "PAS/extension-certificationType", "valueCodeableConcept":
              {"coding": [{"system": "https://codesystem.x12.org/005010/1322", "code": "3"}]}}],
            """;

    private static final String COMMON = """
            "status": "active", "use": "preauthorization", "patient": {"reference": "Patient/%s"}, "created": "%s",
            "type": {"coding": [{"system": "http://terminology.hl7.org/CodeSystem/claim-type",
                                 "code": "professional"}]},
            "insurer": {"identifier": {"system": "https://countersign.health/organizations", "value": "%s"}}
            """;

    private static final String REQUEST = """
            {"resourceType": "Bundle", "type": "collection", "entry": [
             {"fullUrl": "https://ehr.example/fhir/Claim/%1$s", "resource": {"resourceType": "Claim", "id": "%1$s",
              "identifier": [{"system": "https://ehr.example/requests", "value": "%1$s"}], %2$s, %3$s
              "provider": {"identifier": {"system": "http://hl7.org/fhir/sid/us-npi", "value": "%4$s"}},
              "priority": {"coding": [{"system": "http://terminology.hl7.org/CodeSystem/processpriority",
                                       "code": "%5$s"}]},
              "insurance": [{"sequence": 1, "focal": true, "coverage": {"display": "Gold plan"}}], "item": [%6$s]}},
             {"fullUrl": "https://ehr.example/fhir/Patient/%7$s", "resource": %8$s}]}
            """;

    private static final String REQUESTED_ITEM = """
            {"sequence": %d, "quantity": {"value": 1},
             "productOrService": {"coding": [{"system": "http://www.ama-assn.org/go/cpt", "code": "%s"}]}}
            """;

    private static final String DECIDED_ITEM = """
            {"itemSequence": %d, "adjudication": [{"category": {"coding": [
               {"system": "http://terminology.hl7.org/CodeSystem/adjudication", "code": "submitted"}]},
              "extension": [{"url": "PAS/extension-reviewAction", "extension": [
               {"url": "PAS/extension-reviewActionCode", "valueCodeableConcept":
                {"coding": [{"system": "https://codesystem.x12.org/005010/306", "code": "%s"}]}}]}]}]}
            """;

    /** Creates the messages between the sample practice and the sample insurer. */
    public PasMessages(String patient, List<String> codes) {
        this(patient, codes, Provider.LAKESIDE.npi, Payer.PRAIRIE.insurer);
    }

    /**
     * Returns a request Bundle for one unit of each service.
     *
     * @param more further fields of the Claim, each followed by a comma
     */
    public String request(String identifier, boolean isUrgent, String patientJson, String more) {
        return withUrls(REQUEST.formatted(
                identifier,
                COMMON.formatted(patient, Instant.now(), insurer),
                more,
                npi,
                isUrgent ? "stat" : "normal",
                items(REQUESTED_ITEM, code -> code),
                patient,
                patientJson));
    }

    /**
     * Returns the fields of a decision's ClaimResponse.
     *
     * @param action returns the review action for a code, such as {@code A1}
     */
    public String decision(String request, Instant created, UnaryOperator<String> action) {
        return withUrls(
                """
                %s, "request": {"reference": "%s"}, "outcome": "complete", "item": [%s]
                """.formatted(COMMON.formatted(patient, created, insurer), request, items(DECIDED_ITEM, action)));
    }

    /** Returns the fields to append to a decision that issues a number, which is valid in the given period. */
    public static String issuing(String number, LocalDate firstDay, LocalDate lastDay) {
        return """
                , "preAuthRef": "%s", "preAuthPeriod": {"start": "%s", "end": "%s"}
                """.formatted(number, firstDay, lastDay);
    }

    private String items(String template, UnaryOperator<String> value) {
        return codes.stream()
                .map(code -> template.formatted(codes.indexOf(code) + 1, value.apply(code)))
                .collect(Collectors.joining(","));
    }

    private static String withUrls(String json) {
        return json.replace("PAS/", "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/");
    }
}

package health.countersign.lab.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A FHIR resource that a user writes.
 *
 * @param fields the JSON members besides {@code resourceType} and {@code id}
 */
record Resource(String type, String id, String fields) {

    static final String PATIENT_PAYMENT = "patient-payment";

    private static final String NPI = """
            {"identifier": {"system": "http://hl7.org/fhir/sid/us-npi", "value": "%s"}}""";

    private static final String CLAIM_HEADING = """
            "status": "active", "use": "claim", "patient": {"reference": "Patient/%s"}, "created": "%s",
            "type": {"coding": [{"system": "http://terminology.hl7.org/CodeSystem/claim-type",
                                 "code": "professional"}]}
            """;

    private static final String ITEM = """
            {"sequence": %d, "servicedDate": "%s", "encounter": [{"reference": "%s"}], "net": %s,
             "productOrService": {"coding": [{"system": "http://www.ama-assn.org/go/cpt", "code": "%s"}]}}
            """;

    /** Creates a resource with a new id. */
    Resource(String type, String fields) {
        this(type, UUID.randomUUID().toString(), fields);
    }

    /** Returns the next version of a resource that a service has returned. */
    static Resource of(ObjectNode stored) {
        String json =
                stored.deepCopy().remove(List.of("resourceType", "id", "meta")).toString();
        return new Resource(
                stored.path("resourceType").asText(), stored.path("id").asText(), json.substring(1, json.length() - 1));
    }

    /** Returns this active resource with the status {@code cancelled}. */
    Resource canceled() {
        return new Resource(type, id, fields.replaceFirst("\"status\": ?\"active\"", "\"status\": \"cancelled\""));
    }

    static Resource encounter(Visit visit, Person.Card card) {
        return new Resource("Encounter", """
                "status": "finished", "class": {"code": "AMB"}, "subject": {"reference": "Patient/%s"},
                "period": {"start": "%2$s", "end": "%2$s"}, "serviceProvider": %3$s
                """.formatted(
                        card.patient(), visit.day, NPI.formatted(visit.relationship.provider().npi)));
    }

    static Resource selfPayClaim(Claim claim) {
        String items = claim.services.stream()
                .map(service -> ITEM.formatted(
                        claim.services.indexOf(service) + 1,
                        claim.visit.day,
                        claim.encounter.reference(),
                        money(service.charge()),
                        service.code()))
                .collect(Collectors.joining(","));
        String provider = NPI.formatted(claim.provider().npi);
        return new Resource(
                "Claim", """
                %s, "identifier": [{"value": "%s"}], "provider": %s, "priority": {"coding": [{"code": "normal"}]},
                "insurance": [{"sequence": 1, "focal": true, "coverage": {"display": "Self-pay"}}],
                "item": [%s], "total": %s
                """.formatted(heading(claim), claim.visit.number, provider, items, money(claim.charge())));
    }

    /** Returns a response that pays the whole charge. It names the provider, so it needs no readable claim. */
    static Resource fullPayment(Claim claim, String payer) {
        return new Resource("ClaimResponse", """
                %s, "insurer": {"display": "%s"}, "request": {"reference": "Claim/%s"}, "outcome": "complete",
                "requestor": {"identifier": {"system": "https://countersign.health/organizations", "value": "%s"}},
                "payment": {"type": {"text": "complete"}, "amount": %s}
                """.formatted(
                        heading(claim), payer, claim.id, claim.provider().hospital, money(claim.charge())));
    }

    /**
     * Returns one of the office's own postings.
     *
     * @param type {@code patient-payment}, {@code write-off} or {@code patient-write-off}
     */
    static Resource posting(Claim claim, String type, long amount, String receipt, LocalDate day) {
        boolean isMoney = type.equals(PATIENT_PAYMENT);
        String detail = isMoney ? "\"amount\": %s" : """
                "extension": [{"url": "https://countersign.health/write-off-amount", "valueMoney": %s}]""";
        String total = money(isMoney ? amount : 0);
        return new Resource("PaymentReconciliation", """
                "status": "active", "created": "%1$s", "paymentDate": "%1$s", "paymentAmount": %2$s,
                "paymentIdentifier": {"value": "%3$s"}, "detail": [{"request": {"reference": "Claim/%4$s"}, %5$s,
                 "type": {"coding": [{"system": "https://countersign.health/posting-types", "code": "%6$s"}]}}]
                """.formatted(
                        day, total, receipt, claim.id, detail.formatted(money(amount)), type));
    }

    private static String heading(Claim claim) {
        return CLAIM_HEADING.formatted(claim.encounter.card().patient(), claim.visit.day);
    }

    private static String money(long cents) {
        return "{\"value\": %s, \"currency\": \"USD\"}".formatted(Cents.format(cents));
    }
}

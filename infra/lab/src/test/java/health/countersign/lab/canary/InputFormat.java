package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.text.StringSubstitutor;

/** The ways in which a clinical fact reaches a card. Each call sends the fact with new ids, for a new day. */
enum InputFormat {
    REST("Condition", InputFormat::rest),
    FHIR_RESOURCE("Condition", fact -> fact.patient().put(fact.condition())),
    /** A transaction with a prescription. Only its Medication has the marker. */
    MEDICATION("MedicationRequest", InputFormat::prescription),
    /** A transaction with a home visit. Only its Location has the marker. */
    HOME_LOCATION("Encounter", InputFormat::homeVisit),
    FHIR_DOCUMENT("Condition", InputFormat::document),
    INLINE_ATTACHMENT("DocumentReference", fact -> attachment(fact, 100)),
    /** Inline data that the service moves to an encrypted file. */
    LARGE_ATTACHMENT("DocumentReference", fact -> attachment(fact, 200_000)),
    BINARY("DocumentReference", InputFormat::binary),
    SUBMIT_COMMAND("Condition", InputFormat::submit),
    HL7V2_RESULT("Observation", InputFormat::hl7Result),
    HL7V2_DIAGNOSIS("Condition", InputFormat::hl7Diagnosis),
    CDA("Condition", InputFormat::cda);

    static final List<InputFormat> ALL = List.of(values());
    /** One format of each kind: a plain entry, a dependent resource, an attachment file and an original. */
    static final List<InputFormat> SAMPLE = List.of(REST, MEDICATION, LARGE_ATTACHMENT, HL7V2_RESULT);

    private static final String CODE_OID = "2.999.77.9";

    /** One statement of a fact, whose code and text are the marker. */
    private record Fact(CanaryPatient patient, String marker, boolean restricted, LocalDate day) {
        JsonObject main(JsonObject resource) {
            return restricted ? CanaryPatient.labeled(resource) : resource;
        }

        JsonObject code() {
            return json("{coding: [{system: ?, code: ?}], text: ?}", "urn:oid:" + CODE_OID, marker, marker);
        }

        JsonObject condition() {
            return main(patient.entry("Condition", "{code: ?, recordedDate: ?}", code(), day.toString()));
        }

        String compactDay() {
            return day.format(DateTimeFormatter.BASIC_ISO_DATE);
        }
    }

    private final String type;

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Consumer<Fact> sender;

    InputFormat(String type, Consumer<Fact> sender) {
        this.type = type;
        this.sender = sender;
    }

    /** Sends a fact without a label, and returns the entry that a user would label to protect it. */
    JsonObject share(CanaryPatient patient, Marker marker) {
        Set<String> earlier =
                patient.search(type).stream().map(CanaryPatient::path).collect(Collectors.toSet());
        send(patient, marker, false);
        return until(
                        () -> patient.search(type).stream()
                                .filter(entry -> !earlier.contains(CanaryPatient.path(entry)))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /**
     * Sends a fact.
     *
     * @param restricted whether the fact's main entry has a label, in the form that this format has for it
     */
    void send(CanaryPatient patient, Marker marker, boolean restricted) {
        sender.accept(new Fact(patient, marker.text(), restricted, patient.nextDay()));
    }

    private static void rest(Fact fact) {
        CanaryPatient patient = fact.patient();
        patient.awaitCommit(patient.author()
                .post(
                        "/v1/cards/%s/changes".formatted(patient.card()),
                        json("{entries: [{resource: ?}]}", fact.condition())));
    }

    private static void prescription(Fact fact) {
        JsonObject drug = CanaryPatient.resource("Medication", "{code: ?}", fact.code());
        JsonObject request = fact.patient()
                .entry("MedicationRequest", "{status: 'active', intent: 'order', medicationReference: ?}", urn(drug));
        fact.patient().author().post("/fhir", transaction(drug, fact.main(request)));
    }

    private static void homeVisit(Fact fact) {
        JsonObject home = CanaryPatient.resource(
                "Location",
                "{identifier: [{system: 'urn:example:places', value: ?}], address: {line: [?]}, physicalType: {coding:"
                        + " [{system: 'http://terminology.hl7.org/CodeSystem/location-physical-type', code: 'ho'}]}}",
                UUID.randomUUID().toString(),
                fact.marker());
        JsonObject visit = fact.patient()
                .visit(fact.day())
                .mergeIn(json("{class: {code: 'HH'}, location: [{location: ?}]}", urn(home)), true);
        fact.patient().author().post("/fhir", transaction(home, fact.main(visit)));
    }

    private static void document(Fact fact) {
        JsonObject subject = fact.patient().resource();
        JsonObject condition = fact.condition().put("subject", urn(subject));
        JsonObject composition = CanaryPatient.resource(
                "Composition",
                "{status: 'final', type: {text: 'Summary'}, subject: ?, date: ?, author: [{display: 'Ward'}],"
                        + " title: 'Summary', section: [{title: 'Problems', entry: [?],"
                        + " text: {status: 'generated', div: ?}}]}",
                urn(subject),
                fact.day().toString(),
                urn(condition),
                "<div xmlns=\"http://www.w3.org/1999/xhtml\">%s</div>".formatted(fact.marker()));
        List<JsonObject> entries = Stream.of(composition, subject, condition)
                .map(InputFormat::bundleEntry)
                .toList();
        JsonObject document = json(
                "{resourceType: 'Bundle', type: 'document', timestamp: ?, entry: ?}",
                fact.day() + "T10:00:00Z",
                entries);
        // While a change is pending, the original is not stored, and the client has to send the document again.
        String response = until(
                () -> fact.patient().author().require("POST", "/fhir", document),
                text -> !text.contains("202 Accepted") && !text.contains("still pending"));
        assertThat(response).doesNotContainPattern("\"status\":\"[45]").doesNotContain("original-not-stored");
    }

    private static void attachment(Fact fact, int padding) {
        String data = Base64.getEncoder().encodeToString((". ".repeat(padding / 2) + fact.marker()).getBytes(UTF_8));
        file(fact, JsonObject.of("contentType", "text/plain", "data", data));
    }

    private static void binary(Fact fact) {
        String location = fact.patient()
                .author()
                .send("POST", "/fhir/Binary", "Scan: " + fact.marker())
                .headers()
                .firstValue("location")
                .orElseThrow();
        file(fact, JsonObject.of("url", location.replaceAll(".*(Binary/\\w+).*", "$1")));
    }

    private static void file(Fact fact, JsonObject attachment) {
        fact.patient()
                .put(fact.main(fact.patient()
                        .entry("DocumentReference", "{status: 'current', content: [{attachment: ?}]}", attachment)));
    }

    private static void submit(Fact fact) {
        CanaryConsortium consortium = fact.patient().consortium();
        JsonObject subject = fact.patient().resource();
        Path file = consortium.scratchFile(".json");
        Uncheck.run(() -> Files.writeString(
                file,
                transaction(subject, fact.condition().put("subject", urn(subject)))
                        .encode()));
        CommandResult.runIn(consortium.files(), "submit", file.toString(), "--as", AUTHOR.value())
                .ok();
    }

    private static void hl7Result(Fact fact) {
        String order = UUID.randomUUID().toString();
        hl7(
                fact,
                "ORU^R01",
                "ORC|RE||" + order + (fact.restricted() ? "|".repeat(25) + "R" : ""),
                "OBR|1||%s|75622-1^Screen^LN|||%s080000%sF".formatted(order, fact.compactDay(), "|".repeat(18)),
                "OBX|1|ST|75622-1^Screen^LN||%s||||||F".formatted(fact.marker()));
    }

    private static void hl7Diagnosis(Fact fact) {
        hl7(
                fact,
                "ADT^A04",
                "PV1|1|O%sV%s%s%2$s080000".formatted("|".repeat(17), fact.compactDay(), "|".repeat(25)),
                "DG1|1||%1$s^%1$s^99LOCAL|||F%2$s"
                        .formatted(fact.marker(), fact.restricted() ? "|".repeat(12) + "Y" : ""));
    }

    private static void hl7(Fact fact, String event, String... segments) {
        CanaryPatient patient = fact.patient();
        String control = patient.word("control " + fact.day());
        String message = "MSH|^~\\&|EHR|A|||%s083000||%s|%s|P|2.5.1\rPID|1||%s^^^&%s&ISO^MR||%s^%s||%s|F\r%s\r"
                .formatted(
                        fact.compactDay(),
                        event,
                        control,
                        patient.word("record-number"),
                        CanaryPatient.RECORD_NUMBER_OID,
                        patient.word("family-name"),
                        patient.word("given-name"),
                        patient.birthDate().format(DateTimeFormatter.BASIC_ISO_DATE),
                        String.join("\r", segments));
        assertThat(patient.consortium().staffAtGateway(AUTHOR).require("POST", "/v1/messages?format=hl7v2", message))
                .contains("MSA|AA");
        patient.awaitMessage(AUTHOR, control);
    }

    private static void cda(Fact fact) {
        CanaryPatient patient = fact.patient();
        String template = Uncheck.get(() -> IOUtils.toString(InputFormat.class.getResource("problem.xml"), UTF_8));
        String document = StringSubstitutor.replace(
                template,
                Map.of(
                        "id", UUID.randomUUID().toString(),
                        "day", fact.compactDay(),
                        "confidentiality", fact.restricted() ? "R" : "N",
                        "recordNumber", patient.word("record-number"),
                        "family", patient.word("family-name"),
                        "given", patient.word("given-name"),
                        "birthDate", patient.birthDate().format(DateTimeFormatter.BASIC_ISO_DATE),
                        "marker", fact.marker()));
        ApiCaller gateway = patient.consortium().staffAtGateway(AUTHOR);
        String message = gateway.post("/v1/documents", document).getString("message");
        CanaryPatient.awaitDelivered(() -> gateway.get("/v1/messages/" + message));
    }

    private static JsonObject transaction(JsonObject... resources) {
        List<JsonObject> entries = Stream.of(resources)
                .map(resource -> bundleEntry(resource)
                        .put("request", JsonObject.of("method", "POST", "url", resource.getString("resourceType"))))
                .toList();
        return json("{resourceType: 'Bundle', type: 'transaction', entry: ?}", entries);
    }

    private static JsonObject bundleEntry(JsonObject resource) {
        return JsonObject.of("fullUrl", urn(resource).getString("reference"), "resource", resource);
    }

    private static JsonObject urn(JsonObject resource) {
        return JsonObject.of("reference", "urn:uuid:" + resource.getString("id"));
    }
}

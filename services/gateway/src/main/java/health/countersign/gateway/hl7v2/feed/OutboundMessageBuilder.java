package health.countersign.gateway.hl7v2.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.hl7v2.wire.SegmentBuilder;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the resource versions that a change created, and builds a message for each one that has an HL7 v2 equivalent.
 */
record OutboundMessageBuilder(FhirServer fhir, FeedSettings settings) {
    private static final String TYPE = "resourceType";
    private static final String REPORT = "DiagnosticReport";
    private static final List<String> SENT_TYPES =
            List.of("Patient", "Encounter", REPORT, "Observation", "DocumentReference");
    private static final Map<String, String> EVENTS = Map.of(
            "planned",
            "A04",
            "arrived",
            "A01",
            "in-progress",
            "A01",
            "finished",
            "A03",
            "cancelled",
            "A11",
            "entered-in-error",
            "A11");

    /** The attributes of a committed change that are copied into the HL7 v2 messages about it. */
    private record Change(String id, String author, String time) {}

    /**
     * Builds the HL7 v2 messages for a change: Patients first, then Encounters, then the other resources. An
     * Observation that belongs to a DiagnosticReport in the same change is sent with that report.
     */
    Future<List<Buffer>> of(JsonNode provenance, String author) {
        Change change = new Change(
                provenance.path("id").asText(),
                author,
                provenance.path("recorded").asText());
        List<String> targets = SENT_TYPES.stream()
                .flatMap(type -> provenance.path("target").findValuesAsText("reference").stream()
                        .filter(path -> path.startsWith(type + "/")))
                .toList();
        return all(targets).compose(versions -> {
            Set<String> reported = versions.stream()
                    .flatMap(version -> resultPaths(version).stream())
                    .collect(Collectors.toSet());
            List<ObjectNode> standalone = versions.stream()
                    .filter(version -> !reported.contains(path(version)))
                    .toList();
            return SequentialFutures.map(standalone, version -> message(change, version))
                    .map(OutboundMessageBuilder::present);
        });
    }

    /**
     * Builds the HL7 v2 message for one resource. Returns empty if the patient cannot be identified, for example
     * because the Patient resource contains nothing but links to other Patients.
     */
    private Future<Optional<Buffer>> message(Change change, ObjectNode resource) {
        Future<List<ObjectNode>> patients = resource.path(TYPE).asText().equals("Patient")
                ? Future.succeededFuture(List.of(resource))
                : findPatient(resource);
        return patients.compose(found -> all(resultPaths(resource))
                .map(results -> found.stream()
                        .filter(patient -> patient.has("identifier") || patient.has("name"))
                        .findFirst()
                        .map(patient ->
                                Buffer.buffer(render(change, resource, SegmentMapper.patient(patient), results)))));
    }

    private Future<List<ObjectNode>> findPatient(ObjectNode resource) {
        String subject = resource.at("/subject/reference").asText();
        if (subject.startsWith("Patient/")) {
            return all(List.of(subject));
        }
        JsonNode identifier = resource.at("/subject/identifier");
        return identifier.has("system") && identifier.has("value")
                ? fhir.search(
                        "Patient",
                        Map.of(
                                "identifier",
                                FhirServer.token(
                                        identifier.get("system").asText(),
                                        identifier.get("value").asText())))
                : Future.succeededFuture(List.of());
    }

    private String render(Change change, ObjectNode resource, String pid, List<ObjectNode> results) {
        String evn = new SegmentBuilder("EVN")
                .set(2, SegmentMapper.time(change.time()))
                .toString();
        String noVisit = new SegmentBuilder("PV1").set(2, "N").toString();
        // An MDM message has no PD1 segment in HL7 v2.5.1. It carries the label in TXA-18.
        String patient = pid + SegmentMapper.protection(Stream.concat(Stream.of(resource), results.stream()));
        return switch (resource.path(TYPE).asText()) {
            case "Patient" -> header(change, resource, "ADT", "A31", "ADT_A05") + evn + patient + noVisit;
            case "Encounter" -> {
                String event = EVENTS.getOrDefault(resource.path("status").asText(), "A08");
                String structure = Map.of("A03", "ADT_A03", "A11", "ADT_A09").getOrDefault(event, "ADT_A01");
                yield header(change, resource, "ADT", event, structure) + evn + patient + SegmentMapper.visit(resource);
            }
            case REPORT ->
                header(change, resource, "ORU", "R01", "ORU_R01") + patient + SegmentMapper.report(resource, results);
            case "Observation" ->
                header(change, resource, "ORU", "R01", "ORU_R01")
                        + patient
                        + SegmentMapper.report(resource, List.of(resource));
            default ->
                header(change, resource, "MDM", "T02", "MDM_T02")
                        + evn
                        + pid
                        + noVisit
                        + SegmentMapper.document(resource);
        };
    }

    private SegmentBuilder header(Change change, ObjectNode resource, String... type) {
        String id = UUID.nameUUIDFromBytes((change.id() + path(resource)).getBytes(UTF_8))
                .toString()
                .replace("-", "");
        return new SegmentBuilder("MSH")
                .set(3, "COUNTERSIGN")
                .set(4, change.author())
                .set(5, settings.application().orElse(""))
                .set(6, settings.facility().orElse(""))
                .set(7, SegmentMapper.time(change.time()))
                .set(9, type)
                .set(10, id.substring(0, 20))
                .set(11, "P")
                .set(12, "2.5.1")
                .set(18, "UNICODE UTF-8");
    }

    private static List<String> resultPaths(JsonNode resource) {
        return resource.path("result").findValuesAsText("reference").stream()
                .filter(path -> path.startsWith("Observation/"))
                .toList();
    }

    /** Reads the resources sequentially, omitting those that are not found. */
    private Future<List<ObjectNode>> all(List<String> paths) {
        List<String> local = paths.stream()
                .filter(path -> path.matches("\\w+/[\\w.-]+(/_history/\\w+)?"))
                .toList();
        return SequentialFutures.map(local, fhir::read).map(OutboundMessageBuilder::present);
    }

    private static <T> List<T> present(List<Optional<T>> all) {
        return all.stream().flatMap(Optional::stream).toList();
    }

    private static String path(JsonNode resource) {
        return resource.path(TYPE).asText() + "/" + resource.path("id").asText();
    }
}

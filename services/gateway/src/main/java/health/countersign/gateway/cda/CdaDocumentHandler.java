package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Participant;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.ParseResult;
import health.countersign.gateway.journal.DeliveryMode;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.write.PatientResourceUpdates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses and acknowledges CDA documents, and delivers them to the FHIR server. */
public record CdaDocumentHandler(Vertx vertx, CdaSettings settings, Participant organization)
        implements MessageFormatHandler {
    /** The name of the format in the journal and in the API. */
    public static final String NAME = "cda";

    private static final String TYPE = "CDA";
    private static final int MAX_NUMBER_LENGTH = 200;
    private static final Logger LOG = LoggerFactory.getLogger(CdaDocumentHandler.class);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String mediaType() {
        return "application/xml";
    }

    @Override
    public String acknowledgmentMediaType() {
        return "application/json";
    }

    /** A document takes many times its size in memory while it is delivered. */
    @Override
    public int maxConcurrency() {
        return 4;
    }

    @Override
    public boolean supportsDeliveryModes() {
        return true;
    }

    @Override
    public ParseResult read(Buffer sent) {
        try {
            return accept(sent, translate(sent));
        } catch (InvalidDocumentException invalid) {
            return reject(sent, invalid.getMessage());
        } catch (RuntimeException fault) {
            LOG.atError()
                    .addKeyValue("failure", fault.getClass().getName())
                    .addKeyValue("at", Stream.of(fault.getStackTrace()).limit(5).toList())
                    .log("failed to parse a CDA document");
            return reject(sent, "An internal gateway error occurred. The document was stored for investigation.");
        }
    }

    /** Returns the journal's description of a translated document. */
    static ParsedIncomingMessage describe(Buffer sent, CdaTranslation translation) {
        Set<String> patients = new PatientResourceUpdates(
                        translation.patient(), PatientResourceUpdates.Role.MENTIONS, List.of())
                .lookupIdentifiers().stream()
                        .map(id -> id.path("system").asText() + "|"
                                + id.path("value").asText())
                        .collect(Collectors.toSet());
        List<String> numbers = Stream.of(translation
                        .document()
                        .create()
                        .at("/masterIdentifier/value")
                        .asText())
                .map(id -> id.replaceFirst("^urn:(oid|uuid):", ""))
                .filter(id -> !id.isEmpty() && id.length() <= MAX_NUMBER_LENGTH)
                .toList();
        return new ParsedIncomingMessage(sent, TYPE, numbers, patients, Optional.empty(), translation.allWarnings());
    }

    private static ParseResult accept(Buffer sent, CdaTranslation translation) {
        ObjectNode report = FhirServer.JSON.createObjectNode();
        report.set("mapped", FhirServer.JSON.valueToTree(translation.mapped()));
        ArrayNode leftOut = report.putArray("leftOut");
        translation
                .leftOut()
                .forEach(entry -> leftOut.add(
                        object("kind", entry.kind(), "location", entry.location(), "reason", entry.reason())));
        List<String> attention =
                translation.attention().stream().map(MessageWarning::text).toList();
        Stream.concat(attention.stream(), translation.warnings().stream()).forEach(report.putArray("warnings")::add);
        attention.forEach(report.putArray("attention")::add);
        return acknowledged(describe(sent, translation), report);
    }

    private static ParseResult reject(Buffer sent, String reason) {
        return acknowledged(
                new ParsedIncomingMessage(sent, TYPE, List.of(), Set.of(), Optional.of(UndeliveredReason.of(reason))),
                object("reason", reason));
    }

    private static ParseResult acknowledged(ParsedIncomingMessage message, ObjectNode report) {
        return new ParseResult(
                List.of(message),
                stored -> Buffer.buffer(object(
                                "message",
                                stored.get(0).id(),
                                "state",
                                stored.get(0).state().wire())
                        .setAll(report)
                        .toString()));
    }

    @Override
    public Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir) {
        return vertx.executeBlocking(() -> translate(content), false)
                .compose(translation -> message.details()
                        .flatMap(SensitiveMessageDetails::assignedPatient)
                        .map(patient -> deliverTo(patient, message, translation, fhir))
                        .orElseGet(() -> write(message, translation, fhir)))
                .recover(failure -> failure instanceof InvalidDocumentException invalid
                        ? Future.succeededFuture(DeliveryResult.refused(invalid.getMessage()))
                        : Future.failedFuture(failure));
    }

    private Future<DeliveryResult> deliverTo(
            String patient, JournalEntry message, CdaTranslation translation, FhirServer fhir) {
        return new AssignedPatientFinder(fhir, organization.value())
                .find(patient)
                .compose(found -> found.map(assigned -> write(message, translation.withPatient(assigned), fhir))
                        .orElseGet(() -> Future.succeededFuture(
                                DocumentWriter.unidentified(UndeliveredReason.PATIENT_UNIDENTIFIED
                                        + ": The patient to whom the document was assigned can no longer be found."))));
    }

    private Future<DeliveryResult> write(JournalEntry message, CdaTranslation translation, FhirServer fhir) {
        if (translation.lacksZone()) {
            return Future.succeededFuture(DeliveryResult.waiting(UndeliveredReason.timeZoneMissing("cda.time-zone")));
        }
        return switch (DeliveryMode.of(message)) {
            case NORMAL -> writer(fhir, translation).run();
            case NEW_REGISTRATION ->
                writer(fhir.forNewRegistration(), translation).run();
            case DUPLICATE -> writer(fhir, translation).checkDuplicate();
        };
    }

    private DocumentWriter writer(FhirServer fhir, CdaTranslation translation) {
        return new DocumentWriter(vertx, fhir, translation);
    }

    CdaTranslation translate(Buffer content) {
        return CdaTranslation.of(content.getBytes(), settings.timeZone().map(ZoneId::of), organization.value());
    }
}

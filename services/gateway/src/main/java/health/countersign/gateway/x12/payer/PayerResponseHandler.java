package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.CheckClient;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.ParseResult;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.x12.DeliveryStatus;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.FileResponses;
import health.countersign.gateway.x12.JournalSubmitter;
import health.countersign.gateway.x12.WatchedFolder;
import health.countersign.gateway.x12.X12ClaimHandler;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses a payer's 835 and 277CA files, and records their claims as FHIR ClaimResponses. Each claim is stored as a
 * separate message, and so is each whole check.
 */
public final class PayerResponseHandler implements MessageFormatHandler {

    public static final String NAME = "x12-payer";

    private final Vertx vertx;
    private final X12Settings settings;
    private final Journal journal;
    private final InstantSource clock;
    private final JournalSubmitter submitter;
    private final CheckDelivery checkDelivery;
    private final ResponseRecorder recorder;

    public PayerResponseHandler(
            Vertx vertx,
            OrganizationId self,
            X12Settings settings,
            Journal journal,
            InstantSource clock,
            MemberServiceConnection service) {
        this.vertx = vertx;
        this.settings = settings;
        this.journal = journal;
        this.clock = clock;
        this.submitter = new JournalSubmitter(vertx, journal, clock);
        CheckClient checks = new CheckClient(service);
        this.checkDelivery = new CheckDelivery(vertx, settings, journal, checks);
        this.recorder = new ResponseRecorder(self, journal, service);
    }

    /** The result of submitting a file. */
    record Report(
            List<String> problems, List<DeliveryStatus> claims, List<DeliveryStatus> checks, String acknowledgment) {
        ObjectNode json() {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            problems.forEach(json.putArray("problems")::add);
            json.putArray("claims")
                    .addAll(claims.stream().map(DeliveryStatus::json).toList());
            json.putArray("checks")
                    .addAll(checks.stream().map(DeliveryStatus::json).toList());
            json.putObject("answers")
                    .put("999", acknowledgment)
                    .removeIf(text -> text.asText().isEmpty());
            return json;
        }
    }

    /** Returns whether a payer's gateway takes files with this type of transaction set (ST01). */
    public static boolean takes(String setType) {
        return PayerFile.KINDS.stream().map(Kind::set).anyMatch(setType::equals);
    }

    /** Stores a file like {@link JournalSubmitter#submit}. Fails with an {@link X12Exception} if it is not X12. */
    Future<Report> submit(Buffer sent, Duration wait, Optional<String> sender) {
        return vertx.executeBlocking(() -> PayerFile.read(sent, settings), false)
                .compose(file -> submitter
                        .submit(NAME, file.allMessages(), wait, sender)
                        .map(stored -> new Report(
                                file.checked().problems(),
                                file.statuses(stored),
                                file.checkStatuses(stored),
                                acknowledgment(file, stored))));
    }

    /** Submits a file from the watched folder. Fails with an {@link X12Exception} if the file is not X12. */
    public Future<FileResponses> submitFromFolder(Buffer sent) {
        return submit(sent, WatchedFolder.DELIVERY_WAIT, Optional.empty())
                .map(report -> FileResponses.of(
                        Map.of("999", report.acknowledgment),
                        Stream.of(
                                        report.problems.stream(),
                                        report.claims.stream().map(DeliveryStatus::line),
                                        report.checks.stream().map(check -> "Check " + check.line()))
                                .flatMap(lines -> lines)));
    }

    private String acknowledgment(PayerFile file, List<JournalEntry> stored) {
        return file.acknowledgment(stored, settings.outputZone(), clock.instant());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean importsClinicalData() {
        return false;
    }

    @Override
    public String mediaType() {
        return X12ClaimHandler.MEDIA_TYPE;
    }

    @Override
    public ParseResult read(Buffer sent) {
        try {
            PayerFile file = PayerFile.read(sent, settings);
            return new ParseResult(file.allMessages(), stored -> Buffer.buffer(acknowledgment(file, stored)));
        } catch (X12Exception unreadable) {
            return new ParseResult(
                    sent.length() == 0 ? List.of() : List.of(PayerFile.rejectedAsWhole(sent, unreadable.getMessage())),
                    stored -> Buffer.buffer(unreadable.getMessage()));
        }
    }

    /** An 835 yields messages for its claims and for its check, but a stored message is only one of the two. */
    @Override
    public List<ParsedIncomingMessage> reread(JournalEntry message, Buffer content) {
        List<ParsedIncomingMessage> all = read(content).messages();
        List<ParsedIncomingMessage> ofSameKind = all.stream()
                .filter(each -> each.type().equals(RemittedCheck.TYPE) == RemittedCheck.isCheck(message))
                .toList();
        return ofSameKind.isEmpty() ? all : ofSameKind;
    }

    @Override
    public boolean outlivesPatients(JournalEntry message) {
        return RemittedCheck.isCheck(message);
    }

    /** A message's {@code patients} holds the claim by which payments are ordered, which is no patient identifier. */
    @Override
    public List<String> patientIdentifiers(List<String> numbers, Collection<String> patients) {
        return List.of();
    }

    @Override
    public Future<List<String>> matchPatients(Buffer content, FhirServer fhir) {
        return vertx.executeBlocking(() -> PayerFile.parse(content).items(), false)
                .compose(sources -> new RecordedResponseFinder(fhir)
                        .find(sources)
                        .compose(recorded -> SequentialFutures.map(
                                sources,
                                source -> patients(source, Optional.ofNullable(recorded.get(source.id())), fhir))))
                .map(patients ->
                        patients.stream().flatMap(List::stream).distinct().toList());
    }

    private Future<List<String>> patients(PayerResponse source, Optional<JsonNode> recorded, FhirServer fhir) {
        return recorded.map(response -> Future.succeededFuture(
                        List.of(response.at("/patient/reference").asText().replace("Patient/", ""))))
                .orElseGet(() -> recorder.findClaims(source, fhir)
                        .map(claims -> claims.stream()
                                .map(claim -> claim.patient().path("id").asText())
                                .toList()));
    }

    static PayerResponse single(Buffer content) {
        return PayerFile.parse(content).items().get(0);
    }

    @Override
    public Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir) {
        if (RemittedCheck.isCheck(message)) {
            return checkDelivery.deliver(message, content, fhir);
        }
        PayerResponse source = single(content);
        return journal.content(message, true)
                .map(original ->
                        original.flatMap(bytes -> uncorrected(bytes, source)).orElse(source))
                .compose(original -> new RecordedResponseFinder(fhir)
                        .find(List.of(original, source))
                        .compose(recorded -> recorded.values().stream()
                                .findFirst()
                                .map(response -> Future.succeededFuture(delivered(response)))
                                .orElseGet(() -> record(message, source, original, fhir))))
                .recover(failure -> failure instanceof X12Exception unresolved
                        ? Future.succeededFuture(
                                DeliveryResult.held(UndeliveredReason.of(unresolved.code(), unresolved.getMessage())))
                        : Future.failedFuture(failure));
    }

    private Future<DeliveryResult> record(
            JournalEntry message, PayerResponse source, PayerResponse original, FhirServer fhir) {
        return checkDelivery
                .responseId(original)
                .compose(id -> patientsPart(source).compose(part -> recorder.record(message, part, id, fhir)));
    }

    /** Returns a claim as it was before staff corrected it. The line of its check has the id of that version. */
    private static Optional<PayerResponse> uncorrected(Buffer original, PayerResponse corrected) {
        return ElementParser.ifValid(() -> PayerFile.parse(original).items())
                .filter(items -> items.size() == 1)
                .map(items -> items.get(0))
                .filter(item -> item instanceof RemittedClaim before
                        && corrected instanceof RemittedClaim after
                        && RemittedCheck.key(before.heading()).equals(RemittedCheck.key(after.heading())));
    }

    private static DeliveryResult delivered(JsonNode response) {
        return DeliveryResult.delivered(List.of("ClaimResponse/%s/_history/%s"
                .formatted(
                        response.path("id").asText(),
                        response.at("/meta/versionId").asText())));
    }

    private Future<PayerResponse> patientsPart(PayerResponse source) {
        return source instanceof RemittedClaim claim
                ? checkDelivery.isStoredWhole(claim).map(whole -> whole ? claim.withoutCheckAmounts() : source)
                : Future.succeededFuture(source);
    }
}

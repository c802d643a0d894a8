package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import health.countersign.domain.Participant;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.ParseResult;
import health.countersign.gateway.hl7v2.map.Hl7ToFhirTranslation;
import health.countersign.gateway.hl7v2.map.SenderDefaults;
import health.countersign.gateway.hl7v2.wire.Acknowledgment;
import health.countersign.gateway.hl7v2.wire.Hl7Batch;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.SenderNotice;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.write.MessageSource;
import health.countersign.gateway.write.OriginalMessage;
import health.countersign.gateway.write.PatientDataWriter;
import health.countersign.gateway.write.PatientResourceUpdates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses and acknowledges the HL7 v2 messages of one endpoint, and delivers them to the FHIR server. */
public final class Hl7MessageHandler implements MessageFormatHandler {
    private static final int MAX_BATCH_SIZE = 10_000;
    private static final int ID_DIGITS = 20;
    private static final int MAX_NAME_LENGTH = 200;

    /** Matches a message up to the end of MSH-7. Group 1 is the text before that field, and group 2 the separator. */
    private static final Pattern MESSAGE_TIME =
            Pattern.compile("\\A([^M]*+MSH(.)(?:(?:(?!\\2).)*+\\2){5})(?:(?!\\2).)*+");

    private static final Logger LOG = LoggerFactory.getLogger(Hl7MessageHandler.class);

    private final Vertx vertx;
    private final String name;
    private final Charset charset;
    private final SenderDefaults defaults;
    private final InstantSource clock;
    private final ApplicationAcknowledger applicationAcks;

    /** A parsed HL7 v2 message in the form in which the gateway stores it, together with the ACK for its sender. */
    private record ParsedMessage(ParsedIncomingMessage incoming, Acknowledgment acknowledge) {
        /** Adds a warning about the whole batch. It comes first, so that a size limit omits it last. */
        ParsedMessage withBatchWarning(Hl7Error warning) {
            MessageWarning attention = MessageWarning.attention(
                    "The batch that ends with this message may be incomplete. " + warning.describe());
            return new ParsedMessage(
                    new ParsedIncomingMessage(
                            incoming.content(),
                            incoming.type(),
                            incoming.numbers(),
                            incoming.patients(),
                            incoming.rejection(),
                            Stream.concat(Stream.of(attention), incoming.warnings().stream())
                                    .toList(),
                            incoming.identity()),
                    new Acknowledgment(
                            acknowledge.message(),
                            acknowledge.error(),
                            Stream.concat(Stream.of(warning), acknowledge.warnings().stream())
                                    .toList()));
        }
    }

    /**
     * Creates the handler for the HL7 v2 messages of one MLLP endpoint.
     *
     * @param name the name of the endpoint
     */
    public Hl7MessageHandler(
            Vertx vertx, String name, EndpointSettings settings, Participant organization, InstantSource clock) {
        this.vertx = vertx;
        this.name = name;
        this.charset = Charset.forName(settings.charset());
        this.defaults = new SenderDefaults(
                settings.timeZone().map(ZoneId::of),
                settings.systems(),
                organization.value(),
                settings.role() == EndpointSettings.Role.BILLING,
                settings.updates() == EndpointSettings.Updates.REPLACE,
                settings.takeTests());
        this.clock = clock;
        this.applicationAcks = new ApplicationAcknowledger(name, settings, clock);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String mediaType() {
        return "x-application/hl7-v2+er7";
    }

    @Override
    public ParseResult read(Buffer sent) {
        Hl7Batch batch = Hl7Batch.of(sent);
        if (batch.messages().size() > MAX_BATCH_SIZE) {
            return new ParseResult(
                    List.of(),
                    stored -> rejectUnstored(
                            sent,
                            Hl7Error.Code.INTERNAL,
                            "The batch exceeds the limit of " + MAX_BATCH_SIZE + " messages."));
        }
        List<ParsedMessage> all =
                new ArrayList<>(batch.messages().stream().map(this::parse).toList());
        int last = all.size() - 1;
        if (last >= 0) {
            batch.incomplete().ifPresent(warning -> all.set(last, all.get(last).withBatchWarning(warning)));
        }
        return new ParseResult(all.stream().map(ParsedMessage::incoming).toList(), stored -> {
            List<Buffer> acks = IntStream.range(0, all.size())
                    .mapToObj(i -> acknowledge(all.get(i).acknowledge(), stored.get(i), all.size()))
                    .toList();
            return batch.wrapped()
                    ? Acknowledgment.batch(
                            acks,
                            stored.isEmpty() ? clock.instant() : stored.get(0).received(),
                            batch.incomplete())
                    : acks.get(0);
        });
    }

    private static Buffer acknowledge(Acknowledgment ack, JournalEntry stored, int batchSize) {
        return ack.bytes(stored.id().substring(0, ID_DIGITS), stored.received(), batchSize);
    }

    /**
     * Builds a rejection for an MLLP frame that the gateway did not store. If the frame holds a
     * batch, the ACK refers to the first message.
     */
    Buffer rejectUnstored(Buffer sent, Hl7Error.Code code, String reason) {
        return new Acknowledgment(readHeader(sent), Optional.of(new Hl7Error(code, "", reason)), List.of())
                .bytes(randomControlId(), clock.instant(), 1);
    }

    @Override
    public Optional<SenderNotice> notice(
            JournalEntry message, Buffer content, MessageState state, UndeliveredReason reason) {
        return applicationAcks.acknowledge(message, readHeader(content), state, reason);
    }

    /** Parses only the first MSH segment, so the time does not depend on the size of the message. */
    private Hl7Message readHeader(Buffer sent) {
        Buffer beginning = sent.getBuffer(0, Math.min(sent.length(), 8_192));
        String header = beginning
                .toString(ISO_8859_1)
                .lines()
                .filter(line -> line.contains("MSH"))
                .findFirst()
                .orElse("");
        return Hl7Message.read(header.getBytes(ISO_8859_1), charset);
    }

    static String randomControlId() {
        return UUID.randomUUID().toString().replace("-", "").substring(0, ID_DIGITS);
    }

    private ParsedMessage parse(Buffer content) {
        Hl7Message message = Hl7Message.read(content.getBytes(), charset);
        try {
            Hl7ToFhirTranslation translation = Hl7ToFhirTranslation.of(message, defaults);
            Set<String> patients = translation.subjects().stream()
                    .flatMap(update -> Stream.concat(Stream.of(update), update.former().stream()))
                    .flatMap(update -> update.lookupIdentifiers().stream())
                    .map(identifier -> identifier.path("system").asText() + "|"
                            + identifier.path("value").asText())
                    .collect(Collectors.toSet());
            return toParsedMessage(
                    content,
                    new Acknowledgment(message, Optional.empty(), ackWarnings(translation)),
                    patients,
                    translation.statusWarnings());
        } catch (InvalidMessageException invalid) {
            return toParsedMessage(
                    content, new Acknowledgment(message, Optional.of(invalid.error()), List.of()), Set.of(), List.of());
        } catch (RuntimeException fault) {
            // Log the internal error, but still acknowledge the message and store it for investigation.
            LOG.atError()
                    .addKeyValue("failure", fault.getClass().getName())
                    .addKeyValue("at", Stream.of(fault.getStackTrace()).limit(5).toList())
                    .log("failed to parse an HL7 v2 message");
            Hl7Error error = new Hl7Error(
                    Hl7Error.Code.INTERNAL,
                    "",
                    "An internal gateway error occurred. The message was stored for investigation.");
            return toParsedMessage(
                    content, new Acknowledgment(message, Optional.of(error), List.of()), Set.of(), List.of());
        }
    }

    private List<Hl7Error> ackWarnings(Hl7ToFhirTranslation translation) {
        Stream<Hl7Error> hold = translation.lacksZone()
                ? Stream.of(new Hl7Error(
                        Hl7Error.Code.INTERNAL, "MSH^1^7", zoneMissing().text()))
                : Stream.empty();
        return Stream.concat(hold, translation.warnings().stream()).toList();
    }

    private UndeliveredReason zoneMissing() {
        return UndeliveredReason.timeZoneMissing("mllp." + name + ".time-zone");
    }

    private static ParsedMessage toParsedMessage(
            Buffer content, Acknowledgment ack, Set<String> patients, List<MessageWarning> warnings) {
        Hl7Message message = ack.message();
        String type = (message.code() + "^" + message.event()).replaceAll("\\^$", "");
        List<String> numbers = Stream.of(message.controlId())
                .filter(id -> !id.isEmpty() && id.length() <= MAX_NAME_LENGTH)
                .toList();
        return new ParsedMessage(
                new ParsedIncomingMessage(
                        content,
                        type.matches("\\w{3}(\\^\\w{3})?") ? type : "",
                        numbers,
                        patients,
                        ack.error().map(Hl7Error::describe).map(UndeliveredReason::of),
                        warnings,
                        Optional.of(withoutMessageTime(content))),
                ack);
    }

    /** Returns the bytes that a resend repeats. Interface engines put a new time (MSH-7) into a resent message. */
    public static Buffer withoutMessageTime(Buffer content) {
        String text = content.toString(ISO_8859_1);
        return Buffer.buffer(MESSAGE_TIME.matcher(text).replaceFirst("$1").getBytes(ISO_8859_1));
    }

    @Override
    public Future<DeliveryResult> deliver(JournalEntry message, Buffer content, FhirServer fhir) {
        return vertx.executeBlocking(() -> planDelivery(content, fhir.withClinicalWarnings()), false)
                .compose(steps -> {
                    Future<DeliveryResult> done = Future.succeededFuture(DeliveryResult.delivered(List.of()));
                    for (Supplier<Future<DeliveryResult>> step : steps) {
                        done = done.compose(outcome -> outcome.then(step));
                    }
                    return done;
                })
                .recover(failure -> failure instanceof InvalidMessageException invalid
                        ? Future.succeededFuture(refusal(invalid.error()))
                        : Future.failedFuture(failure));
    }

    /** A test message that was queued under other settings must not block the patient's real messages. */
    private static DeliveryResult refusal(Hl7Error error) {
        DeliveryResult refused = DeliveryResult.refused(error.describe());
        return error.code() == Hl7Error.Code.PROCESSING_ID ? refused.nonBlocking() : refused;
    }

    /** Translates a message, and returns one step for each of its patients. The steps must run on the event loop. */
    private List<Supplier<Future<DeliveryResult>>> planDelivery(Buffer content, FhirServer fhir) {
        Hl7Message message = Hl7Message.read(content.getBytes(), charset);
        Hl7ToFhirTranslation translation = Hl7ToFhirTranslation.of(message, defaults);
        if (translation.lacksZone()) {
            return List.of(() -> Future.succeededFuture(DeliveryResult.waiting(zoneMissing())));
        }
        FhirServer server = translation.newRegistration() ? fhir.forNewRegistration() : fhir;
        List<PatientResourceUpdates> subjects = translation.subjects();
        // A billing office cannot write the medical section, and any other section would show the message to insurers.
        List<OriginalMessage> originals =
                defaults.bills() ? List.of() : OriginalMessageSplitter.split(content, message, mediaType());
        List<Supplier<Future<DeliveryResult>>> steps = new ArrayList<>();
        for (PatientResourceUpdates update : subjects) {
            Optional<OriginalMessage> original =
                    originals.size() == subjects.size() ? Optional.of(originals.get(steps.size())) : Optional.empty();
            steps.add(() -> deliverForPatient(update, translation.source(), original, server));
        }
        return List.copyOf(steps);
    }

    private static Future<DeliveryResult> deliverForPatient(
            PatientResourceUpdates update, MessageSource source, Optional<OriginalMessage> original, FhirServer fhir) {
        return update.former()
                .map(former -> new PatientMergeWriter(fhir, update, former, source).run())
                .orElseGet(() -> new PatientDataWriter(fhir, update, source, original, true).run());
    }
}

package health.countersign.gateway.x12.payer;

import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.x12.DeliveryStatus;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.gateway.x12.syntax.CheckedFile;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Transaction;
import health.countersign.gateway.x12.syntax.X12Exception;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A parsed file from a payer, with 835, 277CA or 999 transaction sets.
 *
 * @param messages the messages for the gateway to store, one for each response, in order. If the file has problems,
 *     the list ends with an extra message for the file as a whole.
 * @param checks the further messages to store, one for each whole check
 */
record PayerFile(
        CheckedFile<PayerResponse> checked, List<ParsedIncomingMessage> messages, List<ParsedIncomingMessage> checks) {
    static final List<Kind> KINDS = List.of(Kind.REMITTANCE, Kind.STATUS, Kind.ACKNOWLEDGMENT);

    private static final int MAX_CLAIMS = 10_000;
    private static final int MAX_BYTES = 50_000_000;

    /** Parses a file. Throws an {@link X12Exception} if it is not X12, or exceeds a limit. */
    static PayerFile read(Buffer sent, X12Settings settings) {
        CheckedFile<PayerResponse> checked = parse(sent);
        List<ParsedIncomingMessage> messages = new ArrayList<>();
        long bytes = 0;
        for (PayerResponse response : checked.items()) {
            ParsedIncomingMessage message = message(response, settings);
            messages.add(message);
            bytes += message.content().length();
            if (messages.size() > MAX_CLAIMS || bytes > MAX_BYTES) {
                throw X12Exception.unreadable(
                        "The file exceeds the limit of %d claims, or of 50 MB once it is divided. Split the file."
                                .formatted(MAX_CLAIMS));
            }
        }
        if (!checked.problems().isEmpty()) {
            messages.add(rejectedAsWhole(sent, String.join(" ", checked.problems())));
        }
        List<ParsedIncomingMessage> checks = RemittedCheck.in(checked).stream()
                .map(check -> check.message(testRejection(check.transaction(), settings)))
                .toList();
        return new PayerFile(checked, messages, checks);
    }

    /** Returns all messages to store. The methods that take journal entries expect them in this order. */
    List<ParsedIncomingMessage> allMessages() {
        return Stream.concat(messages.stream(), checks.stream()).toList();
    }

    static CheckedFile<PayerResponse> parse(Buffer sent) {
        return CheckedFile.read(sent.getBytes(), KINDS, PayerFile::split);
    }

    static ParsedIncomingMessage rejectedAsWhole(Buffer sent, String problem) {
        return new ParsedIncomingMessage(
                sent, "X12", List.of(), Set.of(), Optional.of(UndeliveredReason.of("x12-unreadable", problem)));
    }

    private static List<PayerResponse> split(Transaction transaction) {
        if (!transaction.is(Kind.ACKNOWLEDGMENT)) {
            return transaction.is(Kind.REMITTANCE)
                    ? RemittedClaim.split(transaction)
                    : AcknowledgedClaim.split(transaction);
        }
        if (!transaction.body().first("AK9").get(1).matches("[AE]")) {
            throw X12Exception.invalid(
                    ("The 999 rejects the 837 with the control number %s, but names no claim. To tell the provider,"
                                    + " reject the claim in a 277CA.")
                            .formatted(transaction.body().first("AK1").get(2)));
        }
        return List.of();
    }

    /** Payments with the same claim number are delivered in order, so that a reversal follows its payment. */
    private static ParsedIncomingMessage message(PayerResponse response, X12Settings settings) {
        Transaction transaction = response.transaction();
        boolean isPayment = response instanceof RemittedClaim;
        return new ParsedIncomingMessage(
                Buffer.buffer(transaction.withBody(response.body())),
                isPayment ? "835" : "277CA",
                Stream.concat(
                                response.searchKeys(),
                                Stream.of(transaction.interchange().number()))
                        .filter(key -> !key.isEmpty())
                        .distinct()
                        .toList(),
                isPayment
                        ? Set.of("claim|" + response.number() + "|"
                                + response.patientName().get(3))
                        : Set.of(),
                rejection(response, settings));
    }

    private static Optional<UndeliveredReason> rejection(PayerResponse response, X12Settings settings) {
        try {
            response.validate();
        } catch (X12Exception invalid) {
            return Optional.of(UndeliveredReason.of("response-invalid", invalid.getMessage()));
        }
        return testRejection(response.transaction(), settings);
    }

    private static Optional<UndeliveredReason> testRejection(Transaction transaction, X12Settings settings) {
        return transaction.interchange().isTest() && !settings.takeTests()
                ? Optional.of(UndeliveredReason.of(
                        "test-file",
                        "The response was not recorded, because the file is marked as a test (ISA15 is T or"
                                + " otherwise not P). Resend it with P (production), or enable the gateway"
                                + " setting 'x12.take-tests'."))
                : Optional.empty();
    }

    /** Returns the status of each response. */
    List<DeliveryStatus> statuses(List<JournalEntry> stored) {
        return IntStream.range(0, checked.items().size())
                .mapToObj(index -> new DeliveryStatus(checked.items().get(index).number(), stored.get(index)))
                .toList();
    }

    /** Returns the status of each whole check. */
    List<DeliveryStatus> checkStatuses(List<JournalEntry> stored) {
        return IntStream.range(0, checks.size())
                .mapToObj(index ->
                        new DeliveryStatus(checks.get(index).numbers().get(0), stored.get(messages.size() + index)))
                .toList();
    }

    /** Returns the 999. It is dated by the first stored message, so that a repeated file gets the same one. */
    String acknowledgment(List<JournalEntry> stored, ZoneId zone, Instant now) {
        Optional<JournalEntry> first = stored.stream().findFirst();
        return checked.acknowledgment(
                LocalDateTime.ofInstant(first.map(JournalEntry::received).orElse(now), zone),
                first.map(JournalEntry::id).orElse(""));
    }
}

package health.countersign.gateway.x12;

import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.x12.Parsed837Claim.Batch;
import health.countersign.gateway.x12.syntax.Interchange;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.InterchangeReader;
import health.countersign.gateway.x12.syntax.X12Exception;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A parsed file of X12 claims.
 *
 * @param problems the errors that reject the whole file, a functional group or a transaction set
 * @param messages the messages for the gateway to store, one per claim, in order. If {@code problems} is not empty, the
 *     list ends with an extra message for the file as a whole.
 */
record ClaimFile(List<FunctionalGroup> parts, List<String> problems, List<ParsedIncomingMessage> messages) {
    static final int MAX_CLAIMS = 5_000;

    /**
     * The maximum total size of a file's claims, in bytes. If several claims share provider, subscriber or patient
     * segments, the shared segments are counted again for each of those claims.
     */
    private static final int MAX_BYTES = 50_000_000;

    private static final int MAX_PROBLEMS = 20;

    /** An X12 functional group (GS to GE) with its transaction sets. Each group is acknowledged separately. */
    record FunctionalGroup(Interchange interchange, Group group, List<Batch> batches) {
        /**
         * Returns all errors in this X12 functional group. Errors in individual claims are included even if the whole
         * group or transaction set is rejected, so that the sender can fix everything at once.
         */
        private Stream<String> problems() {
            Stream<String> own = group.errors().stream()
                    .map(envelopeError ->
                            "Group %s: %s".formatted(group.header().get(6), envelopeError.message()));
            return Stream.concat(own, batches.stream().flatMap(FunctionalGroup::ofSet));
        }

        private static Stream<String> ofSet(Batch batch) {
            String set = "Transaction set " + batch.set().header().get(2);
            return Stream.concat(
                    batch.errors().stream().map(envelopeError -> set + ": " + envelopeError.message()),
                    batch.notAccepted().stream()
                            .flatMap(claim ->
                                    validate(claim)
                                            .map(fault -> "Claim " + claim.number() + ": " + fault.text())
                                            .stream()));
        }
    }

    /** Parses a file. It never throws; errors are reported in the result. */
    static ClaimFile read(Buffer sent, X12Settings settings) {
        try {
            List<FunctionalGroup> parts = parts(sent);
            List<ParsedIncomingMessage> messages = messages(claims(parts), settings);
            List<String> problems = parts.stream()
                    .flatMap(FunctionalGroup::problems)
                    .limit(MAX_PROBLEMS)
                    .toList();
            if (!problems.isEmpty()) {
                messages.add(wholeFileMessage(sent, parts, String.join(" ", problems)));
            }
            return new ClaimFile(parts, problems, messages);
        } catch (X12Exception unreadable) {
            return new ClaimFile(
                    List.of(),
                    List.of(unreadable.getMessage()),
                    sent.length() == 0
                            ? List.of()
                            : List.of(wholeFileMessage(sent, List.of(), unreadable.getMessage())));
        }
    }

    /** Parses a stored X12 message, which always contains exactly one claim, and returns that claim. */
    static Parsed837Claim singleClaim(Buffer content) {
        return claims(parts(content)).get(0);
    }

    List<Parsed837Claim> claims() {
        return claims(parts);
    }

    private static List<FunctionalGroup> parts(Buffer sent) {
        return InterchangeReader.read(sent.getBytes()).stream()
                .flatMap(interchange -> interchange.groups().stream()
                        .map(group -> new FunctionalGroup(
                                interchange,
                                group,
                                group.sets().stream()
                                        .map(set -> Batch.of(interchange, group, set))
                                        .toList())))
                .toList();
    }

    private static List<Parsed837Claim> claims(List<FunctionalGroup> parts) {
        return parts.stream()
                .flatMap(functionalGroup -> functionalGroup.batches.stream())
                .flatMap(batch -> batch.claims().stream())
                .toList();
    }

    private static List<ParsedIncomingMessage> messages(List<Parsed837Claim> claims, X12Settings settings) {
        if (claims.size() > MAX_CLAIMS) {
            throw X12Exception.unreadable("The file has %d claims, which exceeds the limit of %d. Split the file."
                    .formatted(claims.size(), MAX_CLAIMS));
        }
        List<ParsedIncomingMessage> messages = new ArrayList<>();
        long bytes = 0;
        for (Parsed837Claim claim : claims) {
            Buffer content = Buffer.buffer(claim.toInterchange());
            bytes += content.length();
            if (bytes > MAX_BYTES) {
                throw X12Exception.unreadable(
                        "The file's claims would need more than the limit of 50 MB of storage, because the"
                                + " provider and subscriber data is stored again with each claim. Split the file.");
            }
            Stream<String> numbers = Stream.of(
                    claim.number(),
                    claim.interchange().number(),
                    claim.group().header().get(6),
                    claim.bht().get(3),
                    claim.claimLevel().first("REF", "D9").get(2));
            // Store the claim without patient identifiers, so that it cannot block other claims. The gateway delivers
            // messages with the same patient identifier strictly in order. An undeliverable claim would therefore block
            // all later claims for the patient, including its own correction under the same claim number.
            messages.add(new ParsedIncomingMessage(
                    content,
                    claim.isInstitutional() ? "837I" : "837P",
                    distinct(numbers),
                    Set.of(),
                    rejection(claim, settings)));
        }
        return messages;
    }

    private static Optional<UndeliveredReason> rejection(Parsed837Claim claim, X12Settings settings) {
        return validate(claim)
                .or(() -> claim.interchange().isTest() && !settings.takeTests()
                        ? Optional.of(UndeliveredReason.of(
                                "test-file",
                                "The claim is valid but was not submitted, because the file is marked as"
                                        + " a test (ISA15 is T or otherwise not P)."
                                        + " Resend it with P (production), or enable the"
                                        + " gateway setting 'x12.take-tests'."))
                        : Optional.empty());
    }

    private static Optional<UndeliveredReason> validate(Parsed837Claim claim) {
        try {
            Claim837Mapper.of(claim);
            claim.patient().birthDate();
            return Optional.empty();
        } catch (X12Exception invalid) {
            return Optional.of(UndeliveredReason.of(invalid.code(), invalid.getMessage()));
        }
    }

    private static ParsedIncomingMessage wholeFileMessage(Buffer sent, List<FunctionalGroup> parts, String problem) {
        Stream<String> numbers = parts.stream()
                .limit(MAX_PROBLEMS)
                .flatMap(functionalGroup -> Stream.of(
                        functionalGroup.interchange.number(),
                        functionalGroup.group.header().get(6)));
        return new ParsedIncomingMessage(
                sent, "X12", distinct(numbers), Set.of(), Optional.of(UndeliveredReason.of("x12-unreadable", problem)));
    }

    private static List<String> distinct(Stream<String> numbers) {
        return numbers.filter(number -> !number.isEmpty()).distinct().toList();
    }
}

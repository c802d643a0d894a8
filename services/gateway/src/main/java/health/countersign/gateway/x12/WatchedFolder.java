package health.countersign.gateway.x12;

import health.countersign.domain.Digest;
import health.countersign.gateway.x12.ClaimFileSubmissionReport.ClaimStatus;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the X12 claim files that appear in a folder's {@code in} directory, and writes the responses to its {@code
 * out} directory. An input file is deleted only after its responses are written. If the gateway crashes before then, it
 * processes the file again, which is safe because processing is idempotent.
 */
public final class ClaimFolderPoller {
    private static final long MAX_BYTES = 10_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * The overlap between consecutive searches for new insurer payments. Each search starts this long before the
     * previous one ended, to allow for clock skew between the gateway and the FHIR server.
     */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    private static final String CURSOR = "x12 remitted until";
    private static final String REMITTED = "x12 remitted ";
    private static final int MAX_NAME_LENGTH = 50;
    private static final Logger LOG = LoggerFactory.getLogger(ClaimFolderPoller.class);

    private final ClaimIntake intake;
    private final Path in;
    private final Path out;
    private Map<Path, FileState> seen = Map.of();
    private boolean stopped;

    private record FileState(long size, FileTime modified) {}

    public ClaimFolderPoller(ClaimIntake intake, Path folder) {
        this.intake = intake;
        this.in = folder.resolve("in");
        this.out = folder.resolve("out");
    }

    /** Starts polling. Fails if the two directories cannot be created. */
    public Future<Void> start() {
        return blocking(() -> List.of(Files.createDirectories(in), Files.createDirectories(out)))
                .compose(made -> intake.journal().note(CURSOR))
                .compose(cursor -> cursor.isPresent()
                        ? Future.<Void>succeededFuture()
                        : intake.journal().note(CURSOR, intake.clock().instant().toString()))
                .onSuccess(ready -> {
                    repeat(this::poll, intake.settings().settle());
                    repeat(this::remit, intake.settings().remittances());
                });
    }

    /** Stops polling. Work in progress is repeated after the next start. */
    public Future<Void> stop() {
        stopped = true;
        return Future.succeededFuture();
    }

    private void repeat(Supplier<Future<?>> work, Duration pause) {
        if (!stopped) {
            work.get().onFailure(this::logFailure).onComplete(done -> {
                if (!stopped) {
                    intake.vertx().setTimer(pause.toMillis(), timer -> repeat(work, pause));
                }
            });
        }
    }

    /**
     * Logs a failure. Only the exception's type is logged, because the exception's message may contain a file name that
     * identifies a patient.
     */
    private void logFailure(Throwable failure) {
        if (!stopped) {
            LOG.atWarn()
                    .addKeyValue("failure", failure.getClass().getName())
                    .log("failed to process the claims folder; retrying");
        }
    }

    private Future<?> poll() {
        return blocking(this::list).compose(now -> {
            List<Path> settled = now.keySet().stream()
                    .filter(file -> now.get(file).equals(seen.get(file)))
                    .sorted()
                    .toList();
            seen = now;
            return SequentialFutures.map(
                    settled,
                    file -> process(file, now.get(file))
                            .onFailure(this::logFailure)
                            .otherwiseEmpty());
        });
    }

    private Map<Path, FileState> list() throws IOException {
        Map<Path, FileState> files = new HashMap<>();
        try (Stream<Path> all = Files.list(in)) {
            for (Path file : all.toList()) {
                if (!file.getFileName().toString().matches("(?i)\\..*|.*\\.(tmp|part|filepart)")) {
                    state(file).ifPresent(state -> files.put(file, state));
                }
            }
        }
        return files;
    }

    /** Returns the size and modification time of a regular file. Empty for a missing file, a link or a directory. */
    private static Optional<FileState> state(Path file) throws IOException {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS))
                    .filter(BasicFileAttributes::isRegularFile)
                    .map(attributes -> new FileState(attributes.size(), attributes.lastModifiedTime()));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    private Future<?> process(Path file, FileState state) {
        if (state.size > MAX_BYTES) {
            return blocking(() -> reject(
                    file,
                    outputName(file, state.toString().getBytes(StandardCharsets.UTF_8)),
                    "The file exceeds the limit of 10 MB. Split it into smaller files."));
        }
        return blocking(() -> Files.readAllBytes(file))
                .compose(bytes -> intake.submit(Buffer.buffer(bytes), TIMEOUT, Optional.empty())
                        .compose(report -> blocking(() -> state(file).equals(Optional.of(state))
                                && writeResponses(file, outputName(file, bytes), report))));
    }

    private boolean writeResponses(Path file, String name, ClaimFileSubmissionReport report) throws IOException {
        if (report.file().parts().isEmpty()) {
            return reject(file, name, report.file().problems().get(0));
        }
        write(name + ".999", report.acknowledgment());
        String status = report.status();
        if (!status.isEmpty()) {
            write(name + ".277", status);
        }
        write(
                name + ".txt",
                Stream.concat(
                                report.file().problems().stream(),
                                report.claims().stream().map(ClaimFolderPoller::line))
                        .collect(Collectors.joining("\n", "", "\n")));
        return Files.deleteIfExists(file);
    }

    private static String line(ClaimStatus claim) {
        return "%s %s %s"
                .formatted(claim.claim().number(), claim.message().state().wire(), claim.explanation())
                .strip();
    }

    private boolean reject(Path file, String name, String reason) throws IOException {
        write(name + ".txt", reason + "\n");
        Files.move(file, out.resolve(name + ".rejected"), StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    /**
     * Returns the base name of the response files for an input claim file. The name includes a hash of the input to
     * keep it unique, because many senders use the same input file name every day.
     */
    private static String outputName(Path file, byte[] content) {
        String name = file.getFileName().toString();
        int end = name.offsetByCodePoints(0, Math.min(name.codePointCount(0, name.length()), MAX_NAME_LENGTH));
        return name.substring(0, end) + "." + Digest.of(content).hex().substring(0, 8);
    }

    /** Writes a file atomically, and flushes it to disk before returning. */
    private Path write(String name, String text) throws IOException {
        Path temporary = out.resolve("." + name + ".tmp");
        Files.writeString(
                temporary,
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        return Files.move(temporary, out.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Writes the payments and notices that no earlier file has reported. The responses of one check arrive one by one,
     * so its 835 is written only after none has arrived for a whole polling interval.
     */
    private Future<?> remit() {
        Instant settledAt = intake.clock().instant().minus(intake.settings().remittances());
        return intake.journal()
                .note(CURSOR)
                .map(text -> Instant.parse(text.orElseThrow()))
                .compose(cursor -> intake.payerReports()
                        .since(cursor.minus(OVERLAP))
                        .compose(report -> unreported(report.notices(), PayerNotice::key)
                                .compose(notices -> SequentialFutures.each(notices, this::writeNotice))
                                .compose(written -> unreported(report.payments(), InsurerPaymentDecision::key)))
                        .compose(payments -> SequentialFutures.map(settledTransfers(payments, settledAt), this::remit))
                        .compose(written -> intake.journal()
                                .note(CURSOR, (settledAt.isAfter(cursor) ? settledAt : cursor).toString())));
    }

    static List<List<InsurerPaymentDecision>> settledTransfers(
            List<InsurerPaymentDecision> payments, Instant settledAt) {
        return Remittance835Writer.groupBy(payments, InsurerPaymentDecision::transferKey).stream()
                .filter(transfer -> transfer.stream()
                        .noneMatch(payment -> payment.checkNumber().isPresent()
                                && payment.received().isAfter(settledAt)))
                .toList();
    }

    private <T> Future<List<T>> unreported(List<T> values, Function<T, String> key) {
        return SequentialFutures.map(
                        values,
                        value -> intake.journal()
                                .note(REMITTED + key.apply(value))
                                .map(noted -> noted.isPresent() ? List.<T>of() : List.of(value)))
                .map(lists -> lists.stream().flatMap(List::stream).toList());
    }

    private Future<Void> writeNotice(PayerNotice notice) {
        return blocking(() -> {
                    Optional<String> status = notice.status(intake.settings());
                    if (status.isPresent()) {
                        write(notice.key() + ".payer.277", status.get());
                    }
                    return write(
                            notice.key() + ".notice.txt",
                            PatientClaimHistory.number(notice.claim()) + " " + notice.reason() + "\n");
                })
                .compose(written -> intake.journal().note(REMITTED + notice.key(), ""));
    }

    private Future<List<Void>> remit(List<InsurerPaymentDecision> group) {
        String name = ContentIdGenerator.uuid(
                        group.stream().map(InsurerPaymentDecision::key).sorted().collect(Collectors.joining()))
                + ".835";
        return blocking(() -> write(name, intake.remittance(group)))
                .compose(written ->
                        SequentialFutures.map(group, payment -> intake.journal().note(REMITTED + payment.key(), "")));
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return intake.vertx().executeBlocking(work, false);
    }
}

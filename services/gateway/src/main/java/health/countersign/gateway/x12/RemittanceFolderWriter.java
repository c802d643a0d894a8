package health.countersign.gateway.x12;

import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes the payers' decisions and notices to a provider's watched folder. */
public final class RemittanceFolderWriter {
    private final ClaimIntake intake;
    private final FolderOutbox outbox;

    public RemittanceFolderWriter(ClaimIntake intake, WatchedFolder folder) {
        this.intake = intake;
        this.outbox = new FolderOutbox(folder, intake.journal(), "x12 remitted");
    }

    public Future<Void> start() {
        return outbox.start(intake.clock().instant(), intake.settings().remittances(), this::poll);
    }

    /**
     * Writes the payments and notices that no earlier file has reported. The responses of one check arrive one by one,
     * so the check is reported only after none has arrived for a whole polling interval.
     */
    private Future<Instant> poll(Instant since) {
        Instant settledAt = intake.clock().instant().minus(intake.settings().remittances());
        return intake.payerReports()
                .since(since)
                .compose(report -> outbox.unwritten(settledNotices(report.notices(), settledAt), PayerNotice::key)
                        .compose(notices -> SequentialFutures.each(notices, this::writeNotice))
                        .compose(written -> outbox.unwritten(report.payments(), InsurerPaymentDecision::key)))
                .compose(payments -> SequentialFutures.each(settledTransfers(payments, settledAt), this::writeTransfer))
                .map(settledAt);
    }

    private static List<PayerNotice> settledNotices(List<PayerNotice> notices, Instant settledAt) {
        return notices.stream()
                .filter(notice -> !notice.code().equals(PayerNotice.CHECK_INCOMPLETE)
                        || !PatientClaimHistory.received(notice.response()).isAfter(settledAt))
                .toList();
    }

    static List<List<InsurerPaymentDecision>> settledTransfers(
            List<InsurerPaymentDecision> payments, Instant settledAt) {
        return Remittance835Writer.groupBy(payments, InsurerPaymentDecision::transferKey).stream()
                .filter(transfer -> transfer.stream()
                        .noneMatch(payment -> payment.checkNumber().isPresent()
                                && payment.received().isAfter(settledAt)))
                .toList();
    }

    private Future<Void> writeNotice(PayerNotice notice) {
        return publish(
                notice.key(),
                () -> Map.of(
                        "payer.277",
                        notice.status(intake.settings()).orElse(""),
                        "notice.txt",
                        PatientClaimHistory.number(notice.claim()) + " " + notice.reason() + "\n"),
                List.of(notice.key()));
    }

    private Future<Void> writeTransfer(List<InsurerPaymentDecision> transfer) {
        List<String> keys =
                transfer.stream().map(InsurerPaymentDecision::key).sorted().toList();
        return publish(
                ContentIdGenerator.uuid(String.join("", keys)).toString(),
                () -> Map.of("835", intake.remittance(transfer)),
                keys);
    }

    private Future<Void> publish(String name, Supplier<Map<String, String>> files, List<String> keys) {
        return intake.vertx()
                .executeBlocking(() -> FileResponses.of(files.get(), Stream.empty()), false)
                .compose(built -> outbox.write(name, built, keys));
    }
}

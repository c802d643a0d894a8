package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the payers' checks, decisions and notices to a provider's watched folder. */
public final class RemittanceFolderWriter {
    /** The least time for which a stored check and its responses, which are separate changes, wait for each other. */
    private static final Duration MIN_CHECK_WAIT = Duration.ofSeconds(15);

    private final Vertx vertx;
    private final X12Settings settings;
    private final PayerReportService reports;
    private final InstantSource clock;
    private final FolderOutbox outbox;
    private final PendingCheckList pending;
    private final EarlyPaymentLog earlyPayments;

    public RemittanceFolderWriter(
            Vertx vertx,
            X12Settings settings,
            PayerReportService reports,
            Journal journal,
            InstantSource clock,
            WatchedFolder folder) {
        this.vertx = vertx;
        this.settings = settings;
        this.reports = reports;
        this.clock = clock;
        this.outbox = new FolderOutbox(folder, journal, "x12 remitted");
        this.pending = new PendingCheckList(journal);
        this.earlyPayments = new EarlyPaymentLog(journal);
    }

    public Future<Void> start() {
        return outbox.start(clock.instant(), settings.remittances(), this::poll);
    }

    /**
     * Writes the transfers and notices that no earlier file has reported. The responses of one check arrive one by one,
     * so an incomplete check is reported only after none has arrived for a whole polling interval.
     */
    private Future<Instant> poll(Instant since) {
        Instant now = clock.instant();
        Instant settledAt = now.minus(settings.remittances());
        Instant checksSettledAt = Collections.min(List.of(settledAt, now.minus(MIN_CHECK_WAIT)));
        return reports.newLoader().since(since).compose(report -> {
            Map<Boolean, List<FundsTransfer>> bySettled = report.transfers().stream()
                    .sorted(Comparator.comparing(FundsTransfer::firstReceived))
                    .collect(Collectors.partitioningBy(transfer ->
                            isSettled(transfer, transfer instanceof CheckTransfer ? checksSettledAt : settledAt)));
            List<PayerNotice> notices = settledNotices(report.notices(), bySettled.get(false), checksSettledAt);
            return writeNotices(notices)
                    .compose(written -> SequentialFutures.each(bySettled.get(true), this::writeTransfer))
                    .compose(written -> writeOverdue(notices, now))
                    .map(written -> bySettled.get(false).stream()
                            .filter(CheckTransfer.class::isInstance)
                            .map(FundsTransfer::firstReceived)
                            .reduce(checksSettledAt, BinaryOperator.minBy(Comparator.naturalOrder())));
        });
    }

    /** Returns whether a transfer is complete, or has not grown since the given time. */
    static boolean isSettled(FundsTransfer transfer, Instant settledAt) {
        boolean mayGrow = transfer instanceof CheckTransfer check
                ? check.hasUnmatchedClaim()
                : transfer.payments().get(0).checkNumber().isPresent();
        return !mayGrow || !transfer.lastReceived().isAfter(settledAt);
    }

    /** Omits the notices about missing parts that may still arrive. */
    private static List<PayerNotice> settledNotices(
            List<PayerNotice> notices, List<FundsTransfer> unsettled, Instant settledAt) {
        Set<String> waiting = new HashSet<>();
        for (FundsTransfer transfer : unsettled) {
            if (transfer instanceof CheckTransfer check) {
                waiting.add(check.id());
            } else {
                transfer.payments().forEach(payment -> waiting.add(payment.responseId()));
            }
        }
        return notices.stream()
                .filter(notice -> switch (notice.code()) {
                    case PayerNotice.CHECK_PENDING ->
                        !PatientClaimHistory.received(notice.response()).isAfter(settledAt);
                    case PayerNotice.CHECK_INCOMPLETE, PayerNotice.AMOUNT_UNMATCHED ->
                        !waiting.contains(notice.response().path("id").asText());
                    default -> true;
                })
                .toList();
    }

    /**
     * Reports the payments whose check has not arrived within {@code x12.check-wait}. This organization cannot tell
     * whether the payer has discarded such a check, or has sent it to another billing office.
     */
    private Future<Void> writeOverdue(List<PayerNotice> notices, Instant now) {
        List<JsonNode> waiting = notices.stream()
                .filter(notice -> notice.code().equals(PayerNotice.CHECK_PENDING))
                .map(PayerNotice::response)
                .toList();
        return pending.addAndFindOverdue(waiting, now.minus(settings.checkWait()))
                .compose(overdue -> overdue.isEmpty()
                        ? Future.succeededFuture()
                        : reports.newIncompleteLoader()
                                .forResponses(overdue)
                                .compose(this::writeWithoutChecks)
                                .compose(written -> pending.remove(overdue)));
    }

    private Future<Void> writeWithoutChecks(PayerReport report) {
        List<PaymentTransfer> missing = report.transfers().stream()
                .filter(PaymentTransfer.class::isInstance)
                .map(PaymentTransfer.class::cast)
                .filter(transfer -> transfer.payments().get(0).needsStoredCheck())
                .toList();
        List<PayerNotice> notices = missing.stream()
                .flatMap(transfer ->
                        Stream.concat(Stream.of(PayerNotice.ofMissingCheck(transfer)), reports.findCutValues(transfer)))
                .toList();
        return writeNotices(notices).compose(written -> SequentialFutures.each(missing, this::writePayments));
    }

    /** Returns the key that records that a payment was reported without its stored check. */
    private static String withoutCheckKey(InsurerPaymentDecision payment) {
        return "without check " + payment.responseId();
    }

    private Future<Void> writeNotices(List<PayerNotice> notices) {
        return outbox.unwritten(notices, PayerNotice::key)
                .compose(unwritten -> SequentialFutures.each(unwritten, this::writeNotice));
    }

    private Future<Void> writeNotice(PayerNotice notice) {
        return publish(
                notice.key(),
                () -> Map.of(
                        "payer.277",
                        notice.status(settings).orElse(""),
                        "notice.txt",
                        (notice.isAboutCheck() ? "Check " : "") + notice.number() + " " + notice.reason() + "\n"),
                List.of(notice.key()),
                Map.of());
    }

    private Future<Void> writeTransfer(FundsTransfer transfer) {
        return transfer instanceof CheckTransfer check ? writeCheck(check) : writePayments((PaymentTransfer) transfer);
    }

    /** Writes a stored check, unless the folder has reported it, or did so from its responses before it was stored. */
    private Future<Void> writeCheck(CheckTransfer check) {
        List<String> own = List.of("check " + check.id());
        List<String> earlier = Stream.concat(
                        own.stream(),
                        check.payments().stream()
                                .filter(payment -> !payment.needsStoredCheck())
                                .map(InsurerPaymentDecision::key))
                .toList();
        List<String> keys = Stream.concat(
                        own.stream(), check.payments().stream().map(InsurerPaymentDecision::key))
                .toList();
        return outbox.unwritten(earlier, key -> key).compose(unwritten -> {
            if (unwritten.size() == earlier.size()) {
                return writeUnreportedLines(check, keys);
            }
            return unwritten.containsAll(own) ? writeRemainingClaims(check, keys) : Future.succeededFuture();
        });
    }

    /** Writes a check without the payments that the folder has reported while the check was overdue. */
    private Future<Void> writeUnreportedLines(CheckTransfer check, List<String> keys) {
        return outbox.unwritten(check.payments(), RemittanceFolderWriter::withoutCheckKey)
                .compose(unreported -> earlyPayments.find(check).map(early -> check.remainder(unreported, early)))
                .compose(rest -> earlyPayments
                        .notesToClear(check)
                        .compose(notes -> publish(
                                check.id(),
                                () -> rest.map(lines -> Map.of("835", reports.write835(List.of(lines))))
                                        .orElse(Map.of()),
                                keys,
                                notes)));
    }

    /** Writes the claims that an earlier file for a check has lacked. Their total is 0, because no more money moves. */
    private Future<Void> writeRemainingClaims(CheckTransfer check, List<String> keys) {
        List<InsurerPaymentDecision> own = check.payments().stream()
                .filter(InsurerPaymentDecision::isSentAsX12)
                .toList();
        return outbox.unwritten(own, InsurerPaymentDecision::key)
                .compose(rest -> publish(
                        check.id(),
                        () -> rest.isEmpty()
                                ? Map.of()
                                : Map.of("835", reports.write835(List.of(new PaymentTransfer(rest, BigDecimal.ZERO)))),
                        keys,
                        Map.of()));
    }

    /** Writes the new payments of a transfer. The files for one check never add up to more than its total. */
    private Future<Void> writePayments(PaymentTransfer transfer) {
        List<String> total = transfer.hasPayersTotal() ? List.of("total " + transfer.key()) : List.of();
        return outbox.unwritten(transfer.payments(), InsurerPaymentDecision::key)
                .compose(payments -> payments.isEmpty()
                        ? Future.succeededFuture()
                        : outbox.unwritten(total, key -> key)
                                .compose(unwritten -> writePayments(transfer, payments, unwritten)));
    }

    /**
     * Writes a file for some payments of a transfer.
     *
     * @param total the key of the payer's total if that is known and no file has reported it, or else empty
     */
    private Future<Void> writePayments(
            PaymentTransfer transfer, List<InsurerPaymentDecision> payments, List<String> total) {
        boolean isFirstFile = payments.size() == transfer.payments().size();
        BigDecimal amount = isFirstFile ? transfer.amount() : PaymentTransfer.netAmount(payments);
        boolean movesNoMoney = payments.get(0).isCorrection() || (transfer.hasPayersTotal() && total.isEmpty());
        PaymentTransfer part = new PaymentTransfer(payments, movesNoMoney ? BigDecimal.ZERO : amount);
        List<String> keys =
                payments.stream().map(InsurerPaymentDecision::key).sorted().toList();
        List<InsurerPaymentDecision> early = payments.stream()
                .filter(InsurerPaymentDecision::needsStoredCheck)
                .toList();
        Stream<String> withoutCheck = early.stream().map(RemittanceFolderWriter::withoutCheckKey);
        // The journal has no total for a check that release 0.4.0 reported, so only a first file records the total.
        return earlyPayments
                .notesToAdd(early)
                .compose(notes -> publish(
                        ContentIdGenerator.uuid(String.join("", keys)).toString(),
                        () -> Map.of("835", reports.write835(List.of(part))),
                        Stream.of(withoutCheck, keys.stream(), isFirstFile ? total.stream() : Stream.<String>empty())
                                .flatMap(each -> each)
                                .toList(),
                        notes));
    }

    private Future<Void> publish(
            String name, Supplier<Map<String, String>> files, List<String> keys, Map<String, String> notes) {
        return vertx.executeBlocking(() -> FileResponses.of(files.get(), Stream.empty()), false)
                .compose(built -> outbox.write(name, built, keys, notes));
    }
}

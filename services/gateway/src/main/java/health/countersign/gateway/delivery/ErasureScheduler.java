package health.countersign.gateway.delivery;

import health.countersign.domain.Section;
import health.countersign.fhir.value.Identifier;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.subject.MessagePart;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the organization's erasures to the gateway's journal and output folder. It polls the service, and checks all
 * stored messages after each new erasure. Its progress is in the journal, so it also catches up after an outage or a
 * restore. Confined to one event loop.
 */
public final class ErasureScheduler {
    private static final String PROGRESS = "erasures applied";
    private static final long POLL_MILLIS = 2_000;
    private static final long MAX_POLL_MILLIS = 30_000;
    private static final long MAX_DELIVERY_DELAY_MILLIS = 10_000;
    private static final int PAGE_SIZE = 100;
    private static final int MIN_NUMBER_LENGTH = 4;
    private static final Duration MAX_LAG = Duration.ofMinutes(1);
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

    /** The delay of a second pass after an erasure, which finds the files that were being built during the first. */
    private static final Duration FOLLOW_UP_DELAY = Duration.ofSeconds(30);

    private static final Set<MessageState> UNDELIVERED =
            Set.of(MessageState.QUEUED, MessageState.WAITING, MessageState.REFUSED);
    private static final Logger LOG = LoggerFactory.getLogger(ErasureScheduler.class);

    private final Vertx vertx;
    private final Journal journal;
    private final ErasureClient client;
    private final StoredMessageEraser messages;
    private final Optional<OutputFolderEraser> folder;
    private final InstantSource clock;
    private final Promise<Void> undeliveredChecked = Promise.promise();

    /** The identifiers in the messages that were erased since the output folder was last checked. */
    private final Set<String> erasedNumbers = new HashSet<>();

    private final List<Function<ErasureClient, Future<Void>>> furtherErasers = new ArrayList<>();

    private Progress progress = new Progress("", 0);
    private String lastRevision = "";
    private Instant nextExpiry = Instant.MIN;
    private volatile Instant caughtUp;
    private long pauseMillis = POLL_MILLIS;
    private String lastWarning = "";
    private boolean stopped;

    /** The journal position up to which the erasures of a revision have been applied. */
    private record Progress(String revision, long position) {
        static Progress parse(String text) {
            int space = text.indexOf(' ');
            return new Progress(text.substring(space + 1), Long.parseLong(text.substring(0, space)));
        }

        String text() {
            return position + " " + revision;
        }
    }

    /**
     * Creates the scheduler.
     *
     * @param output the directory to which the gateway writes X12 files, if there is one
     */
    public ErasureScheduler(
            MessageReceiver receiver, ErasureClient client, Optional<Path> output, InstantSource clock) {
        this.vertx = receiver.vertx();
        this.journal = receiver.journal();
        this.client = client;
        this.messages = new StoredMessageEraser(receiver, client, this::rememberNumbers);
        this.folder = output.map(directory -> new OutputFolderEraser(vertx, client, directory));
        this.clock = clock;
        this.caughtUp = clock.instant();
    }

    /**
     * Starts polling. The future succeeds once the undelivered messages have been checked or the first attempt has
     * failed, but after ten seconds at the latest. Deliveries should wait for it, so that a message that was erased
     * during an outage is not delivered.
     */
    public Future<Void> start() {
        vertx.setTimer(MAX_DELIVERY_DELAY_MILLIS, timer -> allowDeliveries());
        poll();
        return undeliveredChecked.future();
    }

    /** Adds an eraser for data other than messages. It runs after a start, after each erasure, and every hour. */
    public void addEraser(Function<ErasureClient, Future<Void>> eraser) {
        furtherErasers.add(eraser);
    }

    public Future<Void> stop() {
        stopped = true;
        return Future.succeededFuture();
    }

    /** Health check that fails if the gateway has not been up to date with the erasures during the last minute. */
    public Future<Void> available() {
        return caughtUp.plus(MAX_LAG).isAfter(clock.instant())
                ? Future.succeededFuture()
                : Future.failedFuture("the gateway may not have applied all erasures to its messages");
    }

    /**
     * Applies the latest erasures to messages that a user is about to read, and returns their current state. If the
     * service is unavailable, the messages are returned as they are.
     */
    public Future<List<JournalEntry>> refresh(List<JournalEntry> entries) {
        if (!client.isReachable()
                || entries.stream().allMatch(entry -> entry.details().isEmpty())) {
            return Future.succeededFuture(entries);
        }
        return client.revision()
                .compose(revision -> messages.apply(entries.stream()
                        .filter(entry -> !revision.isEmpty() && entry.position() > positionOf(revision))
                        .toList()))
                .recover(failure -> failure instanceof UnavailableException
                        ? Future.succeededFuture()
                        : Future.failedFuture(failure))
                // The poller may have erased a message meanwhile, so reload them in any case.
                .compose(applied -> SequentialFutures.map(
                        entries, entry -> journal.find(entry.id()).map(current -> current.orElse(entry))));
    }

    private long positionOf(String revision) {
        return progress.revision().equals(revision) ? progress.position() : 0;
    }

    private void poll() {
        if (stopped) {
            return;
        }
        Instant begun = clock.instant();
        client.revision().compose(revision -> apply(revision, begun)).onComplete(done -> {
            if (stopped) {
                return;
            }
            allowDeliveries();
            if (done.succeeded()) {
                caughtUp = begun;
            }
            logChange(done);
            // Back off if the service responds with errors, because each attempt adds to its load and its log.
            boolean backOff = done.failed() && client.isReachable();
            pauseMillis = backOff ? Math.min(MAX_POLL_MILLIS, 2 * pauseMillis) : POLL_MILLIS;
            vertx.setTimer(pauseMillis, timer -> poll());
        });
    }

    /** Logs a problem once, and not again until it has ended or changed. */
    private void logChange(AsyncResult<Void> poll) {
        String warning = poll.failed() ? poll.cause().getClass().getName() : "";
        if (!warning.isEmpty() && !warning.equals(lastWarning)) {
            LOG.atWarn()
                    .addKeyValue("failure", warning)
                    .log("failed to apply the organization's erasures to the gateway's messages; retrying");
        }
        lastWarning = warning;
    }

    private void allowDeliveries() {
        if (!stopped) {
            undeliveredChecked.tryComplete();
        }
    }

    private Future<Void> apply(String revision, Instant begun) {
        if (revision.equals(lastRevision) && begun.isBefore(nextExpiry)) {
            return applyToJournal(revision)
                    .compose(v -> erasedNumbers.isEmpty() ? Future.succeededFuture() : applyToFolder(revision));
        }
        return applyToUndelivered(revision)
                .onSuccess(v -> allowDeliveries())
                .compose(v -> revision.isEmpty()
                        ? Future.succeededFuture()
                        : SequentialFutures.each(furtherErasers, eraser -> eraser.apply(client)))
                .compose(v -> applyToJournal(revision))
                .compose(v -> applyToFolder(revision))
                .onSuccess(v -> {
                    nextExpiry = begun.plus(revision.equals(lastRevision) ? EXPIRY_INTERVAL : FOLLOW_UP_DELAY);
                    lastRevision = revision;
                });
    }

    private Future<Void> applyToUndelivered(String revision) {
        if (revision.isEmpty()) {
            return Future.succeededFuture();
        }
        AtomicLong after = new AtomicLong();
        return SequentialFutures.repeat(() -> journal.list(UNDELIVERED, false, after.get(), PAGE_SIZE)
                .compose(page -> {
                    page.forEach(message -> after.set(message.position()));
                    return messages.apply(page)
                            .compose(applied -> SequentialFutures.each(page, messages::expire))
                            .map(expired -> page.size() == PAGE_SIZE && !stopped);
                }));
    }

    private Future<Void> applyToJournal(String revision) {
        if (revision.isEmpty()) {
            return Future.succeededFuture();
        }
        return journal.note(PROGRESS).compose(stored -> {
            progress = stored.map(Progress::parse).orElse(progress);
            return SequentialFutures.repeat(() -> journal.listStored(positionOf(revision), PAGE_SIZE)
                    .compose(page -> page.isEmpty() ? Future.succeededFuture(false) : applyToPage(revision, page)));
        });
    }

    private Future<Boolean> applyToPage(String revision, List<JournalEntry> page) {
        Progress next = new Progress(revision, page.get(page.size() - 1).position());
        return messages.apply(page)
                .compose(applied -> journal.note(PROGRESS, next.text()))
                .map(saved -> {
                    progress = next;
                    return page.size() == PAGE_SIZE && !stopped;
                });
    }

    private Future<Void> applyToFolder(String revision) {
        Set<String> numbers = Set.copyOf(erasedNumbers);
        return folder.filter(eraser -> !revision.isEmpty())
                .map(eraser -> eraser.apply(numbers))
                .orElseGet(Future::succeededFuture)
                .onSuccess(v -> erasedNumbers.removeAll(numbers));
    }

    private void rememberNumbers(MessagePart part) {
        if (!part.isMention() && part.sections().contains(Section.BILLING)) {
            part.subject().identifiers().stream()
                    .map(Identifier::value)
                    .filter(value -> value.length() >= MIN_NUMBER_LENGTH)
                    .forEach(erasedNumbers::add);
        }
    }
}

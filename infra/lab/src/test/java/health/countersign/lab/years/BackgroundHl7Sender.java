package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.TIMEOUT;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Sends numbered laboratory results over MLLP. Like an interface engine, it repeats each message until the gateway has
 * acknowledged it.
 */
final class BackgroundHl7Sender implements AutoCloseable {
    private static final long PAUSE_SECONDS = 3;
    private static final int PATIENTS = 3;
    private static final int LOST_ACK_EVERY = 5;
    private static final char START_BLOCK = 0x0b;
    private static final char END_BLOCK = 0x1c;
    private static final LocalDateTime FIRST_RESULT = LocalDateTime.of(2024, 5, 6, 0, 0);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMddHHmmss", Locale.ROOT);

    private final String facility;
    private final int port;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> task;

    BackgroundHl7Sender(String facility, int port) {
        this.facility = facility;
        this.port = port;
        task = executor.scheduleWithFixedDelay(this::sendNext, 0, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    private void sendNext() {
        int number = acknowledged.get();
        until(() -> send(number));
        if (number % LOST_ACK_EVERY == 0) {
            until(() -> send(number));
        }
        acknowledged.incrementAndGet();
    }

    /** Returns whether the message was acknowledged. A broken connection is tolerated, but a rejection is not. */
    private boolean send(int number) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write((START_BLOCK + message(number) + END_BLOCK + "\r").getBytes(ISO_8859_1));
            InputStream in = socket.getInputStream();
            StringBuilder ack = new StringBuilder();
            for (int next = in.read(); next != END_BLOCK; next = in.read()) {
                if (next < 0) {
                    return false;
                }
                ack.append((char) next);
            }
            assertThat(ack.toString().replace('\r', '\n')).contains("MSA|AA|M" + number);
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    private String message(int number) {
        return """
                MSH|^~\\&|LIS|%1$s|||%3$s||ORU^R01|M%2$d|P|2.5.1
                PID|1||%4$s^^^&2.999.1&ISO^MR||Weber^Ann||19800203
                OBR|1|P%2$d|F%2$d|24323-8^Panel^LN|||%3$s
                OBX|1|NM|2345-7^Glucose^LN||%2$d|mg/dL|||||F
                """.formatted(facility, number, TIME.format(FIRST_RESULT.plusHours(number)), patientIdentifier(number))
                .replace('\n', '\r');
    }

    private String patientIdentifier(int number) {
        return facility + "-471" + number % PATIENTS;
    }

    /** Returns the control ids (MSH-10) of the messages that the gateway has acknowledged, in order. */
    List<String> acknowledgedControlIds() {
        return IntStream.range(0, acknowledged.get())
                .mapToObj(number -> "M" + number)
                .toList();
    }

    /** Waits until the gateway has acknowledged a message that was first sent after this call. */
    void awaitNewMessage() {
        int target = acknowledged.get() + 2;
        until(() -> {
            if (task.isDone()) {
                task.get(); // Throws the sender's failure.
            }
            return acknowledged.get() >= target;
        });
    }

    /** Sends all acknowledged messages again, like an interface engine that replays its queue. */
    void resendAll() {
        IntStream.range(0, acknowledged.get()).forEach(number -> until(() -> send(number)));
    }

    /** Checks that the sender still works, and stops it. */
    void stop() throws InterruptedException {
        awaitNewMessage();
        executor.shutdown();
        assertThat(executor.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }

    /** Asserts that each acknowledged message has become one Observation with one version. */
    void assertStoredOnce(MemberApiDriver reader) {
        List<JsonObject> results = until(() -> findResults(reader), found -> found.size() >= acknowledged.get());
        assertThat(results)
                .map(result -> result.getJsonObject("valueQuantity").getInteger("value"))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, acknowledged.get()).boxed().toList());
        results.forEach(reader::assertSingleVersion);
    }

    private List<JsonObject> findResults(MemberApiDriver reader) {
        List<JsonObject> results = new ArrayList<>();
        for (int number = 0; number < PATIENTS; number++) {
            List<JsonObject> patients = reader.search("Patient", "identifier=" + patientIdentifier(number));
            assertThat(patients).hasSize(1);
            results.addAll(
                    reader.search("Observation", "patient=" + patients.get(0).getString("id")));
        }
        return results;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}

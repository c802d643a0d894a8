package health.countersign.kafka;

import static health.countersign.kafka.ThreeBrokerClusterExtension.failure;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event;
import health.countersign.domain.Event.Ticked;
import health.countersign.platform.access.Principal;
import health.countersign.platform.access.Principal.Component;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.LongRunning;
import health.countersign.validator.MemberSigningFixture;
import health.countersign.validator.stream.LaneStreamsRunner;
import health.countersign.validator.stream.StreamsSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that brokers admit only clients with a currently valid certificate from the right authority. */
@ExtendWith(ThreeBrokerClusterExtension.class)
@LongRunning
class CertificateIT {
    private static final Principal CLINIC = new Principal(MemberSigningFixture.CLINIC.value(), Component.MEMBER);

    @TempDir
    private Path directory;

    @Test
    void reportsExpiredCertificateAndAcceptsRenewedOneWithoutRestart(ThreeBrokerClusterExtension brokers) {
        KafkaSettings settings = brokers.settings(CLINIC);
        CertificateAuthority authority = brokers.cluster().authority();
        authority.issue(CLINIC, Duration.ofSeconds(-1));
        Instant expired = authority.expiry(CLINIC);
        EventLog log = EventLog.open(brokers.vertx(), settings, new SimpleMeterRegistry());
        try (LogCapture logCapture = new LogCapture()) {
            assertThat(failure(append(log))).hasRootCauseInstanceOf(Exception.class);

            eventually(() -> assertThat(failure(log.available()))
                    .hasMessageContaining("the client certificate CN=clinic,OU=member expired at " + expired)
                    .hasMessageContaining("replace it in")
                    .hasMessageContaining("clinic.member.pem"));
            assertThat(logCapture.messages()).anyMatch(message -> message.contains("expired at " + expired));

            authority.issue(CLINIC, Duration.ofDays(1));
            eventually(() -> assertThat(failure(append(log))).isNull());
            assertThat(failure(log.available())).isNull();
        } finally {
            await(log.close());
        }
    }

    @Test
    void rejectedConsumerResumesWithRenewedCertificate(ThreeBrokerClusterExtension brokers) {
        Principal south = new Principal(MemberSigningFixture.SOUTH.value(), Component.MEMBER);
        KafkaSettings settings = brokers.settings(south);
        CertificateAuthority authority = brokers.cluster().authority();
        AtomicInteger received = new AtomicInteger();
        authority.issue(south, Duration.ofSeconds(-1));
        EventLog log = EventLog.open(brokers.vertx(), settings, new SimpleMeterRegistry());
        try {
            var consumer = await(
                    log.consume("countersign." + MemberSigningFixture.SOUTH + ".it", Set.of(Topic.ANSWERS), batch -> {
                        received.addAndGet(batch.records().size());
                        return Future.succeededFuture();
                    }));
            until(() -> failure(log.available()) != null);

            authority.issue(south, Duration.ofDays(1));
            EventLog other = EventLog.open(brokers.vertx(), brokers.settings(CLINIC), new SimpleMeterRegistry());
            await(append(other));
            await(other.close());

            until(() -> received.get() > 0);
            await(consumer.close());
        } finally {
            await(log.close());
        }
    }

    @Test
    void rejectedValidatorResumesWithRenewedCertificate(ThreeBrokerClusterExtension brokers) {
        Principal validator = new Principal(MemberSigningFixture.INSURER.value(), Component.VALIDATOR);
        KafkaSettings settings = brokers.settings(validator);
        CertificateAuthority authority = brokers.cluster().authority();
        authority.issue(validator, Duration.ofSeconds(-1));
        try (LogCapture logCapture = new LogCapture()) {
            LaneStreamsRunner lanes = await(LaneStreamsRunner.start(
                    brokers.vertx(),
                    () -> ServicesIT.topology(new MemberSigningFixture(ThreeBrokerClusterExtension.LANES)),
                    Settings.of(StreamsSettings.class, Map.of("directory", directory.toString())),
                    settings));
            until(() -> logCapture.messages().stream()
                    .anyMatch(message -> message.contains("the client certificate CN=insurer,OU=validator expired")));
            assertThat(failure(lanes.running())).isNotNull();

            authority.issue(validator, Duration.ofDays(1));

            until(() -> failure(lanes.running()) == null);
            await(lanes.close());
        }
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRefused(ThreeBrokerClusterExtension brokers) {
        CertificateAuthority other = CertificateAuthority.in(directory, WallClock.system());
        Map<String, String> transport = new HashMap<>(other.clientSettings(CLINIC));
        transport.put(
                "ssl.truststore.location",
                brokers.cluster().authority().caCertificate().toString());

        Throwable failure = failure(brokers.createTopics(brokers.settingsWith(transport)));

        assertThat(failure)
                .hasMessageStartingWith("Kafka authentication failed (")
                .hasMessageContaining(
                        "the client certificate is CN=clinic,OU=member, valid until " + other.expiry(CLINIC));
    }

    @Test
    void rejectsClientWithoutCertificate(ThreeBrokerClusterExtension brokers) {
        Map<String, String> transport = new HashMap<>(brokers.cluster().clientSettings(CLINIC));
        transport.keySet().removeIf(name -> name.startsWith("ssl.keystore"));

        Throwable failure = failure(brokers.createTopics(brokers.settingsWith(transport)));

        assertThat(failure)
                .hasMessageStartingWith("Kafka authentication failed (")
                .hasMessageEndingWith("the client certificate is missing or unreadable");
    }

    @Test
    void clientDoesNotTrustBrokersOfAnotherAuthority(ThreeBrokerClusterExtension brokers) {
        CertificateAuthority other = CertificateAuthority.in(directory, WallClock.system());
        Map<String, String> transport = new HashMap<>(brokers.cluster().clientSettings(CLINIC));
        transport.put("ssl.truststore.location", other.caCertificate().toString());

        Throwable failure = failure(brokers.createTopics(brokers.settingsWith(transport)));

        assertThat(failure).hasMessageStartingWith("Kafka authentication failed (");
    }

    private static Future<?> append(EventLog log) {
        return log.append(Topic.ANSWERS, 0, "key", List.<Event>of(new Ticked(0)));
    }
}

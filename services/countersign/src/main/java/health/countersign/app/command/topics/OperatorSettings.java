package health.countersign.app.command.topics;

import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.settings.Default;
import health.countersign.validator.stream.StreamsSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the consortium's operator says to make topics and give rights.
 *
 * @param kafka with the operator's own certificate, where brokers ask for one
 * @param consortium file of the signed consortium document, which says how many lanes there are
 * @param amendments file with what a member's service answers to {@code GET /v1/consortium/amendments}, for when
 *     Kafka has lost them
 * @param application what all validators call themselves
 */
public record OperatorSettings(
        KafkaSettings kafka,
        Path consortium,
        Optional<Path> amendments,
        @Default(StreamsSettings.APPLICATION) String application) {}

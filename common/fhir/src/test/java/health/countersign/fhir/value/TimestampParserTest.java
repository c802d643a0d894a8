package health.countersign.fhir.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TimestampParserTest {
    @Test
    void agreesWithTheJdkOnValidAndInvalidTimestamps() {
        List<String> valid = List.of(
                "2024-02-29T23:59:59Z",
                "2026-01-31T00:00:00.007+18:00",
                "0000-12-01T20:00:50-00:30",
                "1969-12-31T10:10:10.123456-09:00",
                "2026-01-02T10:00Z");

        StringMutator.mutations(valid, "0123456789+-:.TZtz ", new Random(51), 20_000)
                .forEach(text -> assertThat(attempt(() -> TimestampParser.parse(text)))
                        .as(text)
                        .isEqualTo(attempt(() -> OffsetDateTime.parse(text).toInstant())));
    }

    private static Optional<Instant> attempt(Supplier<Instant> parser) {
        try {
            return Optional.of(parser.get());
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }
}

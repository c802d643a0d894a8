package health.countersign.platform.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;

class ChangeTimeHeaderTest {
    private static final ChangeId CHANGE = new ChangeId("a".repeat(64));
    private static final Bytes CIPHERTEXT = Bytes.of(new byte[] {1});
    private static final List<Event> UNDATED = List.of(new ContentGiven(CHANGE, CIPHERTEXT));

    private final Headers headers = new RecordHeaders();

    @Test
    void carriesTheTimeWithoutChangingTheRecordValue() {
        List<Event> events = List.of(new ContentGiven(CHANGE, CIPHERTEXT, Optional.of(Instant.ofEpochMilli(1234))));

        ChangeTimeHeader.write(headers, events);

        assertThat(EventCodec.encode(events)).isEqualTo(EventCodec.encode(UNDATED));
        assertThat(ChangeTimeHeader.read(headers, UNDATED)).isEqualTo(events);
    }

    @Test
    void ignoresAMissingOrMalformedHeader() {
        assertThat(ChangeTimeHeader.read(headers, UNDATED)).isEqualTo(UNDATED);
        headers.add("appended", null);
        assertThat(ChangeTimeHeader.read(headers, UNDATED)).isEqualTo(UNDATED);
        headers.add("appended", ("x=1," + CHANGE.hex() + "=" + "9".repeat(30)).getBytes(US_ASCII));
        assertThat(ChangeTimeHeader.read(headers, UNDATED)).isEqualTo(UNDATED);
    }
}

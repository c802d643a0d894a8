package health.countersign.store.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Citation;
import health.countersign.domain.MalformedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedactedContentTest {

    @Test
    void rejectsEntriesThatWholeContentCouldNotHave() {
        assertThat(RedactedContent.of(withIds("a", "b")).entries()).hasSize(2);

        assertThat(List.of(withIds("a", "a"), withIds("a\0"), withIds("a".repeat(5_000))))
                .allSatisfy(plain ->
                        assertThatThrownBy(() -> RedactedContent.of(plain)).isInstanceOf(MalformedException.class));
    }

    private static byte[] withIds(String... ids) {
        List<Bytes> salts = Collections.nCopies(Citation.LEAVES_PER_ENTRY, Bytes.of(new byte[32]));
        return new RedactedContent(Stream.of(ids)
                        .map(id -> Bytes.of(CanonicalJson.bytes(Map.of("resourceType", "Observation", "id", id))))
                        .map(body -> new RedactedContent.Part(
                                Optional.of(new Content.Entry("Observation", "any", body)), salts))
                        .toList())
                .bytes();
    }
}

package health.countersign.member.citation;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.CitationProver;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CitedContentCacheTest {
    private final CitedContentCache contents = new CitedContentCache();
    private final List<ChangeId> loaded = new ArrayList<>();

    @Test
    void loadsContentOnceForManyCitations() {
        get(1);
        get(1);

        assertThat(loaded).containsExactly(change(1));
    }

    @Test
    void evictsLeastRecentlyUsedContent() {
        IntStream.rangeClosed(1, CitedContentCache.MAX_CHANGES).forEach(this::get);
        loaded.clear();

        IntStream.of(1, 0, 1, 2).forEach(this::get);

        assertThat(loaded).containsExactly(change(0), change(2));
    }

    @Test
    void failedLoadIsNotCached() {
        assertThat(contents.prover(change(1), Optional::empty)).isEmpty();

        assertThat(get(1)).isPresent();
    }

    private Optional<CitationProver> get(int number) {
        return contents.prover(change(number), () -> {
            loaded.add(change(number));
            return Optional.of(leaves().prover());
        });
    }

    private static ChangeId change(int number) {
        return new ChangeId("%064x".formatted(number));
    }

    private static ContentMerkleTree leaves() {
        Content.Entry entry = InMemoryConsortium.observation("o1", "final");
        Content content = new Content(Bytes.of(new byte[32]), "test", List.of(entry), List.of(), List.of());
        return ContentMerkleTree.of(
                content, List.of(FhirJsonCodec.read(entry.body().array())));
    }
}

package health.countersign.member;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;

import health.countersign.domain.CardId;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import java.util.stream.IntStream;

/** Builds changes with many entries. */
public final class LargeChangeFixture {
    private LargeChangeFixture() {}

    /** Returns a change that is large enough to be compressed and to be prepared off the writer thread. */
    public static Submission largeChange(CardId card, String idPrefix) {
        return change(
                card,
                IntStream.range(0, 100)
                        .mapToObj(i -> observation(idPrefix + i, "final"))
                        .toArray(Content.Entry[]::new));
    }
}

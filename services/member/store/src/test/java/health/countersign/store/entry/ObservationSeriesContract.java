package health.countersign.store.entry;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests of the {@link ObservationSeriesIndex}. They run against every supported database. */
public abstract class ObservationSeriesContract extends SiteSearchContract {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    @Test
    void readsEachSeriesOfObservationsFromItsNewest() {
        int pulses = 2 * ObservationSeriesIndex.PAGE_SIZE + 1;
        run(session -> {
            IntStream.rangeClosed(1, pulses).forEach(number -> putResult(session, number, CARD, "pulse", number / 2));
            IntStream.range(100, 140).forEach(number -> putResult(session, number, CARD, "test" + number, 1));
            putResult(session, 200, SECOND, "pulse", 1);

            List<ObservationSeries> all = new ObservationSeriesIndex(session).seriesOf(CARD);

            assertThat(all).hasSize(41);
            AtomicInteger metered = new AtomicInteger();
            ReadMeter meter = new ReadMeter() {
                @Override
                public void onRows(CardId card, String kind, int rows) {
                    metered.set(rows);
                }
            };
            session.withMeter(meter, any -> new ObservationSeriesIndex(session).seriesOf(CARD));
            assertThat(metered).hasValueBetween(41, pulses + 40);
            ObservationSeries series = all.stream()
                    .filter(each -> each.newestFirst().count() > 1)
                    .findFirst()
                    .orElseThrow();
            assertThat(series.newestFirst()
                            .map(row -> Integer.valueOf(row.entry().id())))
                    .isEqualTo(IntStream.rangeClosed(1, pulses).boxed().toList().reversed());
            assertThat(series.between(NOON.plusSeconds(2), NOON.plusSeconds(3))
                            .map(row -> row.entry().id()))
                    .containsExactly("7", "6", "5", "4");
            assertThat(series.between(NOON.plusSeconds(2), NOON.plusSeconds(31))
                            .map(row -> Integer.valueOf(row.entry().id())))
                    .isEqualTo(IntStream.rangeClosed(4, 63).boxed().toList().reversed());
            assertThat(series.between(NOON, NOON.plusSeconds(pulses))).hasSize(pulses);
        });
    }

    @Test
    void findsAnObservationOfThePreviousReleaseBeforeAndAfterItIsIndexed() {
        run(session -> {
            FhirIdAndSearchIndex resources = new FhirIdAndSearchIndex(session, SELF);
            ObservationSeriesIndex index = new ObservationSeriesIndex(session);
            putResult(session, 1, CARD, "pulse", 1);
            resources.put(CARD, new CommittedEntry(2, CARD, "undated", SELF, 2, "").store(session, "Observation", "{"));
            session.update("UPDATE resources SET series = ''");
            assertThat(index.seriesOf(CARD)).isEmpty();
            assertThat(index.withoutSeries(CARD)).hasSize(2);

            assertThat(resources.upgradeRows()).isFalse();

            assertThat(index.seriesOf(CARD)).hasSize(1);
            assertThat(index.withoutSeries(CARD))
                    .extracting(row -> row.entry().id())
                    .containsExactly("undated");
        });
    }

    private static void putResult(SqlSession session, int number, CardId card, String test, int seconds) {
        String body = """
                {"resourceType": "Observation", "code": {"text": "%s"}, "effectiveDateTime": "%s",
                "valueQuantity": {"value": %d}}""".formatted(test, NOON.plusSeconds(seconds), number);
        new FhirIdAndSearchIndex(session, SELF)
                .put(
                        card,
                        new CommittedEntry(number, card, String.valueOf(number), SELF, number, "")
                                .store(session, "Observation", body));
    }
}

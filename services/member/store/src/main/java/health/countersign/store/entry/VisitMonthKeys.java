package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Derives the keys by which the {@link LookupKeyIndex} finds the Encounters of a period. */
public final class VisitMonthKeys {
    /** The statuses of an Encounter that lasts indefinitely unless it states an end. */
    public static final Set<String> ONGOING = Set.of("arrived", "triaged", "in-progress", "onleave");

    /** The key of the visits that every lookup returns, because they are ongoing, long or not properly dated. */
    private static final String ANY_MONTH = "any month";

    /** A reader's time zone can move a visit to another day than the one that is written. */
    private static final int MARGIN_DAYS = 2;

    private static final int DATE_LENGTH = "2026-01-02".length();

    private VisitMonthKeys() {}

    /** Returns the keys of an Encounter. */
    static Set<String> of(JsonNode visit) {
        try {
            LocalDate start = day(visit.at("/period/start").asText());
            LocalDate end = visit.path("period").has("end")
                    ? day(visit.at("/period/end").asText())
                    : start;
            return ONGOING.contains(visit.path("status").asText())
                            || end.isBefore(start)
                            || end.isAfter(start.plusYears(1))
                    ? Set.of(ANY_MONTH)
                    : months(start.minusDays(MARGIN_DAYS), end.plusDays(MARGIN_DAYS))
                            .collect(Collectors.toSet());
        } catch (DateTimeException undated) {
            return Set.of(ANY_MONTH);
        }
    }

    /** Returns the keys of all Encounters that can overlap a period. Both days are inclusive. */
    public static Set<String> overlapping(LocalDate from, LocalDate to) {
        return Stream.concat(months(from, to), Stream.of(ANY_MONTH)).collect(Collectors.toSet());
    }

    private static LocalDate day(String time) {
        return LocalDate.parse(time.substring(0, Math.min(DATE_LENGTH, time.length())));
    }

    private static Stream<String> months(LocalDate from, LocalDate to) {
        YearMonth first = YearMonth.from(from);
        return LongStream.rangeClosed(0, first.until(YearMonth.from(to), ChronoUnit.MONTHS))
                .mapToObj(index -> first.plusMonths(index).toString());
    }
}

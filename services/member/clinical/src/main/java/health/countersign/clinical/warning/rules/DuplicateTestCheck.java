package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.CodedName;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.rules.WarningBuilder.Finding;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the recent results of a test that a ServiceRequest orders. */
final class DuplicateTestCheck<T> {
    private static final int MAX_RESULTS = 3;
    /** Tests with a period up to this one are repeated so often that a duplicate is only information. */
    private static final int ROUTINE_DAYS = 3;

    private final WarningBuilder<T> builder;
    private final KeyIndex<PerformedTest<T>> performed = new KeyIndex<>();
    private final KeyIndex<Item<T>> drafts = new KeyIndex<>();

    /** Creates the check for at least one order. Drafts are also compared with each other. */
    DuplicateTestCheck(Function<String, List<RecordEntry<T>>> loader, List<Item<T>> orders, WarningBuilder<T> builder) {
        this.builder = builder;
        Map<JsonNode, CodedName> names = new HashMap<>();
        Map<CodedName, List<String>> keys = new HashMap<>();
        String firstDay = firstDayOf(orders);
        PerformedTest.TYPES.stream()
                .flatMap(type -> loader.apply(type).stream())
                .filter(entry -> ClinicalTime.dateOf(entry.resource()).compareTo(firstDay) >= 0)
                .flatMap(entry -> PerformedTest.of(entry, names).stream())
                .sorted(Comparator.comparing(PerformedTest<T>::instant).reversed())
                .forEach(test -> performed.add(keys.computeIfAbsent(test.name(), DuplicateTestCheck::keysOf), test));
        orders.stream()
                .filter(order -> order.stored().isEmpty())
                .forEach(order -> drafts.add(draftKeysOf(order), order));
    }

    /** Returns the earliest day on which a result can count for one of the orders. Most results are older. */
    private static <T> String firstDayOf(List<Item<T>> orders) {
        return orders.stream()
                .map(order -> LocalDate.parse(todayOf(order).day())
                        .minusDays(RetestIntervals.daysOf(
                                        CodedName.of(order.resource().path("code")))
                                .orElse(RetestIntervals.DEFAULT_DAYS))
                        .toString())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Returns the warning of an open order.
     *
     * @param isStored whether the record has a version of the order, so that a result can be its own
     */
    Optional<ClinicalWarning<T>> check(Item<T> order, boolean isStored) {
        CodedName name = CodedName.of(order.resource().path("code"));
        Optional<Integer> listedDays = RetestIntervals.daysOf(name);
        int days = listedDays.orElse(RetestIntervals.DEFAULT_DAYS);
        if (days == 0 || order.resource().at("/occurrenceTiming/repeat").isObject()) {
            return Optional.empty();
        }
        Set<PerformedTest<T>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        // A Procedure of an unlisted kind can be a treatment, such as dialysis.
        List<PerformedTest<T>> results = keysOf(name).stream()
                .flatMap(performed::find)
                .filter(seen::add)
                .filter(test -> isRecent(test, order, days)
                        && (listedDays.isPresent() || !test.type().equals("Procedure"))
                        && !contradict(name, test.name())
                        && test.hasResult()
                        && !isOwnResult(test, order, isStored)
                        && !(days <= RetestIntervals.DEFAULT_DAYS && isMonitoring(test, order))
                        && !test.differsFrom(order))
                .sorted(Comparator.comparing(
                                (PerformedTest<T> test) -> test.time().day())
                        .reversed()
                        .thenComparingInt(test -> PerformedTest.TYPES.indexOf(test.type())))
                .limit(MAX_RESULTS)
                .toList();
        return results.isEmpty() ? checkDrafts(order) : Optional.of(describe(order, results, days));
    }

    private ClinicalWarning<T> describe(Item<T> order, List<PerformedTest<T>> results, int days) {
        List<Item<T>> items = results.stream().map(PerformedTest::toItem).toList();
        Item<T> latest = items.get(0);
        String value = when(
                latest.type().equals("Observation"), firstOf(latest.reading().details()));
        Finding finding = new Finding(
                WarningKind.DUPLICATE_TEST,
                days <= ROUTINE_DAYS ? Level.INFO : Level.WARNING,
                "recent-result",
                "Done recently: " + join(", ", latest.shortTitle(), value) + " (" + builder.originOf(latest) + ")",
                order.title() + " was already done within " + days + " days before this order is due.");
        return builder.build(finding, items);
    }

    private Optional<ClinicalWarning<T>> checkDrafts(Item<T> order) {
        Set<String> own = EntryKeys.own(order.resource());
        CodedName name = CodedName.of(order.resource().path("code"));
        Set<Item<T>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.add(order);
        return draftKeysOf(order).stream()
                .flatMap(drafts::find)
                .filter(seen::add)
                .filter(other -> !EntryKeys.overlap(own, EntryKeys.own(other.resource()))
                        && !contradict(name, CodedName.of(other.resource().path("code"))))
                .findFirst()
                .map(other -> builder.build(
                        new Finding(
                                WarningKind.DUPLICATE_TEST,
                                Level.WARNING,
                                "ordered-twice",
                                "Ordered twice: " + order.shortTitle(),
                                order.title() + " is ordered twice for the same time."),
                        List.of(other)));
    }

    /** The period ends when the order is due, which is today unless it is scheduled for later. */
    private static boolean isRecent(PerformedTest<?> test, Item<?> order, int days) {
        RecordedTime today = todayOf(order);
        RecordedTime planned = order.time(firstOf(
                text(order.resource(), "occurrenceDateTime"), text(order.resource(), "occurrencePeriod", "start")));
        RecordedTime due = planned.isAfter(today) ? planned : today;
        return due.daysAfter(test.time()) <= days && test.time().daysAfter(today) <= 1;
    }

    /**
     * A routine test from an earlier day is repeated on purpose if the ordering organization did it, or if it belongs
     * to the same stay. A result that the organization imported from a document was done elsewhere. One that another
     * organization recorded or corrected is not in the ordering organization's own system.
     */
    private boolean isMonitoring(PerformedTest<T> test, Item<T> order) {
        RecordEntry<T> result = test.entry();
        String orderer = order.stored().map(RecordEntry::firstAuthor).orElse(order.author());
        boolean isOwn =
                result.isOnlyBy(orderer) && !builder.record().sourceOf(result).isDocument();
        boolean isSameStay = EntryKeys.overlap(
                EntryKeys.targets(order.resource(), order.context(), "encounter"),
                EntryKeys.targets(result.resource(), result.context(), "encounter"));
        return todayOf(order).isAfter(test.time()) && (isOwn || isSameStay);
    }

    private static RecordedTime todayOf(Item<?> order) {
        ReadingContext context = order.context();
        return order.time(LocalDate.ofInstant(context.now(), context.zone()).toString());
    }

    /** Many senders do not link a result to its order, so a result since the order counts as its own. */
    private static boolean isOwnResult(PerformedTest<?> test, Item<?> order, boolean isStored) {
        JsonNode result = test.entry().resource();
        Set<String> own = EntryKeys.own(order.resource());
        RecordedTime ordered = order.time(text(order.resource(), "authoredOn"));
        return EntryKeys.overlap(own, EntryKeys.targets(result, test.entry().context(), "basedOn"))
                || EntryKeys.overlap(own, EntryKeys.own(result))
                || (isStored && ordered.isKnown() && !ordered.isAfter(test.time()));
    }

    /** Equal names do not make one test if the LOINC codes differ, as for sodium in blood and in urine. */
    private static boolean contradict(CodedName one, CodedName other) {
        Optional<String> listed = RetestIntervals.listedKey(one);
        return one.hasCodeOf("loinc")
                && other.hasCodeOf("loinc")
                && one.codes().stream()
                        .noneMatch(code ->
                                code.startsWith("loinc|") && other.codes().contains(code))
                && (listed.isEmpty() || !listed.equals(RetestIntervals.listedKey(other)));
    }

    private static List<String> keysOf(CodedName test) {
        return Stream.of(
                        RetestIntervals.listedKey(test).stream(),
                        test.codes().stream(),
                        texts(test.names(), name -> prefixed("name ", RetestIntervals.plain(name))).stream())
                .flatMap(keys -> keys)
                .toList();
    }

    private static List<String> draftKeysOf(Item<?> order) {
        String details = Stream.of("occurrenceDateTime", "occurrencePeriod", "bodySite", "specimen", "orderDetail")
                .map(element -> order.resource().path(element).toString())
                .collect(Collectors.joining("\n"));
        return texts(keysOf(CodedName.of(order.resource().path("code"))), key -> key + "\n" + details);
    }
}

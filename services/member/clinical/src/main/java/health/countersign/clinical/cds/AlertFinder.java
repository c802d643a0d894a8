package health.countersign.clinical.cds;

import health.countersign.chart.reading.Alerts;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.PregnancyStatus;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.clinical.warning.RecordChecker;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the entries that the chart's banner shows as alerts: flags, directives, pregnancies and implants. */
record AlertFinder(RecordChecker checker, boolean isOnePerson) {
    static final List<String> TYPES =
            List.of("Flag", "Consent", "Condition", "ServiceRequest", "Observation", "Device", "DeviceUseStatement");

    /** Returns the alerts that pass a filter, newest first. */
    List<RecordEntry<CurrentResourceVersion>> find(Predicate<RecordEntry<CurrentResourceVersion>> filter) {
        List<RecordEntry<CurrentResourceVersion>> all = Stream.of(
                        entriesOf("Flag", "Consent", "Condition", "ServiceRequest", "Observation")
                                .filter(entry -> Alerts.isAlert(entry.resource(), entry.context()))
                                .filter(filter),
                        pregnancies().filter(filter),
                        implants(filter))
                .flatMap(entries -> entries)
                .filter(entry -> !ResourceReader.isEnteredInError(entry.resource()))
                .toList();
        return ClinicalTime.newestFirst(
                all, RecordEntry::resource, checker.context().zone());
    }

    /** Most records state no pregnancy, so the entries that can end one are read only if there is a candidate. */
    private Stream<RecordEntry<CurrentResourceVersion>> pregnancies() {
        PregnancyStatus unended = new PregnancyStatus(List.of(), checker.context());
        List<RecordEntry<CurrentResourceVersion>> stated = entriesOf("Condition", "Observation")
                .filter(entry -> unended.isCurrent(entry.resource()))
                .toList();
        // If linked cards contradict each other, "not pregnant" may be about another person.
        if (stated.isEmpty() || !isOnePerson) {
            return stated.stream();
        }
        PregnancyStatus status = new PregnancyStatus(
                entriesOf("Condition", "Observation")
                        .map(RecordEntry::resource)
                        .filter(resource -> !ResourceReader.isEnteredInError(resource))
                        .toList(),
                checker.context());
        return stated.stream().filter(entry -> status.isCurrent(entry.resource()));
    }

    /** A Device is left out if a statement about its use is shown, which says more. */
    private Stream<RecordEntry<CurrentResourceVersion>> implants(
            Predicate<RecordEntry<CurrentResourceVersion>> filter) {
        List<RecordEntry<CurrentResourceVersion>> all = entriesOf("Device", "DeviceUseStatement")
                .filter(entry ->
                        ResourceReader.read(entry.resource(), entry.context()).group() == Group.CURRENT)
                .filter(filter)
                .toList();
        Set<String> stated = all.stream()
                .map(entry -> entry.targetName(entry.resource().path("device")))
                .collect(Collectors.toSet());
        return all.stream().filter(entry -> !stated.contains(entry.name()));
    }

    private Stream<RecordEntry<CurrentResourceVersion>> entriesOf(String... types) {
        return Stream.of(types).flatMap(type -> checker.entriesOf(type).stream());
    }
}

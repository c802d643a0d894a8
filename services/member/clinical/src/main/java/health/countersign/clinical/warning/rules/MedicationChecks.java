package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;

import health.countersign.chart.warning.ClinicalWarning;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Runs all checks of medications, for one set of drafts or for the stored record. */
final class MedicationChecks<T> {
    private final AllergyCheck<T> allergies;
    private final DuplicateMedicationCheck<T> duplicates;
    private final WarningBuilder<T> builder;

    MedicationChecks(AllergyCheck<T> allergies, List<Medication<T>> current, WarningBuilder<T> builder) {
        this.allergies = allergies;
        this.duplicates = new DuplicateMedicationCheck<>(current, builder);
        this.builder = builder;
    }

    /** Checks a draft. Its warnings include the notices about the allergy list. */
    List<ClinicalWarning<T>> checkDraft(Medication<T> draft, boolean isStored) {
        return Stream.of(
                        allergies.check(draft).stream(),
                        duplicates.check(draft, isStored, other -> false).stream(),
                        checkDose(draft),
                        allergies
                                .checkRecognition(draft)
                                .or(() -> duplicates
                                        .checkRecognition(draft)
                                        .filter(notice -> !allergies.matchesByName(draft)))
                                .stream(),
                        allergies.noticesFor(draft).stream())
                .flatMap(warnings -> warnings)
                .toList();
    }

    /** Checks the entries of one line of the chart. */
    void checkLine(List<Medication<T>> line, BiConsumer<Item<T>, List<ClinicalWarning<T>>> consumer) {
        Set<Medication<T>> members = Collections.newSetFromMap(new IdentityHashMap<>());
        members.addAll(line);
        for (Medication<T> medication : line) {
            consumer.accept(
                    medication.item(),
                    Stream.of(
                                    allergies.check(medication).stream(),
                                    duplicates.check(medication, true, members::contains).stream(),
                                    checkDose(medication),
                                    allergies.checkRecognition(medication).stream())
                            .flatMap(warnings -> warnings)
                            .toList());
        }
    }

    /** Returns the notices that apply to all medications. */
    List<ClinicalWarning<T>> notices() {
        return concat(allergies.notices(), duplicates.notice().stream().toList());
    }

    private Stream<ClinicalWarning<T>> checkDose(Medication<T> medication) {
        return DoseCheck.check(medication.item())
                .map(finding -> builder.buildAbout(finding, medication.item()))
                .stream();
    }
}

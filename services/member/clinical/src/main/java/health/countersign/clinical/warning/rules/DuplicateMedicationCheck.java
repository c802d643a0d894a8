package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;

import health.countersign.chart.reading.Group;
import health.countersign.chart.substance.Ingredient;
import health.countersign.chart.substance.Substance;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.rules.WarningBuilder.Finding;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the other current medications that contain a substance of a medication. */
final class DuplicateMedicationCheck<T> {
    /** An ATC code of this length names one substance or one combination. A shorter code names a group. */
    private static final int ATC_SUBSTANCE_LENGTH = "atc|J01CA04".length();

    private final WarningBuilder<T> builder;
    private final KeyIndex<Medication<T>> index = new KeyIndex<>();
    private final List<Medication<T>> current;

    /** Creates the check from the stored medications and the drafts that are current or uncertain. */
    DuplicateMedicationCheck(List<Medication<T>> current, WarningBuilder<T> builder) {
        this.builder = builder;
        this.current = current;
        current.stream()
                .sorted(Comparator.comparing(medication -> isUncertain(medication)))
                .forEach(medication -> index.add(keysOf(medication), medication));
    }

    /**
     * Returns one warning that lists the duplicates of a medication.
     *
     * @param isStored whether the record has a version of the medication
     * @param isSameLine whether the chart shows another entry on the line of the medication
     */
    Optional<ClinicalWarning<T>> check(
            Medication<T> medication, boolean isStored, Predicate<Medication<T>> isSameLine) {
        Set<Medication<T>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.add(medication);
        List<Medication<T>> duplicates = keysOf(medication).stream()
                .flatMap(key -> index.find(key).filter(other -> !isRemark(key, medication, other)))
                .filter(seen::add)
                .filter(other -> medication.site().mayEqual(other.site())
                        && (other.isOrder() || !isSameLine.test(other))
                        && !CourseComparator.isOneTreatment(medication, isStored, other))
                .limit(WarningBuilder.MAX_EVIDENCE + 1L)
                .sorted(Comparator.comparing(other -> isUncertain(other)))
                .toList();
        return duplicates.stream()
                .findFirst()
                .map(first -> builder.build(
                        describe(medication, first),
                        duplicates.stream().map(Medication::item).toList()));
    }

    /** Returns a notice if an order is not recognized, and the patient has another medication. */
    Optional<ClinicalWarning<T>> checkRecognition(Medication<T> order) {
        if (order.substance().isRecognized() || !order.isOrder() || order.isVaccine() || current.size() < 2) {
            return Optional.empty();
        }
        Finding finding = Finding.notChecked(
                Level.INFO,
                "substance-not-recognized",
                "Duplicate check not possible: " + order.item().shortTitle() + " is not recognized",
                "The ingredients of " + order.item().title() + " are not all recognized, so compare them with the"
                        + " current medications.");
        return Optional.of(builder.build(finding, List.of()));
    }

    /** Returns a notice about the current medications that are not recognized. */
    Optional<ClinicalWarning<T>> notice() {
        List<Item<T>> unknown = current.stream()
                .filter(medication -> !medication.substance().isRecognized() && !medication.isVaccine())
                .map(Medication::item)
                .toList();
        return unknown.stream()
                .findFirst()
                .map(first -> builder.build(
                        Finding.notChecked(
                                Level.INFO,
                                "medication-not-recognized",
                                "Duplicate check incomplete: " + first.shortTitle() + " is not recognized",
                                "The ingredients of these medications are not all recognized, so an order of the same"
                                        + " substance under another name gets no warning:"),
                        unknown));
    }

    private Finding describe(Medication<T> medication, Medication<T> other) {
        Set<String> otherKeys = other.substance().activeKeys();
        String shared = firstOf(
                join(
                        " and ",
                        distinct(texts(
                                medication.substance().ingredients(),
                                each -> when(otherKeys.contains(each.key()), each.name())))),
                "the same substance");
        boolean isDraft = other.item().stored().isEmpty();
        boolean isUncertain = isUncertain(other);
        String state = isUncertain ? "Possibly still current" : "Already current";
        String reason = isUncertain ? "possibly-current" : "already-current";
        return new Finding(
                WarningKind.DUPLICATE_MEDICATION,
                isUncertain ? Level.INFO : Level.WARNING,
                isDraft ? "ordered-twice" : reason,
                (isDraft ? "Also ordered" : state) + ": " + other.item().shortTitle() + ", with " + shared + " ("
                        + builder.originOf(other.item()) + ")",
                medication.item().title() + " and another medication both contain " + shared + "."
                        + when(isUncertain, " It is uncertain whether the patient takes the other one."));
    }

    /** The status of a draft says nothing about the time after it is signed. */
    private static boolean isUncertain(Medication<?> medication) {
        return medication.item().stored().isPresent()
                && medication.item().reading().group() != Group.CURRENT;
    }

    /** If both medications are recognized, their other names are only remarks, such as a manufacturer. */
    private static boolean isRemark(String key, Medication<?> one, Medication<?> other) {
        return key.startsWith("name ")
                && one.substance().isRecognized()
                && other.substance().isRecognized();
    }

    private static List<String> keysOf(Medication<?> medication) {
        Substance substance = medication.substance();
        Set<String> active = new TreeSet<>(substance.activeKeys());
        boolean isFluid = substance.isRecognized() && active.isEmpty() && substance.has(Ingredient.Kind.FLUID);
        if (isFluid || medication.item().type().equals("Immunization")) {
            return List.of();
        }
        return Stream.of(
                        active.stream(),
                        substance.codes().stream()
                                .filter(code -> !code.startsWith("atc|") || code.length() == ATC_SUBSTANCE_LENGTH),
                        substance.names().stream()
                                .filter(name -> name.length() > 2)
                                .map(name -> "name " + name))
                .flatMap(keys -> keys)
                .toList();
    }
}

package health.countersign.chart.reconcile;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.firstOf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Groups the statements that have the same code or name. The result does not depend on their order. */
final class FactGrouper<T> {
    /** A code or a name that this many different facts share identifies none of them. */
    private static final int MAX_CANDIDATES = 8;

    private final List<Fact<T>> facts = new ArrayList<>();
    private final Map<String, Set<Fact<T>>> index = new HashMap<>();

    private static final class Fact<T> {
        private final List<Statement<T>> statements = new ArrayList<>();
        private final Set<String> codes = new HashSet<>();
        private final Set<String> systems = new HashSet<>();

        /** The most specific code system that both use decides. Translations into a coarser system often differ. */
        boolean isCompatible(List<String> others) {
            return others.stream()
                    .map(FactGrouper::systemName)
                    .filter(systems::contains)
                    .findFirst()
                    .map(system ->
                            others.stream().anyMatch(code -> systemName(code).equals(system) && codes.contains(code)))
                    .orElse(true);
        }
    }

    private FactGrouper() {}

    /**
     * Groups statements with the same qualifier. Statements with the same first code always describe one fact.
     * Otherwise, a statement joins the only fact that has one of its codes or names and that its codes do not
     * contradict. Statements with more codes come first, because they connect the others.
     */
    static <T> List<List<Statement<T>>> group(List<Statement<T>> statements) {
        List<Statement<T>> ordered = statements.stream()
                .sorted(Comparator.comparingInt(
                                (Statement<T> each) -> -each.identity().codes().size())
                        .thenComparing(each -> each.entry().name()))
                .toList();
        FactGrouper<T> grouper = new FactGrouper<>();
        Groups.by(
                        ordered,
                        each -> firstOf(
                                firstOf(each.identity().codes()),
                                each.identity().name(),
                                each.entry().name()))
                .forEach(grouper::add);
        return grouper.facts.stream().map(fact -> fact.statements).toList();
    }

    private void add(List<Statement<T>> alike) {
        List<String> codes = alike.stream()
                .flatMap(each -> each.identity().codes().stream())
                .distinct()
                .toList();
        List<String> names = alike.stream()
                .flatMap(each -> each.identity().names().stream())
                .distinct()
                .toList();
        // The strengths of one drug have different codes.
        boolean isDrug = alike.get(0).isMedication();
        Fact<T> fact = findOnly(codes, each -> each.isCompatible(codes))
                .or(() -> findOnly(names, each -> isDrug || each.isCompatible(codes)))
                .orElseGet(Fact::new);
        if (fact.statements.isEmpty()) {
            facts.add(fact);
        }
        fact.statements.addAll(alike);
        fact.codes.addAll(codes);
        codes.forEach(code -> fact.systems.add(systemName(code)));
        concat(codes, names)
                .forEach(key ->
                        index.computeIfAbsent(key, any -> new HashSet<>()).add(fact));
    }

    private Optional<Fact<T>> findOnly(List<String> keys, Predicate<Fact<T>> accepts) {
        return keys.stream()
                .map(key -> index.getOrDefault(key, Set.of()))
                .filter(all -> all.size() <= MAX_CANDIDATES)
                .map(all -> all.stream().filter(accepts).toList())
                .filter(candidates -> candidates.size() == 1)
                .map(candidates -> candidates.get(0))
                .findFirst();
    }

    private static String systemName(String code) {
        return code.substring(0, code.indexOf('|'));
    }
}

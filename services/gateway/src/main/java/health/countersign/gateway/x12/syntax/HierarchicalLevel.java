package health.countersign.gateway.x12.syntax;

import java.util.ArrayList;
import java.util.List;

/**
 * One hierarchical level (HL) of a transaction set.
 *
 * @param path the loops of the enclosing levels, outermost first, followed by the level's own loop
 * @param isLeaf whether no level is nested in this one
 */
public record HierarchicalLevel(List<Loop> path, boolean isLeaf) {
    /**
     * Returns the levels of a transaction set, in order. Throws an {@link X12Exception} if one is out of place.
     *
     * @param codes the level codes (HL03), outermost first
     */
    public static List<HierarchicalLevel> of(Loop body, List<String> codes) {
        List<Loop> loops = body.split("HL");
        List<Integer> depths = loops.stream()
                .map(loop -> codes.indexOf(loop.first("HL").get(3)))
                .toList();
        List<HierarchicalLevel> levels = new ArrayList<>();
        List<Loop> path = new ArrayList<>();
        for (int index = 0; index < loops.size(); index++) {
            int depth = depths.get(index);
            if (depth < 0 || depth > path.size()) {
                throw X12Exception.invalid(
                        "The levels (HL03) must nest in the order " + String.join(", ", codes) + ".");
            }
            path.subList(depth, path.size()).clear();
            path.add(loops.get(index));
            levels.add(new HierarchicalLevel(
                    List.copyOf(path), index + 1 == loops.size() || depths.get(index + 1) <= depth));
        }
        return levels;
    }

    /** Returns the number of enclosing levels. */
    public int depth() {
        return path.size() - 1;
    }

    public Loop loop() {
        return path.get(depth());
    }
}

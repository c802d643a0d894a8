package health.countersign.gateway.x12;

import health.countersign.gateway.x12.syntax.Segment;
import java.util.ArrayList;
import java.util.List;

/** Combines the provider-level adjustments of an 835 into as few PLB segments as possible. */
public final class ProviderAdjustmentWriter {
    private static final int ADJUSTMENTS_PER_SEGMENT = 6;

    private ProviderAdjustmentWriter() {}

    /** Combines PLB segments that each have one adjustment, if they have the same provider and fiscal period. */
    public static List<Segment> combine(List<Segment> adjustments) {
        List<Segment> combined = new ArrayList<>();
        for (List<Segment> group : Remittance835Writer.groupBy(adjustments, plb -> List.of(plb.get(1), plb.get(2)))) {
            for (int from = 0; from < group.size(); from += ADJUSTMENTS_PER_SEGMENT) {
                List<Object> elements = new ArrayList<>(
                        List.of(group.get(0).get(1), group.get(0).get(2)));
                group.subList(from, Math.min(group.size(), from + ADJUSTMENTS_PER_SEGMENT))
                        .forEach(plb -> elements.addAll(List.of(plb.components(3), plb.get(4))));
                combined.add(Segment.of("PLB", elements.toArray()));
            }
        }
        return combined;
    }
}

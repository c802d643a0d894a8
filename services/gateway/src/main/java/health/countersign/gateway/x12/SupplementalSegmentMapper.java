package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Copies the segments of an 837 into {@code Claim.supportingInfo}, so that the payer also receives the values for which
 * a Claim has no element. Copying is the default: a segment is skipped only if it is known to be mapped completely.
 */
record SupplementalSegmentMapper(ObjectNode claim) {
    private static final String SYSTEM = Claim837Mapper.OWN + "segment";
    private static final Set<String> COUNTERS = Set.of("HL", "LX");
    private static final Set<String> QUALIFIED = Set.of("NM1", "REF", "DTP", "AMT", "QTY", "NTE", "CRC", "CAS");

    /** The segments of a service line that are mapped completely, with the number of their last mapped element. */
    private static final Map<String, Integer> MAPPED_IN_LINE = Map.of("SV1", 7, "SV2", 5, "DTP-472", 3, "REF-6R", 2);

    static void add(Parsed837Claim source, ObjectNode claim) {
        SupplementalSegmentMapper mapper = new SupplementalSegmentMapper(claim);
        mapper.addLoop("submitter", source.set().body().before("HL").party("41"), Map.of());
        mapper.addLoop("provider", source.provider(), Map.of());
        mapper.addLoop("subscriber", source.subscriber(), Map.of());
        mapper.addLoop("patient", source.dependent(), Map.of());
        mapper.addLoop("claim", source.claimLevel(), Map.of());
        int payer = 1;
        for (Loop other : source.otherPayers()) {
            mapper.addLoop("other-payer-" + payer++, other, Map.of());
        }
        int line = 1;
        for (Loop service : source.lines()) {
            mapper.addLoop("line-" + line++, service, MAPPED_IN_LINE);
        }
    }

    /** Removes the copied segments from a Claim. */
    static void remove(ObjectNode claim) {
        claim.withArray("supportingInfo")
                .removeIf(info -> info.at("/category/coding/0/system").asText().equals(SYSTEM));
    }

    private void addLoop(String name, Loop loop, Map<String, Integer> mapped) {
        Set<String> seen = new HashSet<>();
        String path = name;
        for (Segment segment : loop.segments()) {
            String key = (QUALIFIED.contains(segment.tag()) ? segment.tag() + "-" + segment.get(1) : segment.tag())
                    .replaceAll("[^A-Za-z0-9-]", "_");
            if (segment.is("NM1") || segment.is("SVD") || segment.is("LQ")) {
                // The segment starts a nested loop, to which the following segments belong.
                path = name + "/" + key;
                addSegment(path, segment);
            } else {
                boolean isMapped =
                        path.equals(name) && seen.add(key) && segment.elements().size() <= mapped.getOrDefault(key, 0);
                if (!isMapped && !COUNTERS.contains(key)) {
                    addSegment(path + "/" + key, segment);
                }
            }
        }
    }

    private void addSegment(String path, Segment segment) {
        String text = segment.elements().stream()
                .map(components -> "*" + String.join(":", components))
                .collect(Collectors.joining("", segment.tag(), ""));
        new ClaimDiagnosisAndInfoMapper(claim)
                .addSequenced("supportingInfo")
                .put("valueString", text.replaceAll("\\p{Cntrl}", " "))
                .set("category", Claim837Mapper.concept(SYSTEM, path));
    }
}

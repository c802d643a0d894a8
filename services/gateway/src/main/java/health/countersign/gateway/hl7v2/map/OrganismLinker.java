package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.Uncertainty;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ties each susceptibility to the organism that precedes it, for senders whose sub-ids (OBX-4) do not tell the
 * isolates apart. If several organisms precede it, the susceptibility is marked as uncertain instead.
 */
final class OrganismLinker {
    /** The LOINC codes of the most common tests whose result is an organism. */
    private static final Set<String> CODES = Set.of(
            "11475-1", "41852-5", "43409-2", "600-7", "606-4", "624-7", "625-4", "626-2", "630-4", "634-6", "635-3",
            "6462-6", "6463-4", "580-1");

    private static final Pattern NAME = Pattern.compile(
            "(?i)(?:org|organism|isolate)[ #_-]*\\d*|(?:bacteria|(?:micro)?organism|fungus) identified\\b.*");

    /** Stands for the organisms of all groups. */
    private static final String ANY_GROUP = ".";

    /** The organisms of the message so far, by order key and group. */
    private final Map<List<String>, Isolates> earlier = new HashMap<>();

    /** The organisms that were listed one after the other, by their values. A susceptibility closes the list. */
    private static final class Isolates {
        private final Map<String, ObjectNode> references = new HashMap<>();
        private boolean closed;

        void add(ObservationMapper.Result organism) {
            if (closed) {
                references.clear();
                closed = false;
            }
            references.putIfAbsent(
                    organism.obx().peek(5).text(), organism.update().reference());
        }
    }

    /** Links the results of one OBR. The organisms of that OBR take precedence over earlier ones of the same order. */
    void link(String order, List<ObservationMapper.Result> results) {
        Map<List<String>, Isolates> own = new HashMap<>();
        for (ObservationMapper.Result result : results) {
            String group = ResultLinker.group(result.obx());
            if (isOrganism(result.obx())) {
                for (String each : List.of(group, ANY_GROUP)) {
                    Stream.of(own, earlier)
                            .forEach(known -> known.computeIfAbsent(List.of(order, each), first -> new Isolates())
                                    .add(result));
                }
            } else if (ResultLinker.isSusceptibility(result.obx())) {
                List<String> groups = group.isEmpty() ? List.of(ANY_GROUP) : List.of(group, "");
                Stream.of(own, earlier)
                        .flatMap(known -> groups.stream().map(each -> known.get(List.of(order, each))))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(isolates -> link(result.update(), isolates));
            }
        }
    }

    private static void link(ResourceUpdate susceptibility, Isolates isolates) {
        isolates.closed = true;
        if (isolates.references.size() == 1) {
            susceptibility.set("derivedFrom", List.copyOf(isolates.references.values()));
        } else {
            susceptibility.edit(result -> {
                result.remove("derivedFrom");
                Uncertainty.mark(result, "The report has several organisms, and does not say which one was tested.");
            });
        }
    }

    private static boolean isOrganism(Segment obx) {
        Value code = obx.peek(3);
        return obx.peekCode(2).matches("CE|CWE|CNE|ST|TX")
                && !obx.values(5).isEmpty()
                && !ResultLinker.isSusceptibility(obx)
                && Stream.of(1, 2, 4, 5)
                        .map(code::text)
                        .anyMatch(text ->
                                CODES.contains(text) || NAME.matcher(text).matches());
    }
}

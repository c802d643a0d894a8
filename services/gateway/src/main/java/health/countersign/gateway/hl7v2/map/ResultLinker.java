package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ParentResult;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ties the results of one patient to the results that they describe, such as a susceptibility to its organism. A sender
 * expresses the tie with a parent result (OBR-26) and parent order (OBR-29), or with a shared sub-id (OBX-4).
 */
final class ResultLinker {
    /** The number of isolates of one culture among which an entry of an earlier release is looked up. */
    private static final int MAX_FORMER_ISOLATES = 8;

    private final MappingContext context;
    private final Map<String, String> orderKeysByNumber = new HashMap<>();

    /** The keys of the orders for which the message has the panel of the first isolate. */
    private final Set<String> ordersWithFirstPanel = new HashSet<>();

    /** The leading result of each group of results, by order key and sub-id. */
    private final Map<List<String>, Leader> leaders = new HashMap<>();

    private record Leader(String code, ObjectNode reference) {}

    /**
     * The parent result that an order names.
     *
     * @param key the parent's code and sub-id
     * @param result refers to the parent's Observation, which may come from an earlier message
     * @param unambiguous whether entries that were stored without a parent can be attributed to this parent
     */
    record Parent(String key, ResourceUpdate result, boolean unambiguous) {
        String keySuffix() {
            return "|of " + key;
        }

        ParentResult ofReport(String formerKey) {
            return identity(List.of(formerKey), formerKey);
        }

        /** Returns the identity of a result, given its key without the parent, before and after it was made unique. */
        ParentResult ofResult(String formerKey, String uniqueKey) {
            Stream<String> repeats =
                    IntStream.rangeClosed(2, MAX_FORMER_ISOLATES).mapToObj(count -> formerKey + "|#" + count);
            return identity(
                    Stream.concat(Stream.of(uniqueKey, formerKey), repeats).toList(), uniqueKey);
        }

        private ParentResult identity(List<String> formerKeys, String adoptable) {
            return new ParentResult(key, formerKeys, unambiguous ? Optional.of(adoptable) : Optional.empty());
        }
    }

    ResultLinker(MappingContext context) {
        this.context = context;
    }

    static boolean isChild(SegmentGroup order) {
        return order.value("OBR", 26).or(() -> order.value("OBR", 29)).isPresent();
    }

    /** Registers an order of the message. Call it for all orders before the other methods. */
    void register(SegmentGroup order, String key) {
        Stream.of(order.value("OBR", 3), order.value("ORC", 3), order.value("OBR", 2), order.value("ORC", 2))
                .flatMap(Optional::stream)
                .map(number -> number.peek().text(1))
                .filter(number -> !number.isEmpty())
                .forEach(number -> orderKeysByNumber.putIfAbsent(number, key));
        order.value("OBR", 26)
                .filter(parent -> parent.text(2).matches("1?"))
                .ifPresent(parent -> ordersWithFirstPanel.add(key));
    }

    Optional<Parent> parent(Segment obr, String order) {
        Value parent = obr.first(26);
        if (parent.isEmpty()) {
            return Optional.empty();
        }
        String code =
                IgnoreList.apply("CODE", parent.part(1)).firstPart(1, 4, 2, 5).text();
        String subId = parent.text(2);
        String parentOrder = parentOrder(obr, order);
        String name = parent.text(3).isEmpty() ? FhirJsonBuilder.joined(" ", "Result", code, subId) : parent.text(3);
        ResourceUpdate result =
                new ResourceUpdate("Observation", parentOrder + "|" + code + "|" + subId).displayedAs(name);
        // Earlier releases numbered the panels of one order by their position, starting with the first isolate.
        boolean unambiguous = !parentOrder.equals(order) || ordersWithFirstPanel.contains(order);
        return Optional.of(new Parent(code + "|" + subId, result, unambiguous));
    }

    /** Returns the key of the parent order (OBR-29), or the given key if the OBR names no other order. */
    String parentOrder(Segment obr, String order) {
        String filler = obr.first(29).part(2).text(1);
        return filler.isEmpty()
                ? orderKeysByNumber.getOrDefault(obr.first(29).part(1).text(1), order)
                : context.sender() + "|" + filler;
    }

    /**
     * Links each result to the first coded or named result with the same sub-id, in its order or in the parent order. A
     * sub-id such as 2.1 belongs to group 2. Many senders put 1 in every OBX-4, which groups nothing.
     */
    void linkBySubId(Segment obr, String order, List<ObservationMapper.Result> results) {
        String parentOrder = parentOrder(obr, order);
        boolean grouped = isChild(SegmentGroup.of(obr))
                || results.stream().anyMatch(result -> !group(result.obx()).matches("1?"));
        boolean severalIsolates = leaders.containsKey(List.of(parentOrder, "2"));
        Map<String, Leader> own = new HashMap<>();
        for (ObservationMapper.Result result : results) {
            String group = group(result.obx());
            if (group.isEmpty()) {
                continue;
            }
            String code = MappingContext.code(result.obx().values(3).stream().findFirst());
            boolean susceptibility = isSusceptibility(result.obx());
            Leader inParent = leaders.get(List.of(parentOrder, group));
            Leader leader = isChild(SegmentGroup.of(obr))
                    ? inParent
                    : own.getOrDefault(group, susceptibility ? inParent : null);
            if (leader == null && !susceptibility && result.obx().text(2).matches("CE|CWE|CNE|ST")) {
                own.putIfAbsent(group, new Leader(code, result.update().reference()));
            } else if (leader != null
                    && (grouped || (susceptibility && severalIsolates))
                    && !leader.code().equals(code)) {
                result.update().set("derivedFrom", List.of(leader.reference()));
            }
        }
        own.forEach((group, leader) -> leaders.putIfAbsent(List.of(order, group), leader));
    }

    /** Returns whether a result's value or flag is an interpretation such as S or R. Such a result never leads. */
    static boolean isSusceptibility(Segment obx) {
        return Stream.of(5, 8).anyMatch(field -> obx.peekCode(field).matches("[SIR]|SDD|NS|SUSCEPTIBLE|RESISTANT"));
    }

    /** Returns the group of a result, which is the first part of its sub-id (OBX-4). */
    static String group(Segment obx) {
        return obx.text(4).split("\\.", -1)[0];
    }
}

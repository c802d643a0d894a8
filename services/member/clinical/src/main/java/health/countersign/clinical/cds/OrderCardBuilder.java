package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Evidence;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.RecordChecker;
import health.countersign.clinical.warning.WarningService;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** Builds the cards of {@code order-select} and {@code order-sign}: one for each distinct clinical warning. */
final class OrderCardBuilder {
    private OrderCardBuilder() {}

    /** Checks the orders against a patient's record. */
    static List<CdsCard> check(HookRequest request, RecordChecker checker) {
        OwnEntryFinder own = new OwnEntryFinder(checker);
        List<JsonNode> drafts = request.orders().stream()
                .<JsonNode>map(order -> own.find(HookRequest.nameOf(order)).isPresent() ? order : withUnusedId(order))
                .toList();
        return cards(
                request,
                checker.checkExternal(
                        drafts,
                        reference -> request.resolve(reference).or(() -> own.find(HookRequest.relative(reference)))),
                checker::isPending);
    }

    /** Returns the cards that need no record, such as those for an impossible quantity. */
    static List<CdsCard> checkWithoutRecord(HookRequest request, WarningService warnings, Instant now) {
        ReadingContext context = ReadingContext.ofUnknownZone(now)
                .withPatient(request.patient())
                .withResolver(
                        reference -> request.resolve(reference.path("reference").asText()));
        return cards(request, warnings.checkWithoutRecord(request.orders(), context), entry -> false).stream()
                .filter(card -> !card.topic().equals(WarningKind.NOT_CHECKED.code()))
                .toList();
    }

    /** Gives a draft an id that no stored entry has, because a draft is not compared with an entry of its own id. */
    private static ObjectNode withUnusedId(ObjectNode order) {
        return order.deepCopy().put("id", UUID.randomUUID().toString());
    }

    private static <T> List<CdsCard> cards(
            HookRequest request, List<List<ClinicalWarning<T>>> byOrder, Predicate<RecordEntry<T>> isPending) {
        return byOrder.stream()
                .skip(request.firstSelected())
                .flatMap(List::stream)
                .map(warning -> card(
                        warning,
                        warning.evidence().stream().map(Evidence::entry).anyMatch(isPending)))
                .distinct()
                .toList();
    }

    private static CdsCard card(ClinicalWarning<?> warning, boolean isPending) {
        boolean isRestricted = warning.evidence().stream()
                .anyMatch(each ->
                        ConfidentialityCodes.ofResource(each.entry().resource()).isPresent());
        String detail = warning.detail()
                + (isRestricted ? "\nThis warning rests on a restricted entry." : "")
                + (isPending ? "\nThis warning rests on an entry that is not yet countersigned." : "");
        return new CdsCard(warning.kind().code(), warning.level(), warning.summary(), Markdown.paragraphs(detail));
    }
}

package health.countersign.faults.load;

import health.countersign.faults.plan.DataLossKind;
import java.util.Optional;

/**
 * A change that a workload sent.
 *
 * @param number its position in sending order, from 0
 * @param card the card id; empty if the change was to create a card and was never acknowledged
 * @param change the change id, if a service acknowledged it
 * @param response the last response as status and code, or the reason why there was none
 * @param after the data loss that preceded the change; nothing else is in flight then, so the change must be committed
 */
public record SentChange(
        int number,
        String kind,
        String author,
        String card,
        Optional<String> change,
        String response,
        Optional<DataLossKind> after) {}

package health.countersign.faults.load;

import health.countersign.faults.plan.DataLossKind;
import java.util.Optional;

/**
 * A change that a fault test sent.
 *
 * @param number its position in sending order, from 0
 * @param card the card id; empty if the change creates a card and no service acknowledged it
 * @param change the change id, if a service acknowledged it
 * @param response the status and code of the last response, or the reason why no response arrived
 * @param after the injected data loss after which the change was sent, if any. Such a change must be committed, because
 *     no other change is in flight at that time.
 */
public record SentChange(
        int number,
        String kind,
        String author,
        String card,
        Optional<String> change,
        String response,
        Optional<DataLossKind> after) {}

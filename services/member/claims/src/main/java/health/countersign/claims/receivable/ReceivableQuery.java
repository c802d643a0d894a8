package health.countersign.claims.receivable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.account.BillingReport;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.claims.report.ReportPage;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.receivable.ReceivableIndexTable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A request for a list of receivables. The {@link ReceivableIndex} selects the cards, and the rows are computed with
 * the caller's access.
 *
 * @param dueDays the number of days after which an open balance is overdue
 */
public record ReceivableQuery(
        ReceivableList list, int dueDays, Optional<OrganizationId> author, Optional<OrganizationId> payer) {
    private static final int BATCH_SIZE = 200;

    /** Returns the matching claims of one card. */
    public List<ObjectNode> rows(BillingReport report, CardId card) {
        List<ObjectNode> all = report.receivables(card, list, dueDays);
        return ReportPage.filter(ReportPage.filter(all, "author", author), "payerMember", payer);
    }

    /**
     * Returns the rows of the cards that follow {@code after}, until there are at least {@code limit}. Hidden cards
     * affect neither the length of the page nor whether another page follows.
     */
    public ReportPage page(BillingReport report, Optional<CardId> after, int limit) {
        ReceivableIndex index =
                new ReceivableIndex(report.self(), report.access().session());
        List<ObjectNode> rows = new ArrayList<>();
        List<CardId> disclosed = new ArrayList<>();
        int misses = 0;
        Optional<CardId> last = after;
        List<CardId> batch;
        do {
            batch = index.candidates(indexQuery(report.today()), last, BATCH_SIZE);
            for (CardId card : batch) {
                List<ObjectNode> found = rows(report, card);
                if (!found.isEmpty() && rows.size() >= limit) {
                    return new ReportPage(rows, disclosed, Optional.of(disclosed.get(disclosed.size() - 1)));
                }
                last = Optional.of(card);
                if (rows.addAll(found)) {
                    disclosed.add(card);
                } else if (report.hasListableClaim(card) && ++misses == ReportPage.MAX_CARDS) {
                    return new ReportPage(rows, disclosed, last);
                }
            }
        } while (batch.size() == BATCH_SIZE);
        return new ReportPage(rows, disclosed, Optional.empty());
    }

    ReceivableIndexTable.Query indexQuery(LocalDate today) {
        return new ReceivableIndexTable.Query(
                list.wire(),
                author.map(OrganizationId::value).orElse(""),
                payer.map(OrganizationId::value).orElse(""),
                Optional.of(today.minusDays(dueDays)).filter(day -> list == ReceivableList.OVERDUE));
    }
}

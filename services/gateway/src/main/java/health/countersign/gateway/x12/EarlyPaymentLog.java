package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The amounts that the folder has reported before their stored check arrived. An erasure removes a payment's response
 * and the check's reference to it, so only this log still shows that its amount was reported. The log is a note in the
 * journal for each check number and date. It holds only ids and amounts.
 */
record EarlyPaymentLog(Journal journal) {
    /** Returns the notes that record payments of one check. The caller stores them together with its file. */
    Future<Map<String, String>> notesToAdd(List<InsurerPaymentDecision> payments) {
        if (payments.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        String note = note(payments.get(0).traceNumber(), payments.get(0).checkDate());
        return read(note).map(amounts -> {
            payments.forEach(payment -> amounts.put(payment.responseId(), payment.netAmount()));
            return Map.of(
                    note,
                    amounts.entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue().toPlainString())
                            .collect(Collectors.joining("\n")));
        });
    }

    /** Returns the recorded amounts with a check's number and date, by the id of their response. */
    Future<Map<String, BigDecimal>> find(CheckTransfer check) {
        return read(note(check));
    }

    /** Returns the notes that clear the amounts of an arrived check, because a payer can reuse its number and date. */
    Future<Map<String, String>> notesToClear(CheckTransfer check) {
        return find(check).map(amounts -> amounts.isEmpty() ? Map.of() : Map.of(note(check), ""));
    }

    private Future<Map<String, BigDecimal>> read(String note) {
        return journal.note(note).map(text -> {
            Map<String, BigDecimal> amounts = new TreeMap<>();
            text.orElse("")
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(fields -> amounts.put(fields[0], new BigDecimal(fields[1])));
            return amounts;
        });
    }

    private static String note(CheckTransfer transfer) {
        JsonNode check = transfer.check();
        return note(check.path("number").asText(), ElementParser.formatDay(check.path("date")));
    }

    private static String note(String number, String date) {
        return "x12 early payments " + ContentIdGenerator.uuid(date + " " + number);
    }
}

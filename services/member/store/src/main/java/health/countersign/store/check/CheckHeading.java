package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * The part of a check that concerns no patient: its number, date and total, the payer, the payee and the X12 heading.
 *
 * @param json the validated fields, as the REST API has them, without member ids
 */
public record CheckHeading(ObjectNode json) {
    private static final int MAX_LENGTH = 50_000;

    /** Validates the heading of a check, and ignores all other fields. */
    public static CheckHeading of(CheckFields fields) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("number", fields.text("number"))
                .put(
                        "date",
                        fields.value("date", "a date such as 2026-04-20", LocalDate::parse)
                                .toString())
                .put("currency", fields.text("currency"))
                .put("total", fields.amount("total"));
        if (!fields.text("currency").matches("[A-Z]{3}")) {
            throw fields.malformed("currency", "a currency code such as USD");
        }
        fields.object("payer").copy(json.putObject("payer"), "id", "name");
        fields.object("payee").copy(json.putObject("payee"), "npi", "name");
        if (fields.copySegments(json).toString().length() > MAX_LENGTH) {
            throw fields.malformed("segments", "at most " + MAX_LENGTH + " characters long in total");
        }
        return new CheckHeading(json);
    }

    public String number() {
        return json.path("number").asText();
    }

    public String date() {
        return json.path("date").asText();
    }

    public String currency() {
        return json.path("currency").asText();
    }

    public BigDecimal total() {
        return json.path("total").decimalValue();
    }

    /** Returns the payee's National Provider Identifier, or an empty string. */
    public String npi() {
        return json.at("/payee/npi").asText();
    }
}

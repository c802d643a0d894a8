package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.gateway.x12.syntax.Delimiters;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The segments of a payer's 835 that a ClaimResponse or one of its items carries in extensions. They hold the values
 * for which FHIR has no element, such as remark codes. The amounts of a claim are never read from them.
 */
public record PayerSegments(Loop all) {
    /** Reads the segments of a response or an item. There are none unless the response came from an 835. */
    public static PayerSegments of(JsonNode element) {
        return new PayerSegments(new Loop(X12Extension.SEGMENT
                .in(element)
                .map(extension -> Segment.parse(extension.path("valueString").asText()))
                .toList()));
    }

    /** Reads the segments of a stored check's heading, or of one of its lines. */
    public static Loop ofCheck(JsonNode holder) {
        return new Loop(holder.path("segments")
                .valueStream()
                .map(text -> Segment.parse(text.asText()))
                .toList());
    }

    /** Adds segments to a response or an item. */
    public static void add(ObjectNode element, List<Segment> segments) {
        segments.forEach(segment -> X12Extension.SEGMENT.addTo(element).put("valueString", text(segment)));
    }

    /** Formats a segment with the default delimiters, and without a terminator. */
    public static String text(Segment segment) {
        String line = Delimiters.DEFAULT.write(segment.stripped()).strip();
        return line.substring(0, line.length() - 1);
    }

    /** Returns the segments that describe the check, the payer and the payee. */
    public Loop heading() {
        return all.before("CLP");
    }

    /** Returns the claim's own segments, starting with CLP. */
    Loop claim() {
        return claimWithLines().before("SVC");
    }

    /** Returns the segments of the first claim, including its service lines. */
    Loop claimWithLines() {
        return all.split("CLP").stream().findFirst().orElse(Loop.NONE);
    }

    /** Returns the amount of the whole check (BPR02). */
    public Optional<BigDecimal> checkAmount() {
        return ElementParser.ifValid(() -> ElementParser.amount(all.first("BPR"), 2));
    }

    /** Returns whether the response omits the check's amount and adjustments, because the check is stored whole. */
    boolean needsStoredCheck() {
        return all.first("BPR").exists() && all.first("BPR").get(2).isEmpty();
    }

    /** Returns the provider-level adjustments (PLB) that this claim carries for its check, one in each segment. */
    List<Segment> providerAdjustments() {
        return all.all("PLB")
                .filter(plb -> ElementParser.ifValid(() -> ElementParser.amount(plb, 4))
                        .isPresent())
                .map(plb -> Segment.of("PLB", plb.get(1), plb.get(2), plb.components(3), plb.get(4)))
                .toList();
    }
}

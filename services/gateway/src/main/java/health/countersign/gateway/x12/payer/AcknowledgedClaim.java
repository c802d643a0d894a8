package health.countersign.gateway.x12.payer;

import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.HierarchicalLevel;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The status of one claim in a payer's 277CA. Each 837 from the gateway has one claim, so the rejection of a whole 837
 * or of its provider is also the status of a claim.
 *
 * @param heading the segments before the first hierarchical level
 * @param levels the enclosing levels: the payer, the submitter, and optionally the provider and the patient
 * @param status the claim's loop (2200D), or {@link Loop#NONE} if the last level is rejected as a whole
 */
record AcknowledgedClaim(Transaction transaction, Loop heading, List<Loop> levels, Loop status)
        implements PayerResponse {
    private static final List<String> LEVELS = List.of("20", "21", "19", "PT");
    private static final int PATIENT = 3;
    private static final int PROVIDER = 2;
    private static final int SUBMITTER = 1;
    private static final Set<String> REJECTIONS = Set.of("A3", "A4", "A6", "A7", "A8");

    /** Splits a 277CA into its claims. Throws an {@link X12Exception} if its levels are not nested correctly. */
    static List<PayerResponse> split(Transaction transaction) {
        Loop heading = transaction.body().before("HL");
        ElementParser.day(ElementParser.required(heading.first("BHT"), "BHT").get(4), "BHT04");
        List<PayerResponse> claims = new ArrayList<>();
        for (HierarchicalLevel level : HierarchicalLevel.of(transaction.body(), LEVELS)) {
            Loop loop = level.loop();
            if (level.depth() == PATIENT) {
                ElementParser.required(loop.first("TRN"), "TRN (claim number)");
                List<Loop> levels = new ArrayList<>(level.path());
                levels.set(PATIENT, loop.before("TRN"));
                loop.split("TRN")
                        .forEach(status -> claims.add(new AcknowledgedClaim(transaction, heading, levels, status)));
            } else if (level.isLeaf() && loop.all("STC").anyMatch(AcknowledgedClaim::isRejection)) {
                claims.add(new AcknowledgedClaim(transaction, heading, level.path(), Loop.NONE));
            }
        }
        return claims;
    }

    private static boolean isRejection(Segment stc) {
        return stc.get(3).isEmpty()
                ? REJECTIONS.contains(stc.get(1, 1))
                : stc.get(3).equals("U");
    }

    private Loop level(int depth) {
        return depth < levels.size() ? levels.get(depth) : Loop.NONE;
    }

    /** Returns the STC segments of the claim and its service lines, or those of the rejected level. */
    List<Segment> statuses() {
        return (status.segments().isEmpty() ? levels.get(levels.size() - 1) : status).only("STC");
    }

    /** Returns whether the payer has not taken the claim into its adjudication system. */
    boolean isRejected() {
        Loop own = status.segments().isEmpty() ? levels.get(levels.size() - 1) : status.before("SVC");
        return own.all("STC").anyMatch(AcknowledgedClaim::isRejection);
    }

    /** Returns the number of the 837 that the payer acknowledges. */
    SubmissionNumber submission() {
        return new SubmissionNumber(level(SUBMITTER).first("TRN").get(2));
    }

    Optional<BigDecimal> charge() {
        return ElementParser.ifValid(() -> ElementParser.amount(statuses().get(0), 4));
    }

    LocalDate date() {
        return ElementParser.day(heading.first("BHT").get(4), "BHT04");
    }

    @Override
    public String number() {
        return status.first("TRN").get(2);
    }

    @Override
    public String controlNumber() {
        return status.before("SVC").first("REF", "1K").get(2);
    }

    @Override
    public Segment patientName() {
        return level(PATIENT).first("NM1");
    }

    @Override
    public Set<String> providers() {
        Segment name = level(PROVIDER).first("NM1");
        return name.get(8).equals("XX") ? Set.of(name.get(9)) : Set.of();
    }

    @Override
    public UUID id() {
        return ContentIdGenerator.uuid(Stream.of(
                        List.of(level(SUBMITTER).first("TRN"), level(PROVIDER).first("NM1"), patientName()),
                        status.segments(),
                        statuses())
                .flatMap(List::stream));
    }

    /** The totals of the enclosing levels (QTY, AMT) count other claims too, so they are omitted. */
    @Override
    public List<Segment> body() {
        List<Segment> body = new ArrayList<>(heading.segments());
        for (int depth = 0; depth < levels.size(); depth++) {
            String hasChild = depth + 1 < levels.size() ? "1" : "0";
            body.add(Segment.of(
                    "HL", depth + 1, depth == 0 ? "" : depth, LEVELS.get(depth), depth == PATIENT ? "" : hasChild));
            body.addAll(levels.get(depth).only("NM1", "TRN", "DTP", "STC", "REF"));
        }
        body.addAll(status.segments());
        return body;
    }

    @Override
    public Stream<String> searchKeys() {
        return Stream.of(number(), controlNumber(), submission().text());
    }

    @Override
    public void validate() {
        if (statuses().isEmpty()) {
            throw X12Exception.invalid("The segment STC (claim status) is missing.");
        }
        statuses().forEach(stc -> ElementParser.text(stc, 1));
    }
}

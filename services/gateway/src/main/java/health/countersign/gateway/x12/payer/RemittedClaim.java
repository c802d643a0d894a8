package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.DecisionPrecedence;
import health.countersign.accounts.claim.Settlement;
import health.countersign.gateway.x12.AdjudicationMapper;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.ProviderAdjustmentWriter;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One claim of a payer's 835.
 *
 * @param heading the segments that describe the check, the payer and the payee
 * @param subpart the provider summary (TS3) under which the claim is listed, or {@link Segment#NONE}
 * @param claim the claim's loop (2100), including its service lines
 * @param providerAdjustments the check's adjustments (PLB) that this claim carries, one in each segment
 * @param occurrence the position among the identical claims of the check, counting from 1
 */
record RemittedClaim(
        Transaction transaction,
        Loop heading,
        Segment subpart,
        Loop claim,
        List<Segment> providerAdjustments,
        int occurrence)
        implements PayerResponse {
    /** The reference of the PLB that stands for the check's other claims, so that a stored claim balances. */
    private static final List<String> OTHER_CLAIMS = List.of("CS", "OTHER CLAIMS OF THIS CHECK");

    private static final String REVERSAL = "22";
    private static final Set<String> STATUSES = Set.of("1", "2", "3", "4", "19", "20", "21", REVERSAL, "23");

    /** Splits an 835 into its claims. Throws an {@link X12Exception} if it does not balance. */
    static List<PayerResponse> split(Transaction transaction) {
        Loop body = transaction.body();
        Loop heading = RemittedCheck.heading(transaction);
        ElementParser.text(ElementParser.required(heading.first("TRN"), "TRN (check number)"), 2);
        ElementParser.day(
                ElementParser.required(heading.first("BPR"), "BPR (payment)").get(16), "BPR16");
        List<Segment> adjustments = providerAdjustments(body);
        requireBalance(body, adjustments);
        if (body.split("PLB").stream().anyMatch(footer -> footer.first("CLP").exists())) {
            throw X12Exception.invalid("All claims (CLP) must precede the provider-level adjustments (PLB).");
        }

        List<RemittedClaim> claims = new ArrayList<>();
        Map<Loop, Integer> occurrences = new HashMap<>();
        Segment subpart = Segment.NONE;
        for (Loop loop : body.before("PLB").split(segment -> segment.is("LX") || segment.is("CLP"))) {
            if (loop.first("LX").exists()) {
                subpart = loop.first("TS3");
            } else {
                int occurrence = occurrences.merge(withoutSelection(loop), 1, Integer::sum);
                claims.add(new RemittedClaim(transaction, heading, subpart, loop, List.of(), occurrence));
            }
        }
        return distribute(adjustments, claims);
    }

    /** Returns whether an 835 is one stored claim of a check, and not the whole check. */
    static boolean isStoredClaim(Transaction transaction) {
        return providerAdjustments(transaction.body()).stream()
                .anyMatch(plb -> plb.components(3).equals(OTHER_CLAIMS));
    }

    /** Removes REF*D9, which is not part of an 835. Staff add it to select a claim. */
    static Loop withoutSelection(Loop claim) {
        return new Loop(claim.segments().stream()
                .filter(segment -> !segment.is("REF", "D9"))
                .toList());
    }

    /** Returns the provider-level adjustments of an 835, one in each segment. */
    static List<Segment> providerAdjustments(Loop body) {
        return body.all("PLB")
                .flatMap(plb -> IntStream.iterate(
                                3, element -> element <= plb.elements().size(), element -> element + 2)
                        .filter(element -> !plb.get(element).isEmpty())
                        .mapToObj(element -> Segment.of(
                                "PLB",
                                plb.get(1),
                                plb.get(2),
                                plb.components(element),
                                ElementParser.format(ElementParser.amount(plb, element + 1)))))
                .toList();
    }

    private static void requireBalance(Loop body, List<Segment> adjustments) {
        BigDecimal stated = ElementParser.amount(body.first("BPR"), 2);
        BigDecimal net = sum(body.all("CLP")).subtract(sum(adjustments.stream()));
        if (stated.compareTo(net) != 0) {
            throw X12Exception.invalid(
                    "The payment (BPR02) is %s, but the claims (CLP04) less the adjustments (PLB) add up to %s."
                            .formatted(stated.toPlainString(), net.toPlainString()));
        }
    }

    /** Adds up CLP04 or PLB04. */
    private static BigDecimal sum(Stream<Segment> segments) {
        return segments.map(segment -> ElementParser.amount(segment, 4)).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Gives each adjustment to the claim that it refers to, or else to the first claim of the check. */
    private static List<PayerResponse> distribute(List<Segment> adjustments, List<RemittedClaim> claims) {
        Map<String, Integer> byNumber = new HashMap<>();
        for (int index = 0; index < claims.size(); index++) {
            byNumber.putIfAbsent(claims.get(index).number(), index);
            byNumber.putIfAbsent(claims.get(index).controlNumber(), index);
        }
        Map<Boolean, List<Segment>> byKind = adjustments.stream()
                .collect(Collectors.partitioningBy(plb -> plb.components(3).equals(OTHER_CLAIMS)));
        Map<Integer, List<Segment>> byClaim = byKind.get(false).stream()
                .collect(Collectors.groupingBy(plb -> byNumber.getOrDefault(plb.get(3, 2), 0)));
        boolean isStored = !byKind.get(true).isEmpty();
        return IntStream.range(0, claims.size())
                .<PayerResponse>mapToObj(index -> {
                    RemittedClaim each = claims.get(index);
                    String header = each.transaction.body().first("LX").get(1);
                    return new RemittedClaim(
                            each.transaction,
                            each.heading,
                            each.subpart,
                            each.claim,
                            byClaim.getOrDefault(index, List.of()),
                            isStored && header.matches("\\d{1,6}") ? Integer.parseInt(header) : each.occurrence);
                })
                .toList();
    }

    Segment clp() {
        return claim.first("CLP");
    }

    /** Returns the claim's own segments, without its service lines. */
    Loop claimLevel() {
        return claim.before("SVC");
    }

    List<Loop> lines() {
        return claim.split("SVC");
    }

    boolean isReversal() {
        return clp().get(2).equals(REVERSAL);
    }

    /** Returns the charge (CLP03), which is negative in a reversal. */
    BigDecimal charge() {
        return ElementParser.amount(clp(), 3);
    }

    BigDecimal paid() {
        return ElementParser.amount(clp(), 4);
    }

    /** Returns the precedence of this decision over the payer's others on the same charge. */
    DecisionPrecedence precedence() {
        List<Adjustment> adjustments = claim.all("CAS")
                .flatMap(cas -> IntStream.iterate(
                                2, reason -> reason < cas.elements().size(), reason -> reason + 3)
                        .filter(reason -> !cas.get(reason).isEmpty())
                        .mapToObj(reason ->
                                new Adjustment(cas.get(1), cas.get(reason), ElementParser.amount(cas, reason + 1))))
                .toList();
        return DecisionPrecedence.of(new Settlement(charge(), paid(), adjustments, List.of()));
    }

    String checkNumber() {
        return heading.first("TRN").get(2);
    }

    @Override
    public String number() {
        return clp().get(1);
    }

    @Override
    public String controlNumber() {
        return clp().get(7);
    }

    @Override
    public Segment patientName() {
        return claimLevel().first("NM1", "QC");
    }

    @Override
    public Set<String> providers() {
        Segment payee = heading.first("N1", "PE");
        return payee.get(3).equals("XX")
                ? Stream.of(payee.get(4), subpart.get(1)).collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public UUID id() {
        return ContentIdGenerator.uuid(Stream.of(
                        RemittedCheck.identity(heading),
                        List.of(Segment.of("LX", occurrence)),
                        withoutSelection(claim).segments())
                .flatMap(List::stream));
    }

    /** Returns this claim without the amount and the adjustments of its check, which concern other patients too. */
    RemittedClaim withoutCheckAmounts() {
        Loop reduced = new Loop(heading.segments().stream()
                .map(segment -> segment.is("BPR") ? segment.with(2, "") : segment)
                .toList());
        return new RemittedClaim(transaction, reduced, subpart, claim, List.of(), occurrence);
    }

    /** Returns the id under which release 0.4.0 recorded this claim. It is the same in checks with one number. */
    UUID legacyId() {
        return ContentIdGenerator.uuid(Stream.concat(
                Stream.of(heading.first("TRN"), heading.first("N1", "PE"), Segment.of("LX", occurrence)),
                claim.segments().stream()));
    }

    /** The header number (LX) stores the occurrence, so that identical claims of a check remain separate messages. */
    @Override
    public List<Segment> body() {
        List<Segment> body = new ArrayList<>(heading.segments());
        body.add(Segment.of("LX", occurrence));
        if (subpart.exists()) {
            body.add(subpart);
        }
        body.addAll(claim.segments());
        BigDecimal rest = paid().subtract(sum(providerAdjustments.stream()))
                .subtract(ElementParser.amount(heading.first("BPR"), 2));
        List<Segment> adjustments = new ArrayList<>(providerAdjustments);
        Segment template = adjustments.isEmpty()
                ? Segment.of(
                        "PLB",
                        heading.first("N1", "PE").get(4),
                        heading.first("BPR").get(16))
                : adjustments.get(0);
        adjustments.add(template.with(3, OTHER_CLAIMS).with(4, ElementParser.format(rest)));
        body.addAll(ProviderAdjustmentWriter.combine(adjustments));
        return body;
    }

    @Override
    public Stream<String> searchKeys() {
        return Stream.of(number(), controlNumber(), checkNumber());
    }

    @Override
    public void validate() {
        ElementParser.text(clp(), 1);
        if (!STATUSES.contains(clp().get(2))) {
            throw X12Exception.invalid(
                    "CLP02 is '%s', which is not the status of an adjudicated claim.".formatted(clp().get(2)));
        }
        boolean hasRightSigns = isReversal()
                ? charge().signum() < 0 && paid().signum() <= 0
                : charge().signum() >= 0 && paid().signum() >= 0;
        if (!hasRightSigns) {
            throw X12Exception.invalid("CLP03 and CLP04 must be negated in a reversal (CLP02 is 22), and only there.");
        }
        AdjudicationMapper.of(heading).addAdjustments(claim, JsonNodeFactory.instance.objectNode());
        claim.all("CAS")
                .filter(cas -> !cas.get(1).matches("CO|PR|OA|PI"))
                .findFirst()
                .ifPresent(cas -> {
                    throw X12Exception.invalid("CAS01 is '%s', but must be CO, PR, OA or PI.".formatted(cas.get(1)));
                });
        for (Loop line : lines()) {
            ElementParser.amount(line.first("SVC"), 2);
            ElementParser.amount(line.first("SVC"), 3);
        }
    }
}

package health.countersign.gateway.x12.payer;

import health.countersign.accounts.claim.ClaimState;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.PatientClaimHistory;
import health.countersign.gateway.x12.TextLimiter;
import health.countersign.gateway.x12.syntax.Envelope.Party;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Addresses a claim's 837 to the payer, and replaces the references that only the provider would understand. */
record Payer837Writer(PayerClaim claim, ClaimContent content, ZoneId zone) {
    /** The gateway's id as the sender (ISA06) and the submitter (loop 1000A). */
    static final String SENDER = "COUNTERSIGN";

    /** Returns a sentence for each way in which the 837, including its envelope, falls short of the Claim. */
    List<String> gaps() {
        TextLimiter limiter = new TextLimiter();
        receiver(limiter);
        return Stream.concat(content.gaps().stream(), limiter.sentences().stream())
                .toList();
    }

    private Party receiver(TextLimiter limiter) {
        String payerId = content.body().first("NM1", "PR").get(9);
        return Party.named(limiter.fit(payerId, Party.MAX_ID, "the receiver's id (ISA08, GS03)"));
    }

    /**
     * Returns an interchange with one claim.
     *
     * @param onFile the version of the claim that this one replaces or voids at the payer
     */
    String write(Optional<PayerClaim> onFile) {
        Loop body = content.body();
        Segment payer = body.first("NM1", "PR");
        String frequency = frequency(onFile.isPresent());

        List<Segment> segments = new ArrayList<>();
        for (Segment segment : body.before("CLM").segments()) {
            segments.add(readdress(segment, payer, frequency));
        }
        Loop own = body.split("CLM").get(0);
        segments.addAll(claimLevel(own.before("LX"), frequency, onFile));
        List<Loop> lines = own.split("LX");
        for (int line = 0; line < lines.size(); line++) {
            String number = claim.lineNumber(claim.resource().path("item").get(line));
            segments.addAll(withReferences(
                    lines.get(line),
                    Map.of("6R", number),
                    "AMT",
                    "K3",
                    "NTE",
                    "PS1",
                    "HCP",
                    "LIN",
                    "NM1",
                    "SVD",
                    "LQ"));
        }

        Route route = new Route(
                content.delimiters(),
                Party.named(SENDER),
                receiver(new TextLimiter()),
                content.isTest(),
                LocalDateTime.ofInstant(PatientClaimHistory.received(claim.resource()), zone));
        return route.write(content.kind(), List.of(content.kind().content(0, segments)), "");
    }

    private String frequency(boolean isOnFile) {
        if (isOnFile) {
            return PatientClaimHistory.state(claim.resource()) == ClaimState.VOIDED
                    ? Claim837Mapper.VOID
                    : Claim837Mapper.REPLACEMENT;
        }
        String stated = content.body().first("CLM").get(5, 3);
        return List.of("", Claim837Mapper.REPLACEMENT, Claim837Mapper.VOID).contains(stated)
                ? Claim837Mapper.ORIGINAL
                : stated;
    }

    private Segment readdress(Segment segment, Segment payer, String frequency) {
        if (segment.is("BHT")) {
            return segment.with(
                    3, SubmissionNumber.of(claim.resource(), frequency).text());
        }
        if (segment.is("NM1", "41")) {
            return segment.with(8, "46").with(9, SENDER);
        }
        return segment.is("NM1", "40")
                ? Segment.of("NM1", "40", "2", payer.components(3), "", "", "", "", "46", payer.get(9))
                : segment;
    }

    /** A payer finds the earlier claim by its own number. If it has not reported one, it knows the id from REF*D9. */
    private List<Segment> claimLevel(Loop loop, String frequency, Optional<PayerClaim> onFile) {
        String earlier = onFile.map(
                        version -> version.controlNumbers().stream().reduce(version.id(), (older, newer) -> newer))
                .orElse("");
        List<Segment> segments = withReferences(
                loop,
                new TreeMap<>(Map.of("F8", earlier, "D9", claim.id())),
                "K3",
                "NTE",
                "CR1",
                "CR2",
                "CRC",
                "HI",
                "HCP",
                "NM1",
                "SBR");
        Segment clm = segments.get(0);
        segments.set(0, clm.with(5, List.of(clm.get(5, 1), clm.get(5, 2), frequency)));
        return segments;
    }

    /**
     * Returns a loop's segments with other values for some of its own REF segments.
     *
     * @param values the value for each qualifier; an empty value removes the segment
     * @param following the tags of the segments that come after the loop's own REF segments
     */
    private static List<Segment> withReferences(Loop loop, Map<String, String> values, String... following) {
        List<Segment> all = loop.segments();
        int position = loop.before(following).segments().size();
        int nested = loop.before("NM1", "SBR", "SVD").segments().size();
        Predicate<Segment> isKept = segment -> !segment.is("REF") || !values.containsKey(segment.get(1));

        List<Segment> segments = new ArrayList<>();
        all.subList(0, position).stream().filter(isKept).forEach(segments::add);
        values.entrySet().stream()
                .filter(value -> !value.getValue().isEmpty())
                .forEach(value -> segments.add(Segment.of("REF", value.getKey(), value.getValue())));
        all.subList(position, nested).stream().filter(isKept).forEach(segments::add);
        segments.addAll(all.subList(nested, all.size()));
        return segments;
    }
}

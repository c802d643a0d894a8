package health.countersign.gateway.x12.eligibility;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.CoverageEligibility;
import health.countersign.gateway.x12.CoverageMatcher;
import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.TextLimiter;
import health.countersign.gateway.x12.X12Patient;
import health.countersign.gateway.x12.eligibility.EligibilityResult.Found;
import health.countersign.gateway.x12.eligibility.EligibilityResult.Rejected;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the 271 (005010X279A1) for the inquiries of one transaction set. */
final class Eligibility271Writer {
    private static final String HEALTH_BENEFIT_PLAN = "30";
    private static final int MAX_PLAN_NAME = 50;
    private static final int MAX_GROUP = 50;

    private final List<Segment> body = new ArrayList<>();
    /** The levels that enclose the segment that was written last, and their numbers (HL01). */
    private final List<Loop> open = new ArrayList<>();

    private final List<Integer> numbers = new ArrayList<>();
    private int count;

    private Eligibility271Writer() {}

    /** An inquiry and its result. */
    record Answer(EligibilityInquiry inquiry, EligibilityResult result) {}

    /** Writes one interchange. All answers must belong to the same transaction set. */
    static String write(List<Answer> answers, LocalDateTime now) {
        Transaction request = answers.get(0).inquiry().transaction();
        Route route = Route.replyTo(request.interchange(), request.group().header(), now);
        Eligibility271Writer writer = new Eligibility271Writer();
        writer.body.add(
                Segment.of("BHT", "0022", "11", request.body().first("BHT").get(3), route.day(), route.time()));
        answers.forEach(writer::add);
        return route.write(
                Kind.ELIGIBILITY_RESPONSE,
                List.of(Kind.ELIGIBILITY_RESPONSE.content(0, writer.body)),
                request.interchange().number());
    }

    /** Each answer gets a subscriber level of its own, so that a rejection affects no other answer. */
    private void add(Answer answer) {
        EligibilityInquiry inquiry = answer.inquiry();
        List<Loop> levels = inquiry.levels();
        int last = answer.result() instanceof Rejected rejected && rejected.isAboutSubscriber()
                ? EligibilityInquiry.SUBSCRIBER
                : levels.size() - 1;
        TextLimiter limiter = new TextLimiter();
        int first = 0;
        while (first < Math.min(open.size(), EligibilityInquiry.SUBSCRIBER)
                && open.get(first).equals(levels.get(first))) {
            first++;
        }
        open.subList(first, open.size()).clear();
        numbers.subList(first, numbers.size()).clear();
        for (int depth = first; depth <= last; depth++) {
            body.add(Segment.of(
                    "HL",
                    ++count,
                    depth == 0 ? "" : numbers.get(depth - 1),
                    EligibilityInquiry.LEVELS.get(depth),
                    depth < last ? 1 : 0));
            open.add(levels.get(depth));
            numbers.add(count);
            if (depth == last) {
                inquiry.patientLevel().all("TRN").forEach(trace -> body.add(trace.with(1, "2")));
            }
            Segment name = levels.get(depth).first("NM1");
            body.add(
                    depth == last && answer.result() instanceof Found found
                            ? X12Patient.withFullNameOf(found.patient(), name, limiter)
                            : name);
        }
        if (answer.result() instanceof Found found) {
            addCoverage(found, limiter);
            limiter.sentences().forEach(cut -> body.add(Segment.of("MSG", cut.toUpperCase(Locale.ROOT))));
        } else if (answer.result() instanceof Rejected rejected) {
            body.add(Segment.of("AAA", "N", "", rejected.reason(), "C"));
        }
    }

    private void addCoverage(Found found, TextLimiter limiter) {
        JsonNode coverage = found.coverage();
        String group = limiter.fit(CoverageMatcher.classValue(coverage, "group"), MAX_GROUP, "the group number");
        if (!group.isEmpty()) {
            body.add(Segment.of("REF", "6P", group));
        }
        String birthDate = ElementParser.formatDay(found.patient().path("birthDate"));
        if (!birthDate.isEmpty()) {
            body.add(Segment.of("DMG", "D8", birthDate));
        }
        addDate("346", coverage.at("/period/start"));
        addDate("347", coverage.at("/period/end"));
        String status = switch (found.eligibility()) {
            case IN_FORCE -> "1";
            case NOT_IN_FORCE -> "6";
            case UNCONFIRMED -> "V";
        };
        String plan = limiter.fit(CoverageMatcher.classValue(coverage, "plan"), MAX_PLAN_NAME, "the name of the plan");
        body.add(Segment.of("EB", status, "", HEALTH_BENEFIT_PLAN, "", plan));
        body.add(Segment.of(
                "MSG",
                found.eligibility() == CoverageEligibility.UNCONFIRMED
                        ? "THE INSURER HAS NOT CONFIRMED THIS COVERAGE"
                        : "ASK THE INSURER FOR BENEFITS AND AUTHORIZATION REQUIREMENTS"));
    }

    private void addDate(String qualifier, JsonNode date) {
        String day = ElementParser.formatDay(date);
        if (!day.isEmpty()) {
            body.add(Segment.of("DTP", qualifier, "D8", day));
        }
    }
}

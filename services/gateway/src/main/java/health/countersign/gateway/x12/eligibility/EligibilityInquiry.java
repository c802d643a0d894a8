package health.countersign.gateway.x12.eligibility;

import health.countersign.gateway.x12.ElementParser;
import health.countersign.gateway.x12.ElementParser.DateRange;
import health.countersign.gateway.x12.X12Patient;
import health.countersign.gateway.x12.syntax.HierarchicalLevel;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import health.countersign.gateway.x12.syntax.X12Exception;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The question of a 270 about one patient.
 *
 * @param levels the enclosing levels: the payer, the requester, the subscriber, and the dependent if there is one
 */
record EligibilityInquiry(Transaction transaction, List<Loop> levels) {
    static final List<String> LEVELS = List.of("20", "21", "22", "23");
    static final int SUBSCRIBER = 2;

    /** Splits a 270 into its inquiries. Throws an {@link X12Exception} if its levels are not nested correctly. */
    static List<EligibilityInquiry> split(Transaction transaction) {
        List<EligibilityInquiry> inquiries = new ArrayList<>();
        for (HierarchicalLevel level : HierarchicalLevel.of(transaction.body(), LEVELS)) {
            Loop loop = level.loop();
            ElementParser.required(
                    loop.first("NM1"), "NM1 of level " + loop.first("HL").get(1));
            if (level.depth() >= SUBSCRIBER
                    && (level.isLeaf() || loop.first("EQ").exists())) {
                inquiries.add(new EligibilityInquiry(transaction, level.path()));
            }
        }
        if (inquiries.isEmpty()) {
            throw X12Exception.invalid("The transaction set has no subscriber (HL03 is 22).");
        }
        return inquiries;
    }

    Loop patientLevel() {
        return levels.get(levels.size() - 1);
    }

    boolean isAboutDependent() {
        return levels.size() > SUBSCRIBER + 1;
    }

    Segment payer() {
        return levels.get(0).first("NM1");
    }

    String memberId() {
        return levels.get(SUBSCRIBER).first("NM1").get(9);
    }

    X12Patient patient() {
        return new X12Patient(patientLevel().first("NM1"), patientLevel().first("DMG"));
    }

    /**
     * Returns the days in question. Throws an {@link X12Exception} if they are invalid.
     *
     * @param today the local date, if the time zone is known. Otherwise the sender's own date (BHT04) is used.
     */
    DateRange days(Optional<LocalDate> today) {
        Segment dates = patientLevel().first("DTP", "291");
        if (dates.exists()) {
            return ElementParser.days(dates);
        }
        LocalDate day = today.orElseGet(
                () -> ElementParser.day(transaction.body().first("BHT").get(4), "BHT04"));
        return new DateRange(day, day);
    }
}

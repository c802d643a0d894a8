package health.countersign.validator.lane;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.StrictObjectReader;
import java.time.Instant;
import java.util.Map;

/** A verified review response with its time and position in the event log. */
public record ReceivedReviewResponse(ReviewResponse answer, EventTimeAndPosition moment) {
    public OrganizationId organization() {
        return answer.organization();
    }

    /** Returns whether the other response is equal to this one apart from its signature. */
    boolean sameAs(ReviewResponse other) {
        Map<String, Object> mine = answer.tree();
        Map<String, Object> others = other.tree();
        mine.remove("signature");
        others.remove("signature");
        return mine.equals(others);
    }

    Object tree() {
        return Map.of("answer", answer.tree(), "at", moment.time().toEpochMilli(), "order", moment.order());
    }

    static ReceivedReviewResponse of(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        return new ReceivedReviewResponse(
                fields.object("answer", ReviewResponse::of),
                new EventTimeAndPosition(Instant.ofEpochMilli(fields.integer("at")), fields.integer("order")));
    }
}

package health.countersign.gateway.x12.syntax;

import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import health.countersign.gateway.x12.syntax.Interchange.EnvelopeError;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.Interchange.TransactionSet;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A functional group with the results of checking its transaction sets.
 *
 * @param sets the group's transaction sets, each with all errors that reject it as a whole
 */
public record CheckedGroup(Interchange interchange, Group group, List<TransactionSet> sets) {
    /**
     * Returns the group's 999 acknowledgment.
     *
     * @param seed an extra input to the control number; see {@link Route#write}
     */
    public String acknowledgment(LocalDateTime received, String seed) {
        return Route.replyTo(interchange, group.header(), received)
                .write(Kind.ACKNOWLEDGMENT, List.of(Kind.ACKNOWLEDGMENT.content(0, acknowledgmentBody())), seed);
    }

    private List<Segment> acknowledgmentBody() {
        Segment gs = group.header();
        List<Segment> body = new ArrayList<>(List.of(Segment.of("AK1", gs.get(1), gs.get(6), gs.get(8))));
        int accepted = 0;
        for (TransactionSet set : group.errors().isEmpty() ? sets : List.<TransactionSet>of()) {
            Segment st = set.header();
            body.add(Segment.of("AK2", st.get(1), st.get(2), st.get(3)));
            set.errors().stream()
                    .map(EnvelopeError::detail)
                    .filter(Segment::exists)
                    .forEach(body::add);
            body.add(withCodes("IK5", List.of(set.errors().isEmpty() ? "A" : "R"), set.errors()));
            accepted += set.errors().isEmpty() ? 1 : 0;
        }
        String partly = accepted == sets.size() ? "A" : "P";
        body.add(withCodes(
                "AK9", List.of(accepted == 0 ? "R" : partly, sets.size(), sets.size(), accepted), group.errors()));
        return body;
    }

    private static Segment withCodes(String tag, List<?> first, List<EnvelopeError> errors) {
        List<Object> elements = new ArrayList<>(first);
        errors.stream().map(EnvelopeError::code).distinct().forEach(elements::add);
        return Segment.of(tag, elements.toArray());
    }

    /** Returns one sentence for each error of the group and its transaction sets. */
    Stream<String> problems() {
        return Stream.concat(
                group.errors().stream()
                        .map(error -> "Group %s: %s".formatted(group.header().get(6), error.message())),
                sets.stream()
                        .flatMap(set -> set.errors().stream()
                                .map(error -> "Transaction set %s: %s"
                                        .formatted(set.header().get(2), error.message()))));
    }
}

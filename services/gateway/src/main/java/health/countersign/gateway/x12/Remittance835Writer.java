package health.countersign.gateway.x12;

import health.countersign.gateway.x12.syntax.Delimiters;
import health.countersign.gateway.x12.syntax.Envelope.Content;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Envelope.Party;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the X12 835 remittance advice (005010X221A1) for stored checks and for insurers' payment decisions. */
final class Remittance835Writer {
    private Remittance835Writer() {}

    /**
     * Writes one interchange per claim sender, with one transaction set per funds transfer. A transfer is never split,
     * so it goes to the sender of its first claim.
     *
     * @param self the id of the organization that sends the 835
     */
    static String write(List<? extends FundsTransfer> all, String self, X12Settings settings) {
        StringBuilder text = new StringBuilder();
        List<FundsTransfer> ordered = new ArrayList<>(all);
        ordered.sort(Comparator.comparing(FundsTransfer::firstReceived));
        for (List<FundsTransfer> transfers : groupBy(ordered, FundsTransfer::receiver)) {
            Instant at = transfers.stream()
                    .map(FundsTransfer::lastReceived)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            Route route = new Route(
                    Delimiters.DEFAULT,
                    sender(self, new TextLimiter()),
                    receiver(transfers.get(0), new TextLimiter()),
                    false,
                    LocalDateTime.ofInstant(at, settings.outputZone()));
            List<Content> sets = new ArrayList<>();
            transfers.forEach(transfer -> sets.add(Kind.REMITTANCE.content(sets.size(), transfer.body(settings))));
            text.append(route.write(Kind.REMITTANCE, sets, ""));
        }
        return text.toString();
    }

    /** Returns a sentence for each value that is cut in the envelope or the heading of a transfer. */
    static List<String> describeCuts(FundsTransfer transfer, String self, X12Settings settings) {
        TextLimiter limiter = new TextLimiter();
        sender(self, limiter);
        receiver(transfer, limiter);
        transfer.recordCuts(settings, limiter);
        return limiter.sentences();
    }

    private static Party sender(String self, TextLimiter limiter) {
        return Party.named(limiter.fit(self, Party.MAX_ID, "the sender's id (ISA06, GS02)"));
    }

    private static Party receiver(FundsTransfer transfer, TextLimiter limiter) {
        return Party.named(limiter.fit(transfer.receiver(), Party.MAX_ID, "the receiver's id (ISA08, GS03)"));
    }

    static <T> Collection<List<T>> groupBy(Collection<T> values, Function<T, Object> by) {
        return values.stream()
                .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}

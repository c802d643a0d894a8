package health.countersign.member.emergency;

import health.countersign.domain.CardId;
import health.countersign.store.audit.EmergencyRequestLog;
import health.countersign.store.audit.EmergencyRequestLog.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the number of cards that one person or one organization opens in emergencies. The requests are counted in the
 * audit log, so the limits apply across replicas and restarts. Repeating the request for a card does not count again.
 */
public record EmergencyRateLimit(EmergencyRequestLog log, Instant now) {
    /** The maximum number of cards per person within one hour. */
    public static final int MAX_CARDS = 10;

    /** The maximum number of cards that a party opens for one other organization within one hour. */
    public static final int MAX_CARDS_PER_ORGANIZATION = 100;

    private static final Duration WINDOW = Duration.ofHours(1);

    /**
     * Returns how long the person must wait before opening the card, or empty if the request is within the limit. The
     * request itself may already be in the audit log. Of concurrent requests, those that were logged first are allowed.
     */
    public Optional<Duration> delay(String subject, CardId card) {
        return delay(log.requestsOf(subject, now.minus(WINDOW)), MAX_CARDS, card);
    }

    /** Returns how long the requesting organization must wait before opening the card, or empty if it need not wait. */
    public Optional<Duration> organizationDelay(CardId card) {
        return delay(log.requestsAfter(now.minus(WINDOW)), MAX_CARDS_PER_ORGANIZATION, card);
    }

    private Optional<Duration> delay(List<LogEntry> requests, int maxCards, CardId card) {
        Map<CardId, Instant> latest = new LinkedHashMap<>();
        for (LogEntry request : requests) {
            latest.put(request.card(), request.at());
        }
        if (latest.size() < maxCards || latest.keySet().stream().limit(maxCards).anyMatch(card::equals)) {
            return Optional.empty();
        }
        return Optional.of(
                Duration.between(now, Collections.min(latest.values()).plus(WINDOW)));
    }
}

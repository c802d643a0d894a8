package health.countersign.gateway.journal;

/**
 * An outbound message that tells a sender the outcome of its message. The journal stores it in the same transaction as
 * that outcome, so a crash cannot lose it.
 *
 * @param format the name of the format that delivers the notice
 */
public record SenderNotice(String format, ParsedIncomingMessage message) {}

package health.countersign.member.party;

import health.countersign.domain.Handover;
import health.countersign.member.card.HandoverCause;

/**
 * A handover that this service proposes automatically.
 *
 * @param reason the reason that the card's history shows
 */
public record PlannedHandover(Handover handover, HandoverCause cause, String reason) {}

package health.countersign.accounts.authorization;

/**
 * A billed item that a prior authorization covers.
 *
 * @param item the sequence number of the bill's item
 * @param authorization the id of the authorization
 * @param cause one of {@code APPROVED}, {@code APPROVED_IN_GENERAL} and {@code NUMBER_OMITTED}
 * @param number the authorization number, or an empty string if the payer has issued none
 */
public record ApprovedLine(int item, String authorization, AuthorizationFinding.Cause cause, String number) {}

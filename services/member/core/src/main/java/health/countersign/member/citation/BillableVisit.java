package health.countersign.member.citation;

/**
 * The reference and start time of an Encounter, as disclosed to a billing organization. Disclosing them is harmless: a
 * claim must include a proof of the visit, and that proof contains both values.
 *
 * @param reference a reference to the Encounter that every organization's server can resolve
 * @param start the start time, exactly as recorded in the Encounter
 */
public record BillableVisit(String reference, String start) {}

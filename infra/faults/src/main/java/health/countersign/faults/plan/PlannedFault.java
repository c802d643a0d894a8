package health.countersign.faults.plan;

/**
 * One fault of a plan.
 *
 * @param at the number of changes that have been sent when the fault starts
 * @param target selects the affected process; it is taken modulo the number of candidates
 * @param millis the duration of the fault
 */
public record PlannedFault(int at, FaultKind kind, int target, long millis) {}

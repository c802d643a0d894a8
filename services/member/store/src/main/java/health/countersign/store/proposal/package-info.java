/**
 * The tables that mirror the event log: proposals, review responses, and the messages that this organization may have
 * to resend.
 */
package health.countersign.store.proposal;

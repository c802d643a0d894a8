/**
 * Keeps an organization's read model, which is its local database of cards, up to date with the ledger and the event
 * log. Each change is verified, and its content is decrypted if the organization has access to it.
 */
package health.countersign.member.readmodel;

/** Defines the signed form of a payer's check, and stores its lines and their assignments. */
package health.countersign.store.check;

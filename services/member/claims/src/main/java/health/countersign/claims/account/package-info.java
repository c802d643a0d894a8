/** Reports the state and the balance of each claim, and the accounts of a patient. */
package health.countersign.claims.account;

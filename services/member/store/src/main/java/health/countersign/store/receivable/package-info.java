/** The indexes behind the lists of receivables and prior authorizations, and the cards for which they are outdated. */
package health.countersign.store.receivable;

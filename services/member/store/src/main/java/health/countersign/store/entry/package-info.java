/** The tables of card entries, and the indexes through which clients find them. */
package health.countersign.store.entry;
